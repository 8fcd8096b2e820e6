import type { Mistake } from '../../../../diagnosis/model.ts';
import { withoutLines, wordsOf as mistakeWords } from '../../../../diagnosis/words.ts';
import type { ViewName } from '../../../../protocol/teaching/views.ts';
import { nameIn, splitObjectKey } from '../../../../read-cluster/objects.ts';
import { parseSchedulerMessage } from '../../../../read-cluster/scheduler-message.ts';
import { fillIn, translate, whyText, type Language } from '../../../i18n/index.ts';
import { shortPodName } from '../../../kit/names/pod-names.ts';
import { requestOutcomesOf } from '../../../kit/traffic/request-outcomes.ts';
import { namespaceFlag, type Store } from '../../../state/index.ts';
import { compact } from '../../document/model.ts';
import type { StatusFacts } from '../facts.ts';
import { sentencesIn } from '../model.ts';
import type { Obstacle } from '../obstacles.ts';
import { outageWords } from '../outage-words.ts';
import { advisedCommand, isDeletedService } from './advice.ts';
import { outageCauses, type CauseId } from './causes.ts';
import { shortDetail } from './detail.ts';
import type { ClusterProblem } from './diagnose.ts';
import { editableKeyOf, isBehind, isOnlyMissing, sayIn } from './page-cluster.ts';
import { lastLogLineOf, type PodSigns } from './pod-signs.ts';
import type { RequestSigns } from './request-signs.ts';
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
  readonly command: string;
  /** The command that its text advises. It's offered instead of `command`. */
  readonly advised: string | undefined;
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
}

interface Context {
  readonly store: Store;
  readonly facts: StatusFacts;
  readonly language: Language;
  readonly mistakes: readonly Mistake[];
}

type Words = Pick<Explanation, 'title' | 'text'>;

/** A cause's keys are checked by its ID's type, and its variants by the tests. */
const textOf = (language: Language, key: string, values: object = {}): string =>
  translate('diagnosis', language)(key as 'eyebrow', { ...values });

/** The cluster autoscaler's latest decision about the first of the pods for which it has made one. */
const autoscalerMark = ({ keys }: ClusterProblem, { store, facts }: Context) =>
  keys
    .map((key) =>
      store.marks
        .about(key)
        .findLast(({ method, atUs }) => method.startsWith('cluster-autoscaler.') && atUs <= facts.nowUs),
    )
    .find(Boolean);

/** The extended resource, such as a GPU, that the scheduler found too little of. */
const extendedIn = (message: string | undefined): string | undefined =>
  parseSchedulerMessage(message).reasons.find(({ resource }) => resource?.includes('/'))?.resource;

function fitsEmptyNode({ pod, detail }: PodSigns, { store: { world } }: Context): boolean {
  const room = world.object(`nodes/${world.machinesByRole.keys('worker')[0]}`)?.node?.allocatable;
  const { cpuMillicores, memoryBytes } = pod.pod!.requests;
  return !extendedIn(detail) && !!room && cpuMillicores <= room.cpuMillicores && memoryBytes <= room.memoryBytes;
}

/** Which variant of a cause's text applies. */
function variantOf(problem: ClusterProblem, context: Context): string | undefined {
  const { actions, imageProblems, isPast, outage } = context.facts;
  const { cause, signs } = problem;
  const { values } = signs;
  const { stop } = signs as Partial<RequestSigns>;
  const lacksKey = / key\b/.test(signs.detail ?? '') && 'key';
  const variants: Partial<Record<CauseId, unknown>> = {
    resources:
      autoscalerMark(problem, context)?.method === 'cluster-autoscaler.scaled-up'
        ? 'growing'
        : extendedIn(signs.detail) && 'extended',
    proxyDown: values['proxy'] === 'running' && 'cut',
    // The offer of a stand-in has the advice.
    image: !isPast && imageProblems?.some(({ image }) => image === values['image']) && 'brief',
    throttled: (signs as PodSigns).cpu?.isStarting && 'starting',
    overload: values['cpuLimit'] !== undefined && 'limited',
    notListening: values['starting'] !== undefined && (values['cpuLimit'] === undefined ? 'starting' : 'limited'),
    podStopped: /^(etcd|kube-(apiserver|controller-manager))$/.test(outage?.component ?? '') && 'outage',
    configMap: lacksKey,
    secret: lacksKey,
    hung: values['probe'],
    oomKilled: values['limit'] === undefined && 'node',
    crashed: (signs as PodSigns).restarts === 0 && 'now',
    diskPressure: problem.isQuiet && 'lingering',
    memoryPressure: problem.isQuiet && 'lingering',
    targetPort: values['listening'] === '' && 'none',
    selector: values['selector'] === '' ? 'none' : (signs as RequestSigns).hasLostPods && 'lost',
    policy: stop?.host ? 'dns' : stop?.blocked?.direction,
    unknownName: stop && isDeletedService(stop, actions) && 'deleted',
    deadEndpoint: !values['name'] && 'direct',
    rebooted: !values['name'] && 'direct',
    dnsDown: stop?.service === undefined && 'missing',
  };
  return (variants[cause.id] || values['extent']) as string | undefined;
}

