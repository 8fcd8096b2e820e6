import { objectKeyOf } from '../../../../diagnosis/cluster.ts';
import { type CauseId, isImmutable, type Mistake } from '../../../../diagnosis/model.ts';
import { type Problem, rootOf, summaryOf } from '../../../../diagnosis/problems.ts';
import type { Signs } from '../../../../diagnosis/signs/signs.ts';
import { problemWords, withoutLines, wordsOf as mistakeWords } from '../../../../diagnosis/words.ts';
import { isOneOf } from '../../../../protocol/collections.ts';
import { isCordoned } from '../../../../read-cluster/nodes.ts';
import { extendedIn } from '../../../../read-cluster/scheduler-message.ts';
import { templateOf } from '../../../../read-cluster/workloads.ts';
import type { World } from '../../../../world/world.ts';
import { type Language, fillIn, whyText } from '../../../i18n/index.ts';
import { type Store, namespaceFlag } from '../../../state/index.ts';
import type { ViewName } from '../../../../protocol/teaching/views.ts';
import { nameIn, objectsOf, splitObjectKey } from '../../../../read-cluster/objects.ts';
import { shortPodName } from '../../../../read-cluster/pod-names.ts';
import { compact } from '../../document/model.ts';
import type { StatusFacts } from '../facts.ts';
import { sentencesIn } from '../model.ts';
import { outageWords } from '../outage-words.ts';
import { outageCauses } from '../../../../diagnosis/causes.ts';
import { shortDetail } from './detail.ts';
import type { ClusterProblem } from './diagnose.ts';
import { shareOf } from './failures.ts';
import { sayIn } from './page-cluster.ts';
import { isDeletedService, type RequestSigns } from './request-signs.ts';
import { outdatedPodFix, stuckRolloutOf, type StuckRollout } from './rollout.ts';
import { areServing, servedByStaleRules } from './served.ts';
import { chainOf } from './chain.ts';

/** A problem in words, with the ways to look into it. */
export interface Explanation {
  readonly id: string;
  /** The root cause. */
  readonly cause: CauseId;
  readonly title: string;
  readonly text: string;
  /** The root cause in one sentence of plain text. The title of failing requests gives only the symptom. */
  readonly summary: string;
  /** Kubernetes' own message. */
  readonly detail: string | undefined;
  /** What a container that exited last logged, or '' if it logged nothing. */
  readonly logLine: string | undefined;
  /** The command that shows more, or the one that its text advises. */
  readonly command: string | undefined;
  /** The command that undoes the rollout that it holds up. */
  readonly undo: string | undefined;
  /** The key of an object to offer for editing. */
  readonly edit?: string | undefined;
  /** The key of a pod whose failing call is a guess. */
  readonly guesser?: string | undefined;
  readonly view: { readonly name: ViewName; readonly subject: string | undefined };
  /** Whether another node like the first one would have room for its pods. */
  readonly needsNode?: boolean;
  readonly lesson: string;
  readonly isQuiet: boolean;
  /** Whether a real cluster may not have it. The offer of a stand-in then says why. */
  readonly isOwnLimit?: boolean;
  /** Whether it's about one node that has failed or isn't Ready, which an action's steps may tell already. */
  readonly isNodeFailure: boolean;
  readonly isOutage: boolean;
  /** The objects that it's about, with their workload. */
  readonly keys: readonly string[];
  readonly sinceUs: number;
  readonly failsRequests: boolean;
  /** The mistake in the user's objects that its text names. */
  readonly mistake: Mistake | undefined;
  /** All the mistakes that are behind its root cause. */
  readonly mistakes: readonly Mistake[];
  /** A sentence for each group of pods that only waits for the failing ones. */
  readonly effects: readonly string[];
  readonly hasRecovered: boolean;
}

interface Context {
  readonly store: Store;
  readonly facts: StatusFacts;
  readonly language: Language;
  readonly mistakes: readonly Mistake[];
}

type Words = Pick<Explanation, 'title' | 'text'>;

