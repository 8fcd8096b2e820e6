// Applies the guide's diagnosis to each namespace, whatever the namespace filter. It loads when Class view opens.
import { findMistakes } from '../../../../mistakes/index.ts';
import type { Mistake } from '../../../../mistakes/model.ts';
import { withoutLines, wordsOf } from '../../../../mistakes/words.ts';
import type { ObjectRecord } from '../../../../protocol/index.ts';
import {
  type CauseRule,
  nodeCauses,
  podCauses,
  workloadCauses,
} from '../../../../app/guide/status/diagnosis/causes.ts';
import type { ClusterProblem } from '../../../../app/guide/status/diagnosis/diagnose.ts';
import { explainCause, type Explanation } from '../../../../app/guide/status/diagnosis/explain.ts';
import { clusterAt, isBehind, sayIn } from '../../../../app/guide/status/diagnosis/mistakes.ts';
import { troubledNodes } from '../../../../app/guide/status/diagnosis/node-signs.ts';
import { podSigns, type PodSigns } from '../../../../app/guide/status/diagnosis/pod-signs.ts';
import { type Signs, warningsOf } from '../../../../app/guide/status/diagnosis/signs.ts';
import { workloadSigns } from '../../../../app/guide/status/diagnosis/workload-signs.ts';
import { readFacts } from '../../../../app/guide/status/facts.ts';
import { type Language, translate } from '../../../../app/i18n/index.ts';
import type { Store } from '../../../../app/state/index.ts';
import { eventUidOf, isTerminating, objectsOf } from '../../../../read-cluster/objects.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { podStatusOf } from '../../../../read-cluster/pod-status.ts';
import { isActive, nodeNameOf } from '../../../../read-cluster/pods.ts';
import type { Trouble, Work } from './standing.ts';

/** A pod that shows no error counts as starting for this long. */
const STARTING_US = 120 * SECOND_US;
/** A new student's namespace has none of these, apart from the ConfigMap `kube-root-ca.crt`. */
const CREATED =
  `pods deployments replicasets statefulsets daemonsets jobs cronjobs services ingresses configmaps secrets
  persistentvolumeclaims networkpolicies roles`.split(/\s+/);

function survey(store: Store, language: Language) {
  const { world, marks, largeCluster } = store;
  const moment = { world, marks, largeCluster, atUs: store.playback.getState().nowUs };
  const warnings = warningsOf(world);
  return {
    store,
    language,
    moment,
    warnings,
    t: translate('classroom', language),
    refusals: workloadSigns(world, warnings),
    failedNodes: troubledNodes(moment).filter(({ failure, runtime }) => failure || runtime !== 'running'),
    mistakes: findMistakes(clusterAt(store, moment.atUs)),
  };
}
type Survey = ReturnType<typeof survey>;

interface Finding {
  readonly label: string;
  readonly cause: CauseRule;
  readonly signs: Signs;
}

const causeOf = <S extends Signs>(causes: readonly CauseRule<S>[], signs: S) =>
  causes.find(({ matches }) => matches(signs));

const failedNodeOf = ({ failedNodes }: Survey, pod: ObjectRecord) =>
  isActive(pod) ? failedNodes.find(({ key }) => key === `nodes/${nodeNameOf(pod)}`) : undefined;

/** The pod's STATUS, unless that says too little or changes with every restart. */
function labelOf({ t }: Survey, { id }: CauseRule, { pod }: PodSigns): string {
  if (id === 'crashLoop' || id === 'completes') return 'CrashLoopBackOff';
  if (id === 'oomKilled') return 'OOMKilled';
  if (id === 'liveness' || id === 'readiness' || id === 'hung') return t(`trouble.${id}`);
  const { status } = podStatusOf(pod);
  return status === 'Running' ? t('trouble.notReady') : status;
}

function podFinding(found: Survey, pod: ObjectRecord, hasWorkingPod: boolean): Finding | undefined {
  const node = failedNodeOf(found, pod);
  if (node) return { label: found.t('trouble.node'), cause: causeOf(nodeCauses, node)!, signs: node };
  const signs = podSigns(found.moment, pod, found.warnings.get(eventUidOf(pod)) ?? [], []);
  const cause = signs && causeOf(podCauses, signs);
  if (!cause || (isTerminating(pod) && cause.id !== 'finalizer')) return undefined;
  // A failed pod stays in the list, also after a later attempt has worked.
  const isLasting = isActive(pod) ? !signs.isReady && signs.waitedUs > STARTING_US : !hasWorkingPod;
  return cause.isQuiet?.(signs) && !isLasting ? undefined : { label: labelOf(found, cause, signs), cause, signs };
}