/** The scheduler's reasons, and what the cluster autoscaler is doing about them. */
function schedulingText(problem: ClusterProblem, context: Context): string[] {
  const { obstacles, detail = '' } = problem.signs as PodSigns;
  if (!obstacles) return [];
  const { language } = context;
  const kinds = parseSchedulerMessage(detail).reasons.map(({ kind }) => kind);
  const extended = extendedIn(detail);
  const rule = (['antiAffinity', 'spread'] as const).find((kind) => kinds.includes(kind)) ?? 'affinity';
  // The guide shows two reasons, and a node that is cordoned says more than a second resource.
  const isRepeated = ({ what }: Obstacle): number => Number(what === 'memory' && obstacles[0]!.what === 'cpu');
  const reasons = obstacles
    .toSorted((a, b) => isRepeated(a) - isRepeated(b))
    .slice(0, 3)
    .map(({ what, count }) => {
      const nodes = textOf(language, 'nodes', { count });
      const variant = what === 'resources' && extended ? 'extended' : undefined;
      return textOf(language, `obstacle.${what === 'affinity' ? rule : what}`, { nodes, extended, context: variant });
    });
  const mark = autoscalerMark(problem, context);
  return compact(...reasons, mark && whyText(language, mark.method, mark.params, mark));
}

/** If a mistake only says that something is missing, the cause's own text knows more, such as who deleted it. */
const mistakeBehind = ({ cause, signs, because }: ClusterProblem, { mistakes }: Context): Mistake | undefined =>
  mistakes.find(
    (one) => !because && !isOnlyMissing(one) && isBehind(one, { cause: cause.id, keys: [signs.key, signs.group] }),
  );

function wordsOf(problem: ClusterProblem, context: Context): Words {
  const { cause, signs, keys } = problem;
  const { facts, language } = context;
  if (outageCauses.some(({ id }) => id === cause.id)) {
    const { title, text = '' } = outageWords(facts.outage!, language);
    return { title, text };
  }
  const count = keys.length;
  const who = textOf(language, 'who', { ...signs.values, count, context: count === 1 ? 'single' : undefined });
  const values = {
    ...signs.values,
    ...(signs as Partial<PodSigns>).cpu,
    count,
    who,
    context: variantOf(problem, context),
  };
  const { phase, evicted, extent } = signs.values;
  const isPending = cause.view === 'capacity' && cause.id !== 'contended';
  const stale = (phase !== undefined || cause.id === 'proxyDown') && servedByStaleRules(context.store, facts.nowUs);
  const found = mistakeBehind(problem, context);
  const mistake = found && mistakeWords(found, sayIn(language));
  const sentences = compact(
    ...(isPending ? schedulingText(problem, context) : []),
    mistake ? `${mistake.cause} ${withoutLines(mistake)}` : textOf(language, `cause.${cause.id}.text`, values),
    phase !== undefined && cause.id !== 'returning' && textOf(language, `${extent ? 'phases' : 'phase'}.${phase}`),
    !!stale && textOf(language, 'servedByStaleRules', { name: nameIn(stale) }),
    cause.id.endsWith('Pressure') && evicted !== 0 && textOf(language, 'evicted', { count: evicted }),
  );
  const title = problem.requests
    ? symptomOf(problem.requests, language)
    : textOf(language, isPending ? 'pending' : `cause.${cause.id}.title`, values);
  return { title, text: sentences.join(' ') };
}

/** Gives the share of failing requests in the same steps as the stage does. */
function symptomOf(requests: NonNullable<ClusterProblem['requests']>, language: Language): string {
  if ('by' in requests) {
    const from = requests.by.startsWith('pods/') ? 'pod' : 'you';
    return textOf(language, `sent.${from}`, { pod: shortPodName(nameIn(requests.by)) });
  }
  const share = requests.share > 0 ? requestOutcomesOf(requests.share) : 'few';
  return textOf(language, `failing.${share}`, { name: nameIn(requests.service) });
}

function subjectOf({ cause, signs }: ClusterProblem): string | undefined {
  if (cause.view === 'cluster') return undefined;
  if (cause.id === 'proxyDown') return `${signs.values['node']}/kube-proxy`;
  return signs.key || undefined;
}

function rolloutText({ oldPods, resource }: StuckRollout, { store, facts, language }: Context): string {
  const state = oldPods.length === 0 ? 'gone' : areServing(store, oldPods, facts.nowUs) ? 'serving' : 'ready';
  const stuck = textOf(language, `rollout.${state}`, { count: oldPods.length });
  return resource === 'statefulsets' ? `${stuck} ${textOf(language, 'rollout.deletePod')}` : stuck;
}

/** The causes in which a container's program ended, so that its log may say why. */
const EXITED = /^(crash|completes|failed)/;
/** These causes' text already says all that Kubernetes' message does. */
const SAID =
  /^(unhealthyNodes|noNodes|hung|oomKilled|completes|crash|unknownImage|resources|cordon|nodeSelector|affinity)/;