/** The cluster autoscaler's latest decision about the first of the pods for which it has made one. */
const autoscalerMark = ({ keys }: ClusterProblem, { store, facts }: Context) =>
  keys
    .map((key) =>
      store.marks
        .about(key)
        .findLast(({ method, atUs }) => method.startsWith('cluster-autoscaler.') && atUs <= facts.nowUs),
    )
    .find(Boolean);

function fitsEmptyNode({ key, detail }: Signs, world: World): boolean {
  const room = world.object(`nodes/${world.machinesByRole.keys('worker')[0]}`)?.node?.allocatable;
  const needed = world.object(key)?.pod?.requests;
  if (!room || !needed || extendedIn(detail)) return false;
  return needed.cpuMillicores <= room.cpuMillicores && needed.memoryBytes <= room.memoryBytes;
}

/** The variant of a cause's text, if it depends on a traced request or on what the user did. */
function variantOf(problem: ClusterProblem, context: Context): string | undefined {
  const { actions, imageProblems, isPast, outage } = context.facts;
  const { cause, signs } = problem;
  const { values } = signs;
  const { stop } = signs as Partial<RequestSigns>;
  const variants: Partial<Record<CauseId, unknown>> = {
    resources: autoscalerMark(problem, context)?.method === 'cluster-autoscaler.scaled-up' && 'growing',
    // The offer of a stand-in has the advice.
    image: !isPast && imageProblems?.some(({ image }) => image === values['image']) && 'brief',
    overload: values['cpuLimit'] !== undefined && 'limited',
    notListening: values['starting'] !== undefined && (values['cpuLimit'] === undefined ? 'starting' : 'limited'),
    podStopped: isOneOf(outage?.component, 'etcd', 'kube-apiserver', 'kube-controller-manager') && 'outage',
    targetPort: values['listening'] === '' && 'none',
    selector: values['selector'] === '' ? 'none' : (signs as RequestSigns).hasLostPods && 'lost',
    policy: stop?.host ? 'dns' : stop?.blocked?.direction,
    unknownName: stop && isDeletedService(stop, actions) && 'deleted',
    deadEndpoint: !values['name'] && 'direct',
    rebooted: !values['name'] && 'direct',
    dnsDown: stop?.service === undefined && 'missing',
  };
  return (variants[cause.id] || undefined) as string | undefined;
}

/** If a mistake only says that something is missing, the cause's own text knows more, such as who deleted it. */
export const isOnlyMissing = ({ rule, variant, sides, symptom }: Mistake): boolean =>
  symptom !== 'noPods' &&
  (sides.length === 1 || variant === 'workload') &&
  isOneOf(rule, 'missingObject', 'selector', 'host');

/** The object to correct, unless the API server wouldn't let that field change. */
const editableKeyOf = ({ sides: [side = {}] }: Mistake): string | undefined =>
  side.object && !isImmutable(side) && !/^metadata,name/.test(String(side.field))
    ? objectKeyOf(side.object)
    : undefined;

const mistakeBehind = ({ mistakes, because }: Problem, context: Context): Mistake | undefined =>
  mistakes.find((one) => !because && !isOnlyMissing(one) && context.mistakes.includes(one));

function wordsOf(problem: ClusterProblem, context: Context): Words {
  const { cause, signs, requests } = problem;
  const { facts, language } = context;
  if (outageCauses.some(({ id }) => id === cause.id)) {
    const { title, text = '' } = outageWords(facts.outage!, language);
    return { title, text };
  }
  const [summary, say] = [summaryOf(problem), sayIn(language)];
  const values = { ...summary.values, context: variantOf(problem, context) ?? summary.values['context'] };
  const { title, reasons, text } = problemWords({ ...summary, values }, say);
  const { phase, evicted, extent } = signs.values;
  const mark = summary.obstacles && autoscalerMark(problem, context);
  const stale = (phase !== undefined || cause.id === 'proxyDown') && servedByStaleRules(context.store, facts.nowUs);
  const found = mistakeBehind(problem, context);
  const mistake = found && mistakeWords(found, say);
  const sentences = compact(
    ...reasons,
    mark && whyText(language, mark.method, mark.params, mark),
    mistake ? `${mistake.cause} ${withoutLines(mistake)}` : text,
    phase !== undefined && cause.id !== 'returning' && say(`${extent ? 'phases' : 'phase'}.${phase}`),
    !!stale && say('servedByStaleRules', { name: nameIn(stale) }),
    isOneOf(cause.id, 'diskPressure', 'memoryPressure') && evicted !== 0 && say('evicted', { count: evicted }),
  );
  return { title: requests ? symptomOf(requests, language) : title(), text: sentences.join(' ') };
}

