// Finds the action behind each change to a node, a process or a Lease.
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Actor, MarkSpan } from '../../../engine/index.ts';
import type { Action } from './action.ts';
import { isElected, isUp } from './components.ts';
import { endFailure } from './faults.ts';
import type { Commit, Ledger } from './ledger.ts';
import { isTrue, nameOf, taintsOf } from './objects.ts';

/** The taints that Kubernetes adds to a node that isn't Ready or isn't set up yet. */
const UNREADY = /^node\.(kubernetes\.io\/(unreachable|not-ready)|cloudprovider\.kubernetes\.io\/uninitialized)$/;

export const isTainted = (node: KubeObject | null | undefined): boolean =>
  taintsOf(node).some(({ key }) => UNREADY.test(key));

const isBreak = ({ kind }: Action): boolean => kind === 'node-failure' || kind === 'stop';
const isRepair = ({ kind }: Action): boolean => /^(node-repair|add-node|start)$/.test(kind);
const onNode = (ledger: Ledger, node: string, passes: (action: Action) => boolean): Action[] =>
  ledger.open((action) => action.nodes.has(node) && passes(action));

export function onNodeWrite(ledger: Ledger, { key, object, before, actor, span }: Commit): void {
  const [breaks, repairs] = [onNode(ledger, nameOf(key), isBreak), onNode(ledger, nameOf(key), isRepair)];
  // A kubelet reports its node's status as a heartbeat, which has no request in the trace.
  const effect = { actor: actor || `${nameOf(key)}/kubelet`, object: key, span };
  if (!object) return ledger.credit(breaks, { ...effect, kind: 'node-deleted' });
  const requesters = repairs.length > 0 ? [] : ledger.open((action) => action.step('requested'));
  if (!before) ledger.credit([...repairs, ...requesters], { ...effect, kind: 'registered' });
  const isReady = isTrue(object, 'Ready');
  if (isReady !== isTrue(before, 'Ready'))
    ledger.credit(isReady ? repairs : breaks, { ...effect, kind: isReady ? 'node-ready' : 'not-ready' });
  if (isTainted(before) && !isTainted(object)) ledger.credit(repairs, { ...effect, kind: 'untainted' });
}

export function onLease(ledger: Ledger, { key, object, span }: Commit): void {
  const name = nameOf(key);
  if (!object) return;
  if (key.startsWith('leases/kube-node-lease/')) return onHeartbeat(ledger, name, span);
  const leader = isElected(name) && key.startsWith('leases/kube-system/') && ledger.components.onLease(name, object);
  if (!leader) return;
  if (name === 'kube-controller-manager') restartTimers(ledger);
  const has = (wanted: RegExp) => (action: Action) => [...action.processes].some((one) => wanted.test(one.component));
  const involved = ledger.open(has(new RegExp(`^${name}$`)));
  // An earlier action may have stopped another instance, which wasn't the leader.
  const waiting = involved.filter(({ wait }) => wait?.kind === 'lease');
  const own = waiting.length > 0 ? waiting : involved;
  const causes = own.length > 0 ? own : ledger.open(has(/^(etcd|kube-apiserver)$/)).filter(isRepair);
  const params = { controller: name };
  ledger.credit(causes, { kind: 'leader', actor: leader.id, object: leader.id, params, span });
}

/** The taint eviction controller keeps its timers in memory, so a new leader starts them again. */
function restartTimers(ledger: Ledger): void {
  ledger.pausedZones.clear();
  for (const action of ledger.open(({ wait }) => wait?.kind === 'evict' && wait.dueUs !== undefined))
    [action.params, action.isDirty] = [{ ...action.params, isTimerRestarted: true }, true];
}

function onHeartbeat(ledger: Ledger, node: string, span: number): void {
  if (ledger.unclosed.size === 0 || ledger.components.isSilent(node)) return;
  const repairs = onNode(ledger, node, ({ kind }) => kind === 'node-repair');
  ledger.credit(repairs, { kind: 'reported', actor: `${node}/kubelet`, object: `nodes/${node}`, span });
  // A kubelet sends heartbeats while its node shuts down.
  const isOver = ({ kind, params }: Action): boolean =>
    kind === 'node-failure' && !/^(shutdown|delete-machine)$/.test(String(params['fault']));
  for (const failure of onNode(ledger, node, isOver)) endFailure(ledger, failure, [node]);
}

