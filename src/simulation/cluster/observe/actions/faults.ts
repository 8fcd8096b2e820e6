// Turns faults and repairs into actions.
import type { ActionKind, ActionParams } from '../../../../protocol/index.ts';
import type { Actor } from '../../../engine/index.ts';
import type { Action } from './action.ts';
import { isDraining } from './commands.ts';
import { isElected, isUp } from './components.ts';
import type { Ledger } from './ledger.ts';
import { isOutOfService, isTrue, nameOf } from './objects.ts';
import { takeOverStuck } from './recovery.ts';

/** A fault that is about to be applied. `before` is what `stateOf` returned for each target. */
export interface Fault {
  readonly type: string;
  readonly targets: readonly string[];
  readonly before: readonly string[];
  readonly params: ActionParams;
}

const BREAKS = /^(power-off|shutdown|delete-machine|stop|freeze|cut)$/;
const REPAIRS = /^(power-on|start|thaw|restart|crash|heal)$/;
/** `stateOf` shows whether these had an effect. */
const SWITCHES = /^(power-off|power-on|stop|start|freeze|thaw|restart|crash|cut|heal)$/;
const CONTROL_PLANE = /^(etcd|kube-(apiserver|scheduler|controller-manager))$/;

/** The process with this ID, or the only one of this component. */
function processOf({ cluster: { assembly } }: Ledger, name: string): Actor | undefined {
  if (assembly.actors.has(name) || assembly.hosts.has(name)) return assembly.actors.get(name);
  return [...assembly.actors.values()].find(({ component }) => component === name);
}

/** Describes a target, so that a fault that leaves it as it was can be told from one that doesn't. */
export function stateOf(ledger: Ledger, target: string, type: string): string {
  const { assembly, engine } = ledger.cluster;
  if (type === 'cut' || type === 'heal') return JSON.stringify(engine.network.linkFaults);
  const process = processOf(ledger, target);
  if (!process) return String(assembly.hosts.get(target)?.machine.powered);
  return [process.state, process.starts, ledger.cluster.supervisor.restartOf(process)?.atUs].join();
}

/** The worker node whose heartbeats the fault stops or brings back. */
function workerOf(ledger: Ledger, type: string, target: string): string | undefined {
  const process = processOf(ledger, target);
  const node = process?.machine.name ?? target;
  const isWorker = ledger.cluster.assembly.hosts.get(node)?.role === 'worker' && ledger.objects.get(`nodes/${node}`);
  if (!isWorker || (process && process.component !== 'kubelet')) return undefined;
  if (type === 'cut') return ledger.components.isCutOff(node) ? node : undefined;
  if (type !== 'heal') return node;
  // A link that was only slow has stopped no heartbeat.
  const isFailed = ({ kind, nodes }: Action): boolean => kind === 'node-failure' && nodes.has(node);
  const wasLost = !isTrue(ledger.objects.get(`nodes/${node}`), 'Ready') || ledger.open(isFailed).length > 0;
  return wasLost && !ledger.components.isSilent(node) ? node : undefined;
}

/** The processes that the fault stops or starts, other than a worker's kubelet. */
function processesOf(ledger: Ledger, type: string, target: string): Actor[] {
  if (type === 'cut' || type === 'heal') return [];
  const process = processOf(ledger, target);
  const onMachine = ledger.cluster.assembly.hosts.get(target)?.actors ?? [];
  return process ? [process] : onMachine.filter(({ component, starts }) => starts > 0 && CONTROL_PLANE.test(component));
}

function kindOf(type: string, nodes: readonly string[], processes: readonly Actor[]): ActionKind {
  if (type === 'add-node') return type;
  if (BREAKS.test(type)) return nodes.length > 0 ? 'node-failure' : processes.length > 0 ? 'stop' : 'fault';
  if (REPAIRS.test(type)) return nodes.length > 0 ? 'node-repair' : processes.length > 0 ? 'start' : 'fault';
  return 'fault';
}

/** The zone whose workers are exactly these, if they are several and the cluster has others. */
function wholeZoneOf({ cluster: { assembly } }: Ledger, nodes: readonly string[]): string | undefined {
  const workers = nodes.length > 1 ? [...assembly.hosts.values()].filter(({ role }) => role === 'worker') : [];
  const zone = assembly.hosts.get(nodes[0] ?? '')?.machine.zone;
  const isWhole = workers.every(({ machine }) => (machine.zone === zone) === nodes.includes(machine.name));
  return isWhole && workers.length > nodes.length ? zone : undefined;
}