function symptomOf(requests: NonNullable<ClusterProblem['requests']>, language: Language): string {
  if ('by' in requests) {
    const from = requests.by.startsWith('pods/') ? 'pod' : 'you';
    return sayIn(language)(`sent.${from}`, { pod: shortPodName(nameIn(requests.by)) });
  }
  const { key, total } = shareOf(requests.share);
  return sayIn(language)(`failing.${key}`, { total, name: nameIn(requests.service) });
}

function commandOf({ cause: { id, command }, signs }: Problem, world: World): string {
  if (id === 'dnsDown' && !signs.values['name']) return 'kubectl apply -f examples/dns.yaml';
  const cordoned = id === 'cordon' && objectsOf(world, 'nodes').find(isCordoned);
  if (cordoned) return `kubectl uncordon ${cordoned.object.metadata.name}`;
  const ns = namespaceFlag(String(signs.values['namespace'] ?? ''));
  const isComplete = [...command.matchAll(/\{\{(name|selector|target)\}\}/g)].every(([, one]) => signs.values[one!]);
  return `kubectl ${fillIn('en', isComplete ? command : 'get pods -o wide{{ns}}', { ...(signs.values as object), ns })}`;
}

function subjectOf({ cause, signs }: ClusterProblem): string | undefined {
  if (cause.view === 'cluster') return undefined;
  if (cause.id === 'proxyDown') return `${signs.values['node']}/kube-proxy`;
  return signs.key || undefined;
}

function rolloutText({ oldPods, resource }: StuckRollout, { store, facts, language }: Context): string {
  const state = oldPods.length === 0 ? 'gone' : areServing(store, oldPods, facts.nowUs) ? 'serving' : 'ready';
  const stuck = sayIn(language)(`rollout.${state}`, { count: oldPods.length });
  return resource === 'statefulsets' ? `${stuck} ${sayIn(language)('rollout.deletePod')}` : stuck;
}

/** Whether the pod at fault, or the one whose call failed, lacks something that only Kubeglass left out. */
function isOwnLimit({ because, signs }: ClusterProblem, { store, facts }: Context): boolean {
  const { stop, target } = signs as Partial<RequestSigns>;
  const suspects = because ? [] : [target, store.world.object(stop?.callers?.at(-1) ?? '')];
  const containers = suspects.flatMap((one) => (one && templateOf(one).spec?.containers) ?? []);
  const images = [(because ? rootOf(because).signs : signs).values['image'], ...containers.map(({ image }) => image)];
  return facts.imageProblems?.some(({ image, detail }) => detail !== undefined && images.includes(image)) ?? false;
}

/** Names the cause's namespace if the filter hides it, or if a name could mean a workload in another one. */
function namespaceText(problem: ClusterProblem, { store: { world }, language }: Context): string | false {
  const { cause, signs } = rootOf(problem);
  const { filter } = world;
  const { namespace, name } = splitObjectKey(signs.key);
  if (!filter.shows(signs.key)) return sayIn(language)('namespace.hidden', { namespace });
  if (filter.namespace !== '') return cause.id === 'resources' && sayIn(language)('namespace.capacity');
  const isAmbiguous = [...filter.twins].some((twin) => `${name}-`.startsWith(`${twin}-`));
  return isAmbiguous && namespace !== '' && sayIn(language)('namespace.named', { namespace });
}

