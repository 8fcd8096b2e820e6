import { isNodeBound } from '../../../read-cluster/pods.ts';
import type { DataLoss, FailureOutcome, Finding, PendingPods } from './types.ts';
import type { LoggedCommand, SessionFile } from '../../../protocol/index.ts';
import { controllerOf, HeadlessCluster, isPodActive, objectKey, type PodObject } from '../../../session/index.ts';
import { budgetsOf } from './budgets.ts';
import { dataLossIn } from './data-loss.ts';
import { EndpointCounter, type EndpointHistory } from './endpoints.ts';
import { findingsOf } from './findings.ts';
import type { Eviction } from './orders.ts';
import { Settler } from './settle.ts';
import { newlyStuck, stuckPods, withoutPods } from './stuck-pods.ts';
import { WorkloadCounter, type WorkloadHistory } from './working-pods.ts';
import { workloadOf } from './workloads.ts';

/** What is done to which nodes. For a drain, the last command is the one that has to finish. */
export interface Disruption {
  readonly kind: FailureOutcome['kind'];
  readonly nodes: readonly string[];
  readonly commands: readonly LoggedCommand[];
}

/** The result of one failure in one order. */
export interface Attempt {
  readonly commands: readonly LoggedCommand[];
  readonly startUs: number;
  readonly endUs: number;
  readonly isSettled: boolean;
  readonly workloads: ReadonlyMap<string, WorkloadHistory>;
  readonly services: ReadonlyMap<string, EndpointHistory>;
  readonly pending: readonly PendingPods[];
  readonly dataLoss: readonly DataLoss[];
  readonly blocked: FailureOutcome['blocked'];
  readonly findings: readonly Finding[];
  /** In the order in which they happened. */
  readonly evictions: readonly Eviction[];
  readonly podsBefore: readonly PodObject[];
}

/** A copy of a session's cluster that is ready for a failure. */
export interface Start {
  readonly cluster: HeadlessCluster;
  readonly settler: Settler;
}

export function startTrial(session: SessionFile): Start {
  const cluster = new HeadlessCluster(session);
  const settler = new Settler(cluster);
  settler.warmUp();
  return { cluster, settler };
}

/** Records the evictions from the nodes. A StatefulSet replaces its pod only once that is gone. */
function followEvictions(cluster: HeadlessCluster, nodes: readonly string[], pods: readonly PodObject[]): Eviction[] {
  const evictions: Eviction[] = [];
  const onNodes = pods.filter((pod) => nodes.includes(pod.spec!.nodeName!) && workloadOf(cluster, pod).object);
  const staying = new Map(onNodes.map((pod) => [`pods/${objectKey(pod)}`, pod]));
  cluster.watch<PodObject>('pods', (key, pod) => {
    if (!staying.has(key) || (pod && (isPodActive(pod) || controllerOf(pod)?.kind === 'StatefulSet'))) return;
    evictions.push({ pod: staying.get(key)!, atUs: cluster.nowUs });
    staying.delete(key);
  });
  return evictions;
}

/** Runs a disruption until the cluster has settled. */
export function attempt({ cluster, settler }: Start, { kind, nodes, commands }: Disruption): Attempt {
  const startUs = cluster.nowUs;
  const podsBefore = cluster.pods().filter(isPodActive);
  const stuckBefore = stuckPods(cluster);
  const budgetsBefore = cluster.objects('poddisruptionbudgets');
  const counters = [new EndpointCounter(cluster), new WorkloadCounter(cluster)] as const;
  const recount = (): void => counters.forEach((counter) => counter.update());
  const evictions = followEvictions(cluster, nodes, podsBefore);
  const calls = commands.map(({ atUs, command }) => {
    cluster.advanceTo(atUs);
    const call = cluster.execute(command);
    if (command.type === 'fault') recount();
    return call;
  });
  const isSettled = settler.settle();
  recount();

  const { result } = calls.at(-1)!;
  const isBlocked = kind === 'drain' && result?.exitCode !== 0;
  const error = result?.stderr.trim().split('\n').at(-1);
  const isLeft = (pod: PodObject): boolean => nodes.includes(pod.spec!.nodeName!) && !isNodeBound(pod);
  const kept = isBlocked ? cluster.pods().filter(isLeft) : [];
  const budgets = new Set(kept.filter(isPodActive).flatMap((pod) => budgetsOf(budgetsBefore, pod).map(objectKey)));
  const stuck = newlyStuck(stuckBefore, stuckPods(cluster, stuckBefore));
  const [{ services }, { workloads }] = counters;
  return {
    commands,
    startUs,
    endUs: cluster.nowUs,
    isSettled,
    workloads,
    services,
    pending: stuck.map(withoutPods),
    dataLoss: dataLossIn(cluster, workloads, podsBefore),
    blocked: isBlocked ? { pods: kept.map(objectKey), budgets: [...budgets], ...(error && { error }) } : undefined,
    evictions,
    podsBefore,
    findings: findingsOf(cluster, { kind, nodes, podsBefore, budgetsBefore, workloads, services, stuck, kept }),
  };
}