function refusalFinding({ t }: Survey, signs: Signs): Finding {
  const cause = causeOf(workloadCauses, signs)!;
  return { label: cause.id === 'quota' ? t('trouble.quota') : 'FailedCreate', cause, signs };
}

const explanationOf = ({ store, language, mistakes }: Survey, problem: ClusterProblem): Explanation =>
  explainCause(problem, { store, facts: readFacts(store), language, mistakes });

/** One trouble for each cause and workload. */
function grouped(found: Survey, findings: readonly Finding[]): Trouble[] {
  const idOf = ({ cause, signs }: Finding): string => `${cause.id} ${signs.group}`;
  return [...new Set(findings.map(idOf))].map((id) => {
    const same = findings.filter((one) => idOf(one) === id);
    const { label, cause, signs } = same[0]!;
    const problem = { id, cause, signs, keys: [...new Set(same.map((one) => one.signs.key))], isQuiet: false };
    return { label, isOfNode: signs.key.startsWith('nodes/'), explain: () => explanationOf(found, problem) };
  });
}

/** A mistake that the pods don't show. Students have no traffic, so a wrong port counts before any request fails. */
function mistakeTrouble({ t, language }: Survey, mistake: Mistake): Trouble | undefined {
  const { rule, symptom = '', assumes } = mistake;
  const isWrongPort = rule === 'targetPort' && !assumes;
  if (!isWrongPort && !/noEndpoints|requests|call|unbound|noScaling|forbidden/i.test(symptom)) return undefined;
  const say = sayIn(language);
  const words = wordsOf(mistake, say);
  const own = isWrongPort ? 'targetPort' : (rule === 'selector' || symptom === 'noEndpoints') && 'noEndpoints';
  return {
    label: own ? t(`trouble.${own}`) : say(`symptoms.${symptom}`),
    explain: () => ({ title: words.title, text: withoutLines(words) }),
  };
}

const ownFirst = (a: Trouble, b: Trouble): number => Number(!!a.isOfNode) - Number(!!b.isOfNode);

function workIn(found: Survey, namespace: string, objects: readonly ObjectRecord[]): Work {
  const records = objects.filter(({ resource }) => resource === 'pods');
  const hasWorkingPod = records.map(podStatusOf).some(({ ready, phase }) => ready || phase === 'Succeeded');
  const findings = [
    ...records.flatMap((pod) => podFinding(found, pod, hasWorkingPod) ?? []),
    ...found.refusals
      .filter(({ values }) => values['namespace'] === namespace)
      .map((one) => refusalFinding(found, one)),
  ];
  const others = found.mistakes
    .filter(({ sides }) => sides[0]?.object?.namespace === namespace)
    .filter((one) => !findings.some(({ cause, signs }) => isBehind(one, { cause: cause.id, keys: [signs.group] })));
  return {
    pods: records.map((pod) => (failedNodeOf(found, pod) ? { ...podStatusOf(pod), tone: 'lost' } : podStatusOf(pod))),
    troubles: [...grouped(found, findings), ...others.flatMap((one) => mistakeTrouble(found, one) ?? [])].sort(
      ownFirst,
    ),
    isWaiting:
      records.some((pod) => isActive(pod) && !podStatusOf(pod).ready) ||
      objects.some(({ object: { spec, status } }) => spec?.replicas > (status?.readyReplicas ?? 0)),
  };
}

/** The present work in each namespace in which something has been created. */
export function readWork(store: Store, language: Language): ReadonlyMap<string, Work> {
  const found = survey(store, language);
  const created = new Map<string, ObjectRecord[]>();
  for (const record of CREATED.flatMap((resource) => objectsOf(store.world, resource))) {
    const { name, namespace = '' } = record.object.metadata;
    if (name !== 'kube-root-ca.crt') created.set(namespace, [...(created.get(namespace) ?? []), record]);
  }
  return new Map([...created].map(([namespace, objects]) => [namespace, workIn(found, namespace, objects)]));
}
