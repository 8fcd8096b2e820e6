import type { FailureOutcome, Finding, PendingPods } from '../../protocol/drill.ts';
import type { LoggedCommand, SessionFile } from '../../protocol/index.ts';
import { objectKey } from '../../simulation/apimachinery/meta.ts';
import {
  isPodActive,
  podCondition,
  type PodObject,
} from '../../simulation/components/kube-controller-manager/pod-state.ts';
import { budgetsOf } from './budgets.ts';
import { lacksCapacity } from './capacity.ts';
import { EndpointCounter, type EndpointHistory } from './endpoints.ts';
import { findingsOf } from './findings.ts';
import type { Eviction } from './orders.ts';
import { Settler } from './settle.ts';
import { newlyStuck, type StuckPods, stuckPods, withoutPods } from './stuck-pods.ts';
import { Trial } from './trial.ts';
import { isNodeBound, workloadOf } from './workloads.ts';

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
  readonly services: ReadonlyMap<string, EndpointHistory>;
  readonly pending: readonly PendingPods[];
  readonly blocked: FailureOutcome['blocked'];
  readonly findings: readonly Finding[];
  /** In the order in which they happened. */
  readonly evictions: readonly Eviction[];
  /** Whether pods competed for the last free capacity, so that another order may end differently. */
  readonly isRace: boolean;
}

/** A trial that is ready for a failure. */
export interface Start {
  readonly trial: Trial;
  readonly settler: Settler;
}

export function startTrial(session: SessionFile): Start {
  const trial = new Trial(session);
  const settler = new Settler(trial);
  settler.warmUp();
  return { trial, settler };
}

/** Records the evictions from the nodes, and whether the scheduler preempts any pod. */
function followPods(trial: Trial, nodes: readonly string[], pods: readonly PodObject[]) {
  const seen = { evictions: [] as Eviction[], hasPreempted: false };
  const replaceable = pods.filter(
    (pod) => nodes.includes(pod.spec!.nodeName!) && workloadOf(trial.cluster, pod).object,
  );
  const staying = new Map(replaceable.map((pod) => [`pods/${objectKey(pod)}`, pod]));
  trial.watch<PodObject>('pods', (key, pod) => {
    if (pod && podCondition(pod, 'DisruptionTarget')?.reason === 'PreemptionByScheduler') seen.hasPreempted = true;
    if (!staying.has(key) || (pod && isPodActive(pod))) return;
    seen.evictions.push({ pod: staying.get(key)!, atUs: trial.nowUs });
    staying.delete(key);
  });
  return seen;
}

/** Whether a pod is short of resources although a new pod of another workload got a node. */
function lostCapacity(trial: Trial, stuck: readonly StuckPods[], before: readonly PodObject[]): boolean {
  const old = new Set(before.map(({ metadata }) => metadata.uid));
  const placed = trial.pods().filter((pod) => pod.spec!.nodeName && isPodActive(pod) && !old.has(pod.metadata.uid));
  const winners = [...new Set(placed.map((pod) => workloadOf(trial.cluster, pod).id))];
  return stuck.some((pods) => lacksCapacity(pods) && winners.some((id) => id !== pods.workload));
}

/** Runs a disruption until the cluster has settled. The trial can't be used afterward. */
export function attempt({ trial, settler }: Start, { kind, nodes, commands }: Disruption): Attempt {
  const { cluster, nowUs: startUs } = trial;
  const podsBefore = trial.pods().filter(isPodActive);
  const stuckBefore = stuckPods(trial);
  const budgetsBefore = cluster.objects('poddisruptionbudgets');
  const counter = new EndpointCounter(trial);
  const seen = followPods(trial, nodes, podsBefore);
  const calls = commands.map(({ atUs, command }) => {
    cluster.runUntil(atUs);
    const call = trial.execute(command);
    if (command.type === 'fault') counter.update();
    return call;
  });
  const isSettled = settler.settle();
  counter.update();

  const isBlocked = kind === 'drain' && calls.at(-1)!.result?.exitCode !== 0;
  const isLeft = (pod: PodObject): boolean => nodes.includes(pod.spec!.nodeName!) && !isNodeBound(pod);
  const kept = isBlocked ? trial.pods().filter(isLeft) : [];
  const budgets = new Set(kept.filter(isPodActive).flatMap((pod) => budgetsOf(budgetsBefore, pod).map(objectKey)));
  const stuck = newlyStuck(stuckBefore, stuckPods(trial));
  const services = new Map([...counter.services].map(([name, history]) => [name, { ...history }]));
  return {
    commands,
    startUs,
    endUs: trial.nowUs,
    isSettled,
    services,
    pending: stuck.map(withoutPods),
    blocked: isBlocked ? { pods: kept.map(objectKey), budgets: [...budgets] } : undefined,
    evictions: [...seen.evictions],
    isRace: seen.hasPreempted || lostCapacity(trial, stuck, podsBefore),
    // This comes last because it runs the trial further.
    findings: findingsOf(trial, { kind, nodes, podsBefore, budgetsBefore, services, stuck, kept }),
  };
}