/** Nodes that lose power in turn, before any eviction, are one action. */
function failureOf(ledger: Ledger, type: string, nodes: readonly string[], params: ActionParams): Action {
  const last = ledger.open(({ id, kind }) => id === ledger.lastId && kind === 'node-failure')[0];
  const isEarly = last?.params['fault'] === type && type === 'power-off' && !last.step('evicted');
  if (isEarly && !params['isStorm'] && !last.params['isStorm']) return last;
  const isDown = (node: string): boolean =>
    !nodes.includes(node) && workerOf(ledger, 'stop', node) !== undefined && ledger.components.isSilent(node);
  const down = ledger.isLarge ? [] : [...ledger.objects.byResource.get('nodes')].filter((key) => isDown(nameOf(key)));
  return ledger.begin('node-failure', { ...params, ...(down.length > 0 && { after: down.join() }) });
}

/** Records a fault that has just been applied, unless it changed nothing. */
export function onFault(ledger: Ledger, { type, before, params, ...fault }: Fault): void {
  const { assembly, topology } = ledger.cluster;
  const targets = fault.targets.filter(
    (target, index) =>
      (!SWITCHES.test(type) && (type !== 'shutdown' || before[index] === 'true')) ||
      stateOf(ledger, target, type) !== before[index],
  );
  if (targets.length === 0) return;
  if (type === 'delete-machine' && endsRemoval(ledger, targets[0]!)) return;
  const nodes = type === 'add-node' ? targets : targets.flatMap((target) => workerOf(ledger, type, target) ?? []);
  const processes = targets.flatMap((target) =>
    workerOf(ledger, type, target) ? [] : processesOf(ledger, type, target),
  );
  const kind = type === 'add-node' && (ledger.isLarge || topology.bare) ? 'fault' : kindOf(type, nodes, processes);
  const action = kind === 'node-failure' ? failureOf(ledger, type, nodes, params) : ledger.begin(kind, params);
  const zone = type === 'add-node' && assembly.hosts.get(targets[0]!)?.machine.zone;
  const wholeZone = wholeZoneOf(ledger, [...action.nodes, ...nodes]);
  const where = { ...(zone && { zone }), ...(wholeZone && type.startsWith('power-') && { wholeZone }) };
  const all = [action.params['targets'] ?? [], targets].flat();
  action.params = { ...action.params, fault: type, targets: all.join(), ...where };
  for (const target of targets) {
    const process = processOf(ledger, target);
    const node = process?.machine.name ?? target;
    const isNode = nodes.includes(node) || (!process && assembly.hosts.has(target));
    const subject = isNode ? `nodes/${node}` : (process?.id ?? `${type.endsWith('container') ? 'pods/' : ''}${target}`);
    action.addSubject(subject.split('/').slice(0, 3).join('/'));
    ledger.credit([action], { kind: 'fault', actor: process?.id ?? subject, object: subject });
  }
  if (kind !== 'fault') follow(ledger, action, nodes, processes);
  else if (/^(crash|hang)-container$/.test(type)) action.riskUs = ledger.nowUs;
  if (kind === 'stop' && type === 'power-off') onPowerLoss(ledger, action);
  if (kind === 'start' && type === 'power-on')
    for (const pod of targets.flatMap((node) => dnsPodsOn(ledger, node))) action.newPods.set(pod, ledger.nowUs);
}

/** Adds the deletion of a machine to the open action that removed its Node. */
function endsRemoval(ledger: Ledger, node: string): boolean {
  const removal = ledger.open((action) => action.kind === 'remove-node' && isDraining(action, node)).slice(-1);
  ledger.credit(removal, { kind: 'machine-deleted', actor: `nodes/${node}`, object: `nodes/${node}` });
  for (const action of removal) action.holdUntilUs = 0;
  return removal.length > 0;
}

