import type { ObjectRecord } from '../../../../protocol/index.ts';
import { isOwnPod, nodeNameOf } from '../../../../read-cluster/pods.ts';
import type { Outage } from '../../../../read-cluster/outage.ts';
import type { Store } from '../../../state/index.ts';
import { eventUidOf, keyOf, objectsOf } from '../../../../read-cluster/objects.ts';
import type { StatusFacts } from '../facts.ts';
import { certificateSigns } from './certificate-signs.ts';
import {
  certificateCauses,
  nodeCauses,
  outageCauses,
  podCauses,
  requestCauses,
  unknownCause,
  workloadCauses,
} from './causes.ts';
import type { CauseRule } from './causes.ts';
import { failuresOf, type Failure } from './failures.ts';
import { troubledNodes } from './node-signs.ts';
import { podSigns } from './pod-signs.ts';
import { requestSigns, type RequestSigns } from './request-signs.ts';
import { warningsOf, type Moment, type Signs } from './signs.ts';
import { workloadSigns } from './workload-signs.ts';

/** One cause, with everything that it affects in the same way. */
export interface ClusterProblem {
  readonly id: string;
  readonly cause: CauseRule;
  /** Those of the first thing that it affects. `keys` has all of them. */
  readonly signs: Signs;
  readonly keys: string[];
  readonly isQuiet: boolean;
  readonly requests?: Failure['requests'];
  /** The problem that this one is an effect of. */
  readonly because?: ClusterProblem | undefined;
}

function problemsOf<S extends Signs>(
  causes: readonly CauseRule<S>[],
  all: readonly (S | undefined)[],
): ClusterProblem[] {
  const problems = new Map<string, ClusterProblem>();
  for (const signs of all) {
    const cause = signs && causes.find(({ matches }) => matches(signs));
    if (!cause) continue;
    const id = `${cause.id} ${signs.group}`;
    if (!problems.has(id)) problems.set(id, { id, cause, signs, keys: [], isQuiet: cause.isQuiet?.(signs) ?? false });
    problems.get(id)!.keys.push(signs.key);
  }
  return [...problems.values()];
}

function outageSigns({ component, actor, startUs = 0 }: Outage & { readonly startUs?: number | undefined }): Signs {
  return { key: actor, group: component, sinceUs: startUs, values: {} };
}

/** The problems of nodes, workloads and pods. */
function clusterProblems(moment: Moment, { imageProblems = [], setup }: StatusFacts): ClusterProblem[] {
  const { world, largeCluster } = moment;
  if (largeCluster.exists) return [];
  const warnings = warningsOf(world);
  const all = setup ? [] : troubledNodes(moment);
  const nodes = problemsOf(nodeCauses, all);
  const silent = all.flatMap((node) => (node.failure || node.runtime !== 'running' ? node.key : []));
  const pressed = nodes.filter(({ cause }) => cause.id.endsWith('Pressure')).flatMap(({ keys }) => keys);
  // The status of a pod on a silent or deleted node is out of date, and an eviction is part of its node's problem.
  const isOwnTrouble = (pod: ObjectRecord): boolean => {
    const { metadata, status } = pod.object;
    const node = `nodes/${nodeNameOf(pod)}`;
    const isOrphan = nodeNameOf(pod) !== '' && !world.object(node);
    if (isOrphan || silent.includes(node) || (pressed.includes(node) && status?.reason === 'Evicted')) return false;
    // A node's shutdown terminated it, and its controller replaces it.
    if (status?.reason === 'Terminated' && metadata.ownerReferences?.length) return false;
    return isOwnPod(pod) && (!metadata.deletionTimestamp || !!metadata.finalizers?.length) && !isRetried(moment, pod);
  };
  const unknown = imageProblems.filter(({ cause }) => cause === 'unknown').map(({ image }) => image);
  const pods = objectsOf(world, 'pods')
    .filter(isOwnTrouble)
    .map((pod) => podSigns(moment, pod, warnings.get(eventUidOf(pod)) ?? [], unknown));
  return [...nodes, ...problemsOf(workloadCauses, workloadSigns(world, warnings)), ...problemsOf(podCauses, pods)];
}

/** Whether the pod belongs to a Job that has succeeded all the same. */
function isRetried({ world }: Moment, { object: { metadata } }: ObjectRecord): boolean {
  const job = world.object(`jobs/${metadata.namespace}/${metadata.labels?.['job-name']}`);
  return job?.object['status']?.completionTime !== undefined;
}

const isApiOutage = ({ cause }: ClusterProblem): boolean => cause.id === 'kube-apiserver' || cause.id === 'etcd';

/** The problem of the pod that a request was sent to, or else of the pods that it could have been sent to. */
function rootOf(signs: RequestSigns, problems: readonly ClusterProblem[]): ClusterProblem | undefined {
  const { target, selected, workloads, deadEntries, isTargetOff, isTargetRebooted } = signs;
  // A kubelet that has restarted learns its pods from the API server.
  const outage = isTargetRebooted && !isTargetOff ? problems.find(isApiOutage) : undefined;
  if (outage) return outage;
  const pods = target ? [target] : selected;
  const nodes = (deadEntries.length > 0 ? deadEntries : pods.map(nodeNameOf)).map((node) => `nodes/${node}`);
  const keys = deadEntries.length > 0 ? [] : [...pods.map(keyOf), ...(target ? [] : workloads.map(keyOf))];
  const own = problems.find((problem) => problem.keys.some((key) => keys.includes(key)));
  if (own && own.cause.id !== 'unhealthyNodes') return own;
  const ofNodes = problems.filter(({ signs: { key }, cause }) => key.startsWith('nodes/') && cause.id !== 'proxyDown');
  return (
    ofNodes.find((problem) => problem.keys.some((key) => nodes.includes(key))) ??
    (own ? (ofNodes[0] ?? own) : problems.find(({ cause }) => !target && cause.id.startsWith('kube-')))
  );
}

