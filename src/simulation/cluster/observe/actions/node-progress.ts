// What an action's nodes and processes wait for.
import type { ActionObstacle, ActionWait } from '../../../../protocol/index.ts';
import { timeToUs } from '../../../apimachinery/time.ts';
import type { Action } from './action.ts';
import { isElected, isUp, type Elected } from './components.ts';
import type { Ledger } from './ledger.ts';
import { isTainted } from './node-effects.ts';
import { isActive, isOutOfService, isTrue, taintsOf } from './objects.ts';
import { confirmWait, daemonWait } from './recovery.ts';
import { waitFor } from './waiting.ts';

const ELECTED: readonly Elected[] = ['kube-controller-manager', 'kube-scheduler'];
/** A process that has started has done its first work after this time, if it has any. */
const FIRST_WORK_US = 2_000_000;

/** A process has read its Lease this long after it started. */
const FIRST_READ_US = 100_000;

const keysOf = (nodes: readonly string[]): string[] => nodes.map((node) => `nodes/${node}`);

/** Why a pod on a failed node has no eviction timer, if it isn't about to get one. */
function sparedBy({ objects, pausedZones, nowUs }: Ledger, pod: string): ActionObstacle | undefined {
  const node = objects.get(`nodes/${objects.get(pod)!.spec.nodeName}`);
  const taint = taintsOf(node).find(({ effect }) => effect === 'NoExecute');
  if (taint) return nowUs > (timeToUs(taint.timeAdded) ?? 0) + FIRST_WORK_US ? 'tolerated' : undefined;
  const zone = node?.metadata.labels?.['topology.kubernetes.io/zone'] ?? '';
  return pausedZones.has('*') || pausedZones.has(zone) ? 'paused' : undefined;
}

/** The pods that are going to be evicted from the action's nodes. With `isCertain`, only those with a timer. */
function evictionWait(ledger: Ledger, { nodes, wait }: Action, isCertain: boolean): ActionWait | undefined {
  // A timer ends a few requests before its pod is deleted.
  const endedUs =
    wait?.kind === 'evict' && ledger.nowUs - (wait.dueUs ?? -Infinity) < 1_000_000 ? wait.dueUs : undefined;
  const dueOf = (pod: string): number =>
    ledger.waits.evictionOf(pod) ?? (endedUs !== undefined && endedUs <= ledger.nowUs ? endedUs : Infinity);
  const all = [...nodes].flatMap((node) => ledger.objects.movableOn(node));
  const coming = all.filter((pod) => dueOf(pod) < Infinity || (!isCertain && !sparedBy(ledger, pod)));
  const pods = isCertain || coming.length > 0 ? coming : all;
  if (pods.length === 0) return undefined;
  const dueUs = Math.min(...pods.map(dueOf));
  const spared = coming.length > 0 ? undefined : sparedBy(ledger, pods[0]!);
  const obstacle = ledger.components.obstacleOf('kube-controller-manager') ?? spared;
  return waitFor('evict', pods, obstacle, dueUs < Infinity ? dueUs : undefined);
}

/** The pods that the pod garbage collector is going to delete, because their node is gone or out of service. */
function collectionWait({ objects, components }: Ledger, { nodes }: Action): ActionWait | undefined {
  const pods = [...nodes].flatMap((name) => {
    const node = objects.get(`nodes/${name}`);
    const isOut = !isTrue(node, 'Ready') && isOutOfService(node);
    return [...objects.byNode.get(name)].filter(
      (pod) => !node || (isOut && objects.get(pod)!.metadata.deletionTimestamp !== undefined),
    );
  });
  const isShown = (pod: string): boolean => !pod.startsWith('pods/kube-system/') || !isActive(objects.get(pod));
  const shown = pods.filter(isShown);
  return shown.length > 0 ? waitFor('collect', shown, components.obstacleOf('kube-controller-manager')) : undefined;
}

function failureWait(ledger: Ledger, action: Action): ActionWait | undefined {
  const { objects, components, cluster } = ledger;
  const nodes = [...action.nodes];
  const isGraceful = /^(shutdown|delete-machine)$/.test(String(action.params['fault']));
  const running = isGraceful ? nodes.filter((node) => cluster.assembly.hosts.get(node)?.machine.powered) : [];
  if (running.length > 0) return waitFor('shutdown', keysOf(running));
  const unnoticed = keysOf(nodes).filter((key) => isTrue(objects.get(key), 'Ready'));
  if (unnoticed.length > 0) return waitFor('notice', unnoticed, components.obstacleOf('kube-controller-manager'));
  return undefined;
}

