// Adds failed requests and outages to the cluster's diagnosis, and orders its problems for the guide.
import { type ClusterDiagnosis, diagnose } from '../../../../diagnosis/index.ts';
import { findMistakes } from '../../../../diagnosis/mistakes.ts';
import type { CauseId } from '../../../../diagnosis/model.ts';
import { nodeProblemOf, type Problem, problemBehind, problemsOf, rootOf } from '../../../../diagnosis/problems.ts';
import { present } from '../../../../diagnosis/sides.ts';
import { groupBy, isOneOf } from '../../../../protocol/collections.ts';
import { nodeNameOf } from '../../../../read-cluster/pods.ts';
import type { Store } from '../../../state/index.ts';
import type { StatusFacts } from '../facts.ts';
import { certificateSigns } from '../../../../diagnosis/signs/control-plane.ts';
import { certificateCauses, outageCauses, type CauseRule } from '../../../../diagnosis/causes.ts';
import { failuresOf, type Failure } from './failures.ts';
import { clusterAt } from './page-cluster.ts';
import { requestCauses, unknownCause } from './request-causes.ts';
import { requestSigns, type RequestSigns } from './request-signs.ts';
import type { Moment, Signs } from '../../../../diagnosis/signs/signs.ts';

export interface ClusterProblem extends Problem {
  readonly requests?: Failure['requests'];
  /** The other problems with the same root cause. They aren't listed by themselves. */
  readonly effects?: readonly Problem[];
}

/** The components without which a missing pod isn't replaced. */
const CONTROL_LOOP: readonly CauseId[] = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

const isApiOutage = ({ cause }: ClusterProblem): boolean => cause.id === 'kube-apiserver' || cause.id === 'etcd';

/** The problem of the pod that a request was sent to, or else of the pods that it could have been sent to. */
function reasonFor(signs: RequestSigns, problems: readonly ClusterProblem[]): ClusterProblem | undefined {
  const { target, selected, workloads, deadEntries, isTargetOff, isTargetRebooted } = signs;
  // A kubelet that has restarted learns its pods from the API server.
  const outage = isTargetRebooted && !isTargetOff ? problems.find(isApiOutage) : undefined;
  if (outage) return outage;
  const own =
    deadEntries.length > 0
      ? nodeProblemOf(problems, deadEntries)
      : problemBehind(problems, target ? [target] : [...selected, ...workloads]);
  if (own?.cause.id !== 'unhealthyNodes')
    return own ?? problems.find(({ cause }) => !target && isOneOf(cause.id, ...CONTROL_LOOP));
  const failed = problems.find(({ symptom, cause }) => symptom === 'node' && cause.id !== 'proxyDown');
  return nodeProblemOf(problems, selected.map(nodeNameOf)) ?? failed ?? own;
}

/** Whether a problem names nothing that could be fixed. */
const isVague = ({ because, isQuiet, cause }: ClusterProblem): boolean =>
  !because && (isQuiet || cause === unknownCause);

/**
 * The causes of a sender's failed requests. Those of a whole Service come first, and then those of pods and nodes in the
 * order of `others`. Requests go to random endpoints, so an order by their number or age would keep changing.
 */
function requestProblems(
  moment: Moment,
  { stops, requests }: Failure,
  { problems: others, mistakes }: Pick<ClusterDiagnosis, 'problems' | 'mistakes'>,
  causes: typeof requestCauses,
): ClusterProblem[] {
  const all = stops.flatMap((stop, index): ClusterProblem[] => {
    const signs = requestSigns(moment, stop, others.some(isApiOutage));
    const problem = problemsOf(causes, [signs], mistakes)[0]!;
    if (index > 0 && signs.isOutdated && problem.cause.isUnconfirmed) return [];
    const because = problem.cause.isEffect && reasonFor(signs, others);
    return [{ ...problem, requests, because, isQuiet: rootOf(because ?? problem).isQuiet }];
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
function rankOf({ requests, cause, isQuiet, signs, because }: ClusterProblem): number {
  if (requests && 'share' in requests) return 0;
  if (certificateCauses.includes(cause as CauseRule<Signs>)) return 0.5;
  if (isOneOf(cause.id, 'etcd', ...CONTROL_LOOP)) return 1;
  // A call's explanation includes that of the problem that makes it fail.
  if (requests && (signs as RequestSigns).stop.callers) return 1.5;
  if (because && !requests) return 5;
  return isQuiet ? 4 : requests || cause.id === 'unhealthyNodes' ? 3 : 2;
}

/** Orders problems by rank, and then whatever started last. Of several failed nodes, that is the last action's. */
function ranked(problems: readonly ClusterProblem[], facts: StatusFacts): ClusterProblem[] {
  const latest = facts.actions.findLast(({ kind }) => isOneOf(kind, 'node-failure', 'node-repair'))?.subjects.at(-1);
  const failed = problems.filter(({ signs }) => signs.values['phase'] !== undefined);
  const sinceUs = ({ keys, signs }: ClusterProblem): number =>
    keys.includes(latest ?? '') ? Math.max(...failed.map((one) => one.signs.sinceUs)) + 1 : signs.sinceUs;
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

/** What is wrong at the time of the facts: one problem for each root cause, the most important first. */
export async function diagnoseWithRequests(store: Store, facts: StatusFacts) {
  const failures = await failuresOf(store, facts);
  const [{ world, marks, largeCluster }, { nowUs, outage, setup, imageProblems }] = [store, facts];
  const unknownImages = imageProblems?.flatMap(({ cause, image }) => (cause === 'unknown' ? image : []));
  const moment = { world, marks, atUs: nowUs, ignoresNodes: !!setup, unknownImages };
  const cluster = largeCluster.exists ? undefined : clusterAt(store, nowUs);
  const { problems = [], mistakes = [] } = cluster ? diagnose(cluster, moment) : {};
  const stopped = outage && { key: outage.actor, group: outage.component, sinceUs: outage.startUs ?? 0, values: {} };
  const ofControlPlane = [
    ...problemsOf(certificateCauses, present(certificateSigns(moment))),
    ...problemsOf(outageCauses, stopped ? [{ symptom: 'controlPlane', ...stopped }] : []),
  ];
  const others = ranked([...ofControlPlane, ...problems], facts);
  const requests = failures
    .flatMap((one) =>
      requestProblems(moment, one, { problems: others, mistakes }, cluster ? requestCauses : [unknownCause]),
    )
    // A pod that retries until its peer has started is normal.
    .filter((problem) => !problem.isQuiet || 'share' in problem.requests!);
  const isTraced = (one: Problem): boolean =>
    one.cause.id === 'dependency' && requests.some(({ mistakes: told }) => told.includes(one.mistakes[0]!));
  const shown = [...requests, ...others].filter((one) => isShown(one, world) && !isTraced(one));
  const roots = [...groupBy(shown, (one) => rootOf(one).id).values()].map(([first, ...rest]) => ({
    ...first!,
    effects: rest.filter(({ signs, because }) => signs.awaited && because),
  }));
  return { problems: ranked(roots, facts), mistakes, ofObjects: cluster ? findMistakes(cluster) : [] };
}