export function explain(problem: ClusterProblem, context: Context): Explanation {
  const explanation = explainCause(problem, context);
  return { ...explanation, text: compact(explanation.text, namespaceText(problem, context)).join(' ') };
}

/** Like `explain`, without the sentence that says which namespace is meant. */
export function explainCause(problem: ClusterProblem, context: Context): Explanation {
  const [explanation, say] = [explainInCluster(problem, context), sayIn(context.language)];
  const command = outdatedPodFix(context.store.world, rootOf(problem));
  if (command) return { ...explanation, text: say('rollout.outdated'), command, logLine: undefined, edit: undefined };
  if (!isOwnLimit(problem, context)) return explanation;
  const [title, text] = [say('ownLimit'), wordsOf(problem, context).title];
  return { ...explanation, title, text, edit: undefined, isOwnLimit: true };
}

function explainInCluster(problem: ClusterProblem, context: Context): Explanation {
  const { because, effects = [] } = problem;
  const root = rootOf(problem);
  const { cause, signs } = root;
  const { title, text: ownText } = wordsOf(problem, context);
  // The guide shows two sentences: the pod that waits, and then the one that it waits for.
  const text = because?.because ? wordsOf(because, context).title : ownText;
  const reason = because && wordsOf(root, context);
  const detail = cause.quotes && !isOneOf(root.symptom, 'podFailed', 'jobFailed') ? undefined : signs.detail?.trim();
  const { outage, nowUs } = context.facts;
  const { world } = context.store;
  const rollout = stuckRolloutOf(world, root);
  const isNodeFailure = root.keys.length === 1 && (signs.values['phase'] !== undefined || cause.id === 'nodeNotReady');
  const isOutage = !because && cause.id === outage?.component;
  const mistake = mistakeBehind(root, context);
  // The guide shows two sentences, and a stuck rollout is the second.
  const [first, ...rest] =
    rollout && !reason ? sentencesIn(text) : [compact(text, reason?.title, reason?.text).join(' ')];
  const explanation: Explanation = {
    mistake,
    mistakes: root.mistakes,
    effects: effects.map((one) => wordsOf(one, context).title).filter((one) => one !== text),
    hasRecovered: !!signs.hasRecovered,
    id: root.id,
    cause: cause.id,
    title,
    text: compact(first, rollout && rolloutText(rollout, context), ...rest).join(' '),
    summary: reason?.title ?? (problem.requests ? text.replace(/\. .*/, '.').replaceAll('`', '') : title),
    detail: detail && shortDetail(detail),
    command: commandOf(root, world),
    logLine: cause.quotes === 'log' ? signs.lastRun?.lastLogLine : undefined,
    undo: rollout?.undo,
    edit: mistake ? editableKeyOf(mistake) : isOneOf(cause.id, 'targetPort', 'servicePort') ? signs.key : undefined,
    view: { name: cause.view, subject: subjectOf(root) },
    lesson: rollout?.resource === 'deployments' && cause.id === 'image' ? 'deployment' : cause.lesson,
    needsNode: cause.id === 'resources' && fitsEmptyNode(signs, world),
    isQuiet: problem.isQuiet && !(mistake && problem.requests),
    isNodeFailure,
    isOutage,
    keys: [...root.keys, signs.group, problem.signs.key, ...effects.map((one) => one.signs.group)],
    sinceUs: signs.sinceUs,
    failsRequests: problem.requests !== undefined,
  };
  const chain = chainOf(problem, world, nowUs, context.language);
  if (!chain || isNodeFailure || isOutage) return explanation;
  // The title already says that the Service has no working pod.
  const why =
    reason && problem.cause.id === 'noEndpoints' && !rollout ? `${reason.title} ${reason.text}` : explanation.text;
  const isLogEnough = cause.id === 'crashLoop' && explanation.logLine && !rollout && !mistake;
  const { path, remarks, culprit, ...words } = chain;
  return {
    ...explanation,
    ...words,
    text: compact(path, !isLogEnough && why, ...remarks).join(' '),
    edit: mistake ? explanation.edit : culprit,
    view: { name: 'app', subject: undefined },
  };
}