function repairWait(ledger: Ledger, action: Action): ActionWait | undefined {
  const { objects, components, cluster } = ledger;
  const nodes = [...action.nodes].filter((node) => cluster.assembly.hosts.has(node));
  const booting = nodes.filter((node) => !isUp(cluster.assembly.actors.get(`${node}/kubelet`)));
  const kubelet = cluster.assembly.actors.get(`${booting[0]}/kubelet`);
  if (booting.length > 0)
    return waitFor('boot', keysOf(booting), undefined, kubelet && cluster.supervisor.restartOf(kubelet)?.atUs);
  const hasReported = action.kind !== 'node-repair' || (action.step('reported')?.count ?? 0) >= nodes.length;
  const silent = keysOf(nodes).filter((key) => !hasReported || !isTrue(objects.get(key), 'Ready'));
  const isCut = nodes.some((node) => components.isCutOff(node));
  if (silent.length > 0) return waitFor('report', silent, isCut ? 'node' : components.apiObstacle);
  const tainted = keysOf(nodes).filter((key) => isTainted(objects.get(key)));
  return tainted.length > 0 ? waitFor('untaint', tainted, components.obstacleOf('kube-controller-manager')) : undefined;
}

/** The wait for a leader of these components, if one can come. */
function leaderWait({ components }: Ledger, wanted: readonly Elected[]): ActionWait | undefined {
  const missing = wanted.filter((component) => !components.hasLeader(component) && components.canReturn(component));
  if (missing.length === 0) return undefined;
  const ids = missing.flatMap((component) => components.leaderOf(component)?.id ?? []);
  return waitFor('lease', ids, components.apiObstacle);
}

/** A stopped process waits for its repair, unless another instance does its work. */
function outageWait(ledger: Ledger, action: Action): ActionWait | undefined {
  const { components, nowUs } = ledger;
  const down = [...action.processes].filter((process) => !isUp(process) || action.params['fault'] === 'shutdown');
  // A frozen static pod is restarted when its liveness probe fails.
  if (down.length === 0) {
    [action.lastUs, action.params] = [nowUs, { ...action.params, repairedUs: nowUs }];
    return undefined;
  }
  const missed = down.filter(({ component }) => !components.hasStandby(component, action.processes));
  for (const { id, component } of down)
    if (
      nowUs >= (components.leaseEndsUs(component) ?? Infinity) &&
      components.leaderOf(component as Elected)?.id === id
    )
      if (!components.apiObstacle) ledger.credit([action], { kind: 'lease-expired', actor: id, object: id });
  if (missed.length > 0)
    return waitFor(
      'repair',
      missed.map(({ id }) => id),
    );
  // The other members of etcd may have to elect a leader.
  action.holdUntilUs = Math.max(action.holdUntilUs, action.atUs + FIRST_WORK_US);
  return leaderWait(ledger, down.map(({ component }) => component).filter(isElected));
}

function startWait(ledger: Ledger, action: Action): ActionWait | undefined {
  const { components } = ledger;
  const processes = [...action.processes];
  const down = processes.filter((process) => !isUp(process));
  const dueUs = down[0] && ledger.cluster.supervisor.restartOf(down[0])?.atUs;
  if (down.length > 0)
    return waitFor(
      'boot',
      down.map(({ id }) => id),
      undefined,
      dueUs,
    );
  const stores = processes.filter(({ component }) => /^(etcd|kube-apiserver)$/.test(component));
  if (stores.length > 0 && !action.step('serving'))
    return waitFor(
      'serving',
      stores.map(({ id }) => id),
      components.apiObstacle,
    );
  if (processes.some(({ component }) => component === 'kube-proxy') && !action.step('rules'))
    action.holdUntilUs = action.lastUs + FIRST_WORK_US;
  for (const { id, component } of processes) {
    const isLocked = isElected(component) && !components.hasLeader(component) && components.leaseEndsUs(component);
    if (isLocked && !components.apiObstacle && ledger.nowUs > action.lastUs + FIRST_READ_US)
      ledger.credit([action], { kind: 'candidate', actor: id, object: id });
  }
  return leaderWait(
    ledger,
    stores.length > 0 ? ELECTED : processes.map(({ component }) => component).filter(isElected),
  );
}

/** What has to happen before the action's pods can change. */
export function nodeWaitBeforePods(ledger: Ledger, action: Action): ActionWait | undefined {
  if (action.kind === 'node-failure') return failureWait(ledger, action);
  if (action.kind === 'start') return startWait(ledger, action) ?? repairWait(ledger, action);
  return action.kind === 'node-repair' || action.kind === 'add-node' ? repairWait(ledger, action) : undefined;
}

/** What the action still waits for when none of its pods is starting or stopping. */
export function nodeWaitAfterPods(ledger: Ledger, action: Action): ActionWait | undefined {
  const { kind } = action;
  if (kind === 'stop') return outageWait(ledger, action);
  const stuck = confirmWait(ledger, action.awaited) ?? daemonWait(ledger, action);
  if (kind !== 'node-failure' && kind !== 'change' && kind !== 'remove-node') return stuck;
  return collectionWait(ledger, action) ?? evictionWait(ledger, action, kind !== 'node-failure') ?? stuck;
}