/** The first write after the API server or etcd has started shows that the API works again. */
export function onAnyWrite(ledger: Ledger, span: number): void {
  for (const action of ledger.unclosed) {
    if (action.kind !== 'start' || action.result || action.step('serving')) continue;
    const stores = [...action.processes].filter(({ component }) => /^(etcd|kube-apiserver)$/.test(component));
    if (stores.length > 0 && stores.every(isUp))
      ledger.credit([action], { kind: 'serving', actor: stores[0]!.id, span });
  }
}

/** A process that an action waits for has started. */
export function onProcess(ledger: Ledger, process: Actor): void {
  if (!isUp(process)) return;
  for (const action of ledger.unclosed) {
    const isAwaited = action.processes.has(process) || (process.component === 'kubelet' && action.kind === 'add-node');
    const isOwn = action.processes.has(process) || action.nodes.has(process.machine.name);
    if (isAwaited && isOwn && isRepair(action) && /^(power-on|crash|add-node)$/.test(String(action.params['fault'])))
      ledger.credit([action], { kind: 'booted', actor: process.id, object: process.id });
  }
}

/** Follows the decisions that no object stores. */
export function onNodeReason(ledger: Ledger, { method, actor, about, params, id }: MarkSpan): void {
  if (method === 'tainteviction.scheduled') {
    const node = String(params['node']);
    const causes = onNode(ledger, node, (action) => isBreak(action) || action.kind === 'change');
    const values = { seconds: Number(params['seconds']) };
    ledger.credit(causes, {
      kind: 'tainted',
      actor,
      object: about,
      related: `nodes/${node}`,
      params: values,
      span: id,
    });
  } else if (method === 'nodelifecycle.all-zones-down') ledger.pausedZones.add('*');
  else if (method === 'nodelifecycle.zone-state') {
    for (const zone of ['*', String(params['zone'])]) ledger.pausedZones.delete(zone);
    if (params['ratePer1000s'] === 0) ledger.pausedZones.add(String(params['zone']));
  } else if (method === 'attachdetach.attach') {
    const pods = ledger
      .open(({ kind }) => !/^(create|scale|roll)/.test(kind))
      .flatMap(({ newPods }) => [...newPods.keys()]);
    const pod = pods.find((key) => nameOf(key) === params['pod']) ?? '';
    const effect = { kind: 'attached', actor, object: pod, related: `nodes/${params['node']}`, span: id } as const;
    ledger.credit(
      ledger.open(({ newPods }) => newPods.has(pod)),
      effect,
    );
  } else if (method === 'cluster-autoscaler.scaled-up') {
    const causes = ledger.open(({ newPods }) => newPods.has(about));
    ledger.credit(causes, { kind: 'requested', actor, object: about, span: id });
  } else if (method === 'garbagecollector.deleted' && about.startsWith('leases/kube-node-lease/')) {
    const causes = onNode(ledger, nameOf(about), ({ kind }) => kind === 'remove-node');
    ledger.credit(causes, { kind: 'collected', actor, object: about, span: id });
  } else if (method.endsWith('.lost-lease') || method === 'etcd.elected') {
    const needed = method === 'etcd.elected' ? /^etcd$/ : /^(etcd|kube-apiserver)$/;
    const causes = ledger.open(
      ({ kind, processes }) =>
        (kind === 'stop' || kind === 'start') && [...processes].some(({ component }) => needed.test(component)),
    );
    const effect = { actor, object: actor, span: id };
    if (method === 'etcd.elected') ledger.credit(causes, { ...effect, kind: 'leader', params: { controller: 'etcd' } });
    else ledger.credit(causes, { ...effect, kind: 'lost-lease' });
  }
}