/** Whether the pod at fault, or the one whose call failed, lacks something that only Kubeglass left out. */
function isOwnLimit({ because, signs }: ClusterProblem, { store, facts }: Context): boolean {
  const { stop, target } = signs as Partial<RequestSigns>;
  const suspects = because ? [] : [target, store.world.object(stop?.callers?.at(-1) ?? '')];
  const containers: readonly { image?: string }[] = suspects.flatMap(
    (one) => (one?.object['spec'].template ?? one?.object)?.spec.containers ?? [],
  );
  const images = [(because?.signs ?? signs).values['image'], ...containers.map(({ image }) => image)];
  return facts.imageProblems?.some(({ image, detail }) => detail !== undefined && images.includes(image)) ?? false;
}

/** Names the cause's namespace if the filter hides it, or if a name could mean a workload in another one. */
function namespaceText(problem: ClusterProblem, { store: { world }, language }: Context): string | false {
  const { cause, signs } = problem.because ?? problem;
  const { filter } = world;
  const { namespace, name } = splitObjectKey(signs.key);
  if (!filter.shows(signs.key)) return textOf(language, 'namespace.hidden', { namespace });
  if (filter.namespace !== '') return cause.id === 'resources' && textOf(language, 'namespace.capacity');
  const isAmbiguous = [...filter.twins].some((twin) => `${name}-`.startsWith(`${twin}-`));
  return isAmbiguous && namespace !== '' && textOf(language, 'namespace.named', { namespace });
}

export function explain(problem: ClusterProblem, context: Context): Explanation {
  const explanation = explainCause(problem, context);
  return { ...explanation, text: compact(explanation.text, namespaceText(problem, context)).join(' ') };
}

/** Like `explain`, without the sentence that says which namespace is meant. */
export function explainCause(problem: ClusterProblem, context: Context): Explanation {
  const explanation = explainInCluster(problem, context);
  const command = outdatedPodFix(context.store.world, problem.because ?? problem);
  if (command)
    return {
      ...explanation,
      text: textOf(context.language, 'rollout.outdated'),
      command,
      logLine: undefined,
      edit: undefined,
    };
  if (!isOwnLimit(problem, context)) return explanation;
  const [title, text] = [textOf(context.language, 'ownLimit'), wordsOf(problem, context).title];
  return { ...explanation, title, text, edit: undefined, isOwnLimit: true };
}

function explainInCluster(problem: ClusterProblem, context: Context): Explanation {
  const { because } = problem;
  const root = because ?? problem;
  const { cause, signs } = root;
  const { title, text } = wordsOf(problem, context);
  const reason = because && wordsOf(because, context);
  const ns = namespaceFlag(String(signs.values['namespace'] ?? ''));
  const isComplete = [...cause.command.matchAll(/\{\{(name|selector|target)\}\}/g)].every(
    ([, one]) => signs.values[one!],
  );
  const detail = SAID.test(cause.id) ? undefined : signs.detail?.trim();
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
    id: root.id,
    cause: cause.id,
    title,
    text: compact(first, rollout && rolloutText(rollout, context), ...rest).join(' '),
    summary: reason?.title ?? (problem.requests ? text.replace(/\. .*/, '.').replaceAll('`', '') : title),
    detail: detail && shortDetail(detail),
    command: `kubectl ${fillIn('en', isComplete ? cause.command : 'get pods -o wide{{ns}}', { ...(signs.values as object), ns })}`,
    logLine: EXITED.test(cause.id) ? lastLogLineOf(world, signs as PodSigns, nowUs) : undefined,
    advised: advisedCommand(root, world),
    undo: rollout?.undo,
    edit: mistake ? editableKeyOf(mistake) : /^(targetPort|servicePort)$/.test(cause.id) ? signs.key : undefined,
    view: { name: cause.view, subject: subjectOf(root) },
    lesson: rollout?.resource === 'deployments' && cause.id === 'image' ? 'deployment' : cause.lesson,
    needsNode: cause.id === 'resources' && fitsEmptyNode(signs as PodSigns, context),
    isQuiet: problem.isQuiet && !(mistake && problem.requests),
    isNodeFailure,
    isOutage,
    keys: [...root.keys, signs.group, problem.signs.key],
    sinceUs: signs.sinceUs,
    failsRequests: problem.requests !== undefined,
  };
  const chain = chainOf(problem, world, nowUs, context.language);
  if (!chain || isNodeFailure || isOutage) return explanation;
  // The title already says that the Service has no working pod.
  const why =
    reason && problem.cause.id === 'noEndpoints' && !rollout ? `${reason.title} ${reason.text}` : explanation.text;
  return {
    ...explanation,
    title: chain.title,
    text: compact(
      chain.path,
      !(cause.id === 'crashLoop' && explanation.logLine && !rollout && !mistake) && why,
      chain.guess,
      chain.unnoticed,
    ).join(' '),
    edit: mistake ? explanation.edit : chain.culprit,
    guesser: chain.guesser,
    view: { name: 'app', subject: undefined },
  };
}
