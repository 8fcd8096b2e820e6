// Diagnoses each namespace by itself, whatever the namespace filter, and without tracing requests.
import { findMistakes } from '../../../../diagnosis/mistakes.ts';
import { groupBy } from '../../../../protocol/collections.ts';
import type { ObjectRecord } from '../../../../protocol/index.ts';
import { type CauseRule, nodeCauses, podCauses, workloadCauses } from './causes.ts';
import { explainCause } from './explain.ts';
import { clusterAt, isBehind } from './page-cluster.ts';
import { troubledNodes } from './node-signs.ts';
import { podSigns } from './pod-signs.ts';
import { type Signs, warningsOf } from './signs.ts';
import { workloadSigns } from './workload-signs.ts';
import { readFacts } from '../facts.ts';
import type { Language } from '../../../i18n/index.ts';
import type { Store } from '../../../state/index.ts';
import { eventUidOf, isTerminating } from '../../../../read-cluster/objects.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { podStatusOf } from '../../../../read-cluster/pod-status.ts';
import { isActive, nodeNameOf } from '../../../../read-cluster/pods.ts';

/** A pod that shows no error counts as starting for this long. */
const STARTING_US = 120 * SECOND_US;

/** Collects what the diagnoses of all namespaces share, at the present time. */
export function surveyCluster(store: Store, language: Language) {
  const { world, marks, largeCluster } = store;
  const moment = { world, marks, largeCluster, atUs: store.playback.getState().nowUs };
  const warnings = warningsOf(world);
  return {
    store,
    language,
    moment,
    warnings,
    refusals: workloadSigns(world, warnings),
    failedNodes: troubledNodes(moment).filter(({ failure, runtime }) => failure || runtime !== 'running'),
    mistakes: findMistakes(clusterAt(store, moment.atUs)),
  };
}
export type Survey = ReturnType<typeof surveyCluster>;

export interface Finding {
  readonly cause: CauseRule;
  readonly signs: Signs;
  /** Set if the cause is in this pod, and not in a node or a workload. */
  readonly pod?: ObjectRecord;
}

const causeOf = <S extends Signs>(causes: readonly CauseRule<S>[], signs: S) =>
  causes.find(({ matches }) => matches(signs));

export const failedNodeOf = ({ failedNodes }: Survey, pod: ObjectRecord) =>
  isActive(pod) ? failedNodes.find(({ key }) => key === `nodes/${nodeNameOf(pod)}`) : undefined;

function podFinding(found: Survey, pod: ObjectRecord, hasWorkingPod: boolean): Finding | undefined {
  const node = failedNodeOf(found, pod);
  if (node) return { cause: causeOf(nodeCauses, node)!, signs: node };
  const signs = podSigns(found.moment, pod, found.warnings.get(eventUidOf(pod)) ?? [], []);
  const cause = signs && causeOf(podCauses, signs);
  if (!cause || (isTerminating(pod) && cause.id !== 'finalizer')) return undefined;
  // A failed pod stays in the list, also after a later attempt has worked.
  const isLasting = isActive(pod) ? !signs.isReady && signs.waitedUs > STARTING_US : !hasWorkingPod;
  return cause.isQuiet?.(signs) && !isLasting ? undefined : { pod, cause, signs };
}

/** A namespace's findings, one for each cause and workload, and its mistakes that explain none of those. */
export function diagnoseNamespace(found: Survey, namespace: string, pods: readonly ObjectRecord[]) {
  const { store, language, mistakes } = found;
  const hasWorkingPod = pods.map(podStatusOf).some(({ ready, phase }) => ready || phase === 'Succeeded');
  const all: Finding[] = [
    ...pods.flatMap((pod) => podFinding(found, pod, hasWorkingPod) ?? []),
    ...found.refusals
      .filter(({ values }) => values['namespace'] === namespace)
      .map((signs) => ({ cause: causeOf(workloadCauses, signs)!, signs })),
  ];
  const findings = [...groupBy(all, ({ cause, signs }) => `${cause.id} ${signs.group}`)].map(([id, same]) => {
    const problem = { ...same[0]!, id, keys: [...new Set(same.map(({ signs }) => signs.key))], isQuiet: false };
    return { ...problem, explain: () => explainCause(problem, { store, facts: readFacts(store), language, mistakes }) };
  });
  const otherMistakes = mistakes
    .filter(({ sides }) => sides[0]?.object?.namespace === namespace)
    .filter((one) => !all.some(({ cause, signs }) => isBehind(one, { cause: cause.id, keys: [signs.group] })));
  return { findings, otherMistakes };
}