function follow(ledger: Ledger, action: Action, nodes: readonly string[], processes: readonly Actor[]): void {
  const isBreak = action.kind === 'stop' || action.kind === 'node-failure';
  // A node without its container runtime is NotReady too.
  const runtimes = processes.filter(({ component }) => /^(containerd|crio|dockerd)$/.test(component));
  const all = [...nodes, ...runtimes.map(({ machine }) => machine.name)];
  if (action.kind === 'node-repair') takeOverStuck(ledger, action, nodes);
  for (const other of ledger.open((one) => one !== action)) {
    // A Job runs for as long as it likes, so the failure tells the rest of its pod's story.
    const isHit = (pod: string): boolean => nodes.includes(ledger.objects.get(pod)!.spec.nodeName);
    if (isBreak && other.wait?.kind === 'finish' && [...other.newPods.keys()].some(isHit))
      ledger.finish(other, 'superseded');
    const isShared = nodes.some((node) => other.nodes.has(node)) || processes.some((one) => other.processes.has(one));
    if (!isShared) continue;
    const isReplaced = isBreak ? /^(node-|add-node|start$)/ : /^(node-repair|start)$/;
    if (isReplaced.test(other.kind)) ledger.finish(other, 'superseded');
    else if (!isBreak && other.kind === 'node-failure') endFailure(ledger, other, nodes);
  }
  for (const node of all) action.nodes.add(node);
  for (const process of processes) action.processes.add(process);
  if (isBreak) return;
  for (const stop of ledger.open((one) => one.kind === 'stop' && processes.some((own) => one.processes.has(own))))
    endOutage(ledger, stop, processes);
  const pods = all.flatMap((node) => ledger.objects.movableOn(node)).length;
  const isCordoned = all.length > 0 && all.every((node) => ledger.objects.get(`nodes/${node}`)?.spec?.unschedulable);
  const isTainted = all.some((node) => isOutOfService(ledger.objects.get(`nodes/${node}`)));
  action.params = { ...action.params, pods, ...(isCordoned && { isCordoned }), ...(isTainted && { isTainted }) };
  for (const node of all) {
    const kubelet = ledger.cluster.assembly.actors.get(`${node}/kubelet`);
    if (kubelet && !isUp(kubelet)) action.processes.add(kubelet);
    // After a loss of power, the kubelet starts every container again.
    const restartedUs = action.params['fault'] === 'power-on' ? ledger.nowUs : 1;
    for (const pod of ledger.objects.movableOn(node)) action.newPods.set(pod, restartedUs);
  }
}

/** Stops following the nodes that work again. The action goes on if their pods' replacements aren't Ready yet. */
export function endFailure(ledger: Ledger, action: Action, nodes: readonly string[]): void {
  for (const node of nodes) action.nodes.delete(node);
  action.lastUs = action.riskUs = ledger.nowUs;
  if (action.nodes.size === 0) action.params = { ...action.params, repairedUs: ledger.nowUs };
  action.isDirty = true;
}

function endOutage(ledger: Ledger, action: Action, processes: readonly Actor[]): void {
  for (const process of processes) action.processes.delete(process);
  if (action.processes.size > 0) return;
  action.lastUs = ledger.nowUs;
  ledger.finish(action, 'repaired');
}

const dnsPodsOn = ({ objects }: Ledger, node: string): string[] =>
  objects.movableOn(node).filter((key) => key.startsWith('pods/kube-system/coredns-'));

/** Adds what stops and what goes on, if the action has just powered off a machine with an API server. */
function onPowerLoss(ledger: Ledger, action: Action): void {
  const { components, cluster } = ledger;
  const lost = [...action.processes];
  if (!lost.some(({ component }) => component === 'kube-apiserver')) return;
  const add = (kind: 'halted' | 'unaffected', verb: string, actor: string, object?: string): void =>
    ledger.credit([action], { kind, actor, params: { verb }, ...(object && { object }) });
  const obstacle = components.apiObstacle;
  if (!obstacle) for (const { id } of cluster.assembly.apiservers.filter(isUp)) add('unaffected', 'standby', id);
  for (const { id, component } of lost) if (component === obstacle) add('halted', obstacle, id);
  for (const { id, component } of lost) if (obstacle && isElected(component)) add('halted', 'controllers', id);
  const hosts = [...cluster.assembly.hosts.values()];
  for (const { role, machine } of hosts)
    if (obstacle && role === 'worker' && isUp(cluster.assembly.actors.get(`${machine.name}/kubelet`)))
      add('unaffected', 'workers', `${machine.name}/kubelet`);
  const servers = hosts.map(({ machine }) => machine).filter(({ name }) => dnsPodsOn(ledger, name).length > 0);
  const dead = servers.filter(({ powered }) => !powered);
  const verb = dead.length > 0 && dead.length < servers.length ? 'someDns' : 'dns';
  for (const { name } of dead.length > 0 ? dead : servers)
    add(dead.length > 0 ? 'halted' : 'unaffected', verb, `nodes/${name}`, `nodes/${name}`);
}