const rootIdOf = ({ id, because }: ClusterProblem): string => because?.id ?? id;
const isFirstOfRoot = (problem: ClusterProblem, index: number, all: readonly ClusterProblem[]): boolean =>
  all.findIndex((other) => rootIdOf(other) === rootIdOf(problem)) === index;
/** Whether it names nothing that could be fixed. */
const isVague = ({ because, isQuiet, cause }: ClusterProblem): boolean =>
  !because && (isQuiet || cause === unknownCause);

/**
 * The causes of a sender's failed requests. Those of a whole Service come first, and then those of pods and nodes in the
 * order of `others`. Requests go to random endpoints, so an order by their number or age would keep changing.
 */
function requestProblems(
  moment: Moment,
  { stops, requests }: Failure,
  others: readonly ClusterProblem[],
): ClusterProblem[] {
  const causes = moment.largeCluster.exists ? [unknownCause] : requestCauses;
  const all = stops.flatMap((stop, index): ClusterProblem[] => {
    const signs = requestSigns(moment, stop, others.some(isApiOutage));
    const problem = problemsOf(causes, [signs])[0]!;
    if (index > 0 && signs.isOutdated && problem.cause.isUnconfirmed) return [];
    const because = problem.cause.isEffect && rootOf(signs, others);
    return [{ ...problem, requests, because, isQuiet: because?.isQuiet ?? problem.isQuiet }];
  });
  if (all.every(isVague)) return [all.find(({ cause }) => cause !== unknownCause) ?? all[0]!];
  const rootAt = ({ because }: ClusterProblem): number => (because ? others.indexOf(because) : -1);
  const rowAt = ({ cause }: ClusterProblem): number => causes.findIndex(({ id }) => id === cause.id);
  const namesOf = ({ signs: { values } }: ClusterProblem): string => `${values['pod']} ${values['node']}`;
  return all
    .filter((problem) => !isVague(problem))
    .sort((a, b) => rootAt(a) - rootAt(b) || rowAt(a) - rowAt(b) || namesOf(a).localeCompare(namesOf(b)));
}

/** Failing users come first, then the control plane, and then causes before their effects. */
function rankOf({ requests, cause, isQuiet, signs }: ClusterProblem): number {
  if (requests && 'share' in requests) return 0;
  if (certificateCauses.includes(cause as CauseRule<Signs>)) return 0.5;
  if (outageCauses.includes(cause as CauseRule<Signs>) && !/^cl/.test(cause.id)) return 1;
  // A call's explanation includes that of the problem that makes it fail.
  if (requests && (signs as RequestSigns).stop.callers) return 1.5;
  return isQuiet ? 4 : requests || cause.id === 'unhealthyNodes' ? 3 : 2;
}

/** The keys of the nodes whose failure or return is one of the actions, the latest last. */
const failedNodesOf = ({ actions }: StatusFacts): string[] =>
  actions.flatMap(({ kind, subjects }) => (kind === 'node-failure' || kind === 'node-repair' ? subjects : []));

/** Orders problems by rank, and then whatever started last. Of several failed nodes, that is the last action's. */
function ranked(problems: readonly ClusterProblem[], facts: StatusFacts): ClusterProblem[] {
  const latest = failedNodesOf(facts).at(-1) ?? '';
  const failed = problems.filter(({ signs }) => signs.values['phase'] !== undefined);
  const sinceUs = ({ keys, signs }: ClusterProblem): number =>
    keys.includes(latest) ? Math.max(...failed.map((one) => one.signs.sinceUs)) + 1 : signs.sinceUs;
  // A failed node still matters after its pods were evicted, if their replacements have nowhere to go.
  const isBlocking = problems.some(({ cause }) => cause.id === 'unhealthyNodes');
  return problems
    .map((one) =>
      isBlocking && one.isQuiet && one.signs.values['phase'] === 'over' ? { ...one, isQuiet: false } : one,
    )
    .sort((a, b) => rankOf(a) - rankOf(b) || (rankOf(a) === 0 ? 0 : sinceUs(b) - sinceUs(a)));
}

/** Whether the namespace filter shows something that the problem affects. Its cause may be anywhere. */
function isShown({ keys, requests }: ClusterProblem, { filter }: Moment['world']): boolean {
  if (!requests) return keys.some(filter.shows);
  return !('by' in requests) || filter.shows(requests.by);
}

/** Finds what is wrong at the time of the facts, the most important problem first. */
export async function diagnose(store: Store, facts: StatusFacts): Promise<ClusterProblem[]> {
  const failures = await failuresOf(store, facts);
  const { world, marks, largeCluster } = store;
  const moment = { world, marks, largeCluster, atUs: facts.nowUs };
  const outage = facts.outage && outageSigns(facts.outage);
  const others = ranked(
    [
      ...problemsOf(certificateCauses, [certificateSigns(moment)]),
      ...problemsOf(outageCauses, [outage]),
      ...clusterProblems(moment, facts),
    ],
    facts,
  );
  const requests = failures
    .flatMap((failure) => requestProblems(moment, failure, others))
    // A pod that retries until its peer has started is normal.
    .filter((problem) => !problem.isQuiet || 'share' in problem.requests!);
  return ranked([...requests, ...others].filter((one) => isShown(one, world)).filter(isFirstOfRoot), facts);
}
