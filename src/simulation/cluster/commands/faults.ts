import type { FaultCommand } from '../../../protocol/commands/commands.ts';
import { MAX_DETAILED_NODES } from '../../../protocol/records/fleet.ts';
import { isDNS1123Subdomain } from '../../apimachinery/validation.ts';
import { storeOf } from '../../components/containerd/store.ts';
import { unknownController, writeControllersFlag } from '../../components/kube-controller-manager/controllers-flag.ts';
import { decodeManifest } from '../../components/kubectl/manifest/decode.ts';
import { mirrored } from '../../components/kubelet/config/static-pod.ts';
import { cloudQuotas } from '../../contracts/cloud.ts';
import { type Actor, isMessage } from '../../engine/index.ts';
import { diskOf, kernelOf, machineFiles, MANIFEST_DIRECTORY } from '../../linux/index.ts';
import { addWorker } from '../assembly/add-worker.ts';
import type { Host } from '../assembly/assembly.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';
import { runtimeOf } from '../assembly/node-programs.ts';
import { removeWorker } from '../assembly/remove-worker.ts';

/** Thrown before anything has changed, if a fault can't be applied. The message says why. */
export class FaultRefused extends Error {
  override name = 'FaultRefused';
}

/** Validates a fault for all of its targets, and returns a function that applies it. Throws `FaultRefused`. */
export function planFault(cluster: ClusterControl, command: FaultCommand): () => void {
  const targets = typeof command.target === 'string' ? [command.target] : command.target;
  const actions = targets.map((target) => plan(cluster, command, target));
  return () => actions.forEach((action) => action());
}

function plan(cluster: ClusterControl, command: FaultCommand, target: string): () => void {
  const { supervisor } = cluster;
  switch (command.fault) {
    case 'power-off':
      return onHost(cluster, target, (host) => supervisor.powerOff(host));
    case 'shutdown':
      return onHost(cluster, target, (host) => supervisor.shutdown(host, () => cluster.onFault?.()));
    case 'power-on':
      return onHost(cluster, target, (host) => supervisor.powerOn(host));
    case 'add-node':
      return addNode(cluster, command);
    case 'delete-machine':
      return deleteMachine(cluster, target);
    case 'freeze':
      return onActor(cluster, target, (actor) => actor.freeze());
    case 'thaw':
      return onActor(cluster, target, (actor) => actor.thaw());
    case 'crash':
      return onActor(cluster, target, (actor) => supervisor.crash(actor));
    case 'restart':
      return onActor(cluster, target, (actor) => supervisor.restart(actor));
    case 'stop':
      return onActor(cluster, target, (actor) => supervisor.stop(actor));
    case 'start':
      return onActor(cluster, target, (actor) => supervisor.start(actor));
    case 'hang-container':
      return breakContainer(cluster, target, 'hang');
    case 'resume-container':
      return breakContainer(cluster, target, 'resume');
    case 'crash-container':
      return breakContainer(cluster, target, command.exitCode ?? 137);
    case 'set-quota':
      return setQuota(cluster, target, command.limit);
    case 'drop':
      return dropMessage(cluster, target);
    case 'set-controllers':
      return onActor(cluster, target, setControllers(cluster, target, command.controllers));
    case 'fill-disk':
    case 'fill-memory':
      return fill(cluster, command, target);
    case 'write-manifest':
    case 'remove-manifest':
      return manifestFile(cluster, command, target);
    default:
      return planLink(cluster, command, target);
  }
}

function planLink(cluster: ClusterControl, command: FaultCommand, target: string): () => void {
  const { network } = cluster.engine;
  const peer = placeOf(cluster, command.peer ?? 'kube-apiserver');
  const place = placeOf(cluster, target);
  const extraUs = (command.extraMs ?? 100) * 1000;
  if (!(extraUs >= 0 && extraUs <= 3_600_000_000)) throw new FaultRefused(`extraMs: must be between 0 and 3600000`);
  if (command.fault === 'cut') return () => network.cut(place, peer);
  if (command.fault === 'heal') return () => network.heal(place, peer);
  if (command.fault === 'slow') return () => network.slow(place, peer, Math.round(extraUs));
  throw new FaultRefused(`fault: unknown fault "${String(command.fault)}"`);
}

/** The message may have arrived since the user selected it. */
function dropMessage(cluster: ClusterControl, target: string): () => void {
  const span = cluster.engine.trace.get(Number(target));
  if (!span || !isMessage(span) || (span.fate !== 'flying' && span.fate !== 'held'))
    throw new FaultRefused(`target: there is no message ${target} under way`);
  return () => {
    if (!cluster.engine.network.drop(span.id)) throw new FaultRefused(`target: message ${target} has arrived already`);
  };
}

function onHost(cluster: ClusterControl, target: string, action: (host: Host) => void): () => void {
  const host = cluster.assembly.hosts.get(target);
  if (!host || host.role === 'outside') throw new FaultRefused(`target: there is no machine named "${target}"`);
  return () => action(host);
}

function addNode(cluster: ClusterControl, { target: name, peer }: FaultCommand): () => void {
  const { hosts } = cluster.assembly;
  const workers = [...hosts.values()].filter(({ role }) => role === 'worker');
  if (typeof name !== 'string' || isDNS1123Subdomain(name).length > 0)
    throw new FaultRefused(`target: "${String(name)}" cannot be the name of a node`);
  if (hosts.has(name)) throw new FaultRefused(`target: there is a machine named "${name}" already`);
  if (cluster.topology.nodes.length === 0 || workers.length >= MAX_DETAILED_NODES)
    throw new FaultRefused(`target: a running cluster grows to at most ${MAX_DETAILED_NODES} nodes`);
  const refusal = cluster.assembly.provider?.refuseMachine();
  if (refusal) throw new FaultRefused(`target: ${refusal.error}`);
  const like = cluster.topology.nodes.find((node) => node.name === peer);
  if (peer !== undefined && !like) throw new FaultRefused(`peer: the cluster didn't start with a node named "${peer}"`);
  return () => (like ? cluster.join({ ...like, name }) : addWorker(cluster, name));
}

/** Changes one of the cloud account's quotas. */
function setQuota({ assembly: { provider } }: ClusterControl, target: string, limit?: number): () => void {
  const quota = cloudQuotas.find((name) => name === target);
  if (!provider) throw new FaultRefused('target: there is no cloud that could have a quota');
  if (!quota) throw new FaultRefused(`target: "${target}" is no quota; these are: ${cloudQuotas.join(', ')}`);
  return () => provider.setQuota(quota, limit);
}

/** Deletes a worker at the cloud provider. Without a cloud, nothing would clean up its Node, so that must go first. */
function deleteMachine(cluster: ClusterControl, target: string): () => void {
  if (!cluster.assembly.provider && cluster.object(`nodes/${target}`))
    throw new FaultRefused('target: there is no cloud to which a machine could be given back');
  if (cluster.assembly.hosts.get(target)?.role !== 'worker')
    throw new FaultRefused(`target: there is no node named "${target}" that could be given back`);
  return () => removeWorker(cluster, target);
}

/** Changes the `--controllers` flag of kube-controller-manager and restarts it, as editing its manifest would. */
function setControllers(cluster: ClusterControl, target: string, flag = '*'): (actor: Actor) => void {
  if (cluster.findActor(target)?.component !== 'kube-controller-manager')
    throw new FaultRefused(`target: "${target}" has no controllers; kube-controller-manager has`);
  const asked = flag.split(',').map((name) => name.trim());
  const unknown = unknownController(asked);
  if (unknown !== undefined)
    throw new FaultRefused(`controllers: "${unknown}" is not in the list of known controllers`);
  return (actor) => {
    writeControllersFlag(actor.machine, asked);
    cluster.supervisor.restart(actor);
  };
}

const FULL_PERCENT = 95;

/** Fills a node's disk or memory, as a file or process that belongs to no pod would. */
function fill(cluster: ClusterControl, { fault, percent = FULL_PERCENT }: FaultCommand, target: string): () => void {
  if (!(percent >= 0 && percent <= 100)) throw new FaultRefused('percent: must be between 0 and 100');
  return onHost(cluster, target, ({ machine }) => {
    if (fault === 'fill-disk') diskOf(machine).fill(percent);
    else if (machine.powered) kernelOf(cluster.engine, machine).fillMemory(percent);
  });
}

/** Writes or removes a file in a node's static pod directory. */
function manifestFile(
  cluster: ClusterControl,
  { fault, file = 'pod.yaml', manifest }: FaultCommand,
  target: string,
): () => void {
  const host = cluster.assembly.hosts.get(target);
  if (!host?.actors.some(({ component }) => component === 'kubelet'))
    throw new FaultRefused(`target: there is no node named "${target}"`);
  const files = machineFiles(host.machine);
  const path = `${MANIFEST_DIRECTORY.slice(1)}/${file}`;
  if (fault === 'remove-manifest') {
    if (!files.has(path)) throw new FaultRefused(`file: there is no "${file}" in ${MANIFEST_DIRECTORY} on ${target}`);
    return () => void files.delete(path);
  }
  const [decoded] = decodeManifest(manifest ?? '');
  if (decoded === undefined || 'error' in decoded) throw new FaultRefused(`manifest: ${decoded?.error ?? 'is empty'}`);
  return () => void files.set(path, manifest!);
}

function onActor(cluster: ClusterControl, target: string, action: (actor: Actor) => void): () => void {
  const actor = cluster.findActor(target);
  if (!actor) throw new FaultRefused(`target: there is no process named "${target}"`);
  return () => action(actor);
}

function placeOf(cluster: ClusterControl, place: string): string {
  if (place === '*' || cluster.assembly.hosts.has(place)) return place;
  const actor = cluster.findActor(place);
  // With several API servers, the name means all of them, because the load balancer can send a node to any.
  if (!actor && cluster.assembly.apiservers.length > 1 && place === 'kube-apiserver') return place;
  if (!actor) throw new FaultRefused(`target: there is no machine or process named "${place}"`);
  return actor.id;
}

/** Makes a container exit with the given code, hang, or respond again. */
function breakContainer(cluster: ClusterControl, target: string, how: number | 'hang' | 'resume'): () => void {
  const [namespace, name, container] = target.split('/');
  const pod = cluster.object(`pods/${namespace}/${name}`);
  const node = pod?.spec?.nodeName as string | undefined;
  if (!pod || !node) throw new FaultRefused(`target: there is no running pod named "${target}"`);
  const host = cluster.assembly.hosts.get(node);
  const runtime = host && runtimeOf(host);
  const kill = runtime?.services.get('fault');
  // For a static pod, the API has only a mirror pod, and the runtime uses the original's UID.
  const podUid = mirrored(pod) ?? pod.metadata.uid;
  // A container outlives its runtime, so it can crash without it. The runtime finds out when it starts again.
  if (!kill && host?.machine.powered && typeof how === 'number')
    return () => {
      for (const { status, process } of storeOf(host.machine).pod(podUid!).containers)
        if (process && (container ?? status.name) === status.name)
          kernelOf(cluster.engine, host.machine).crash(process, how);
    };
  if (!runtime || !kill) throw new FaultRefused(`target: the container runtime of ${node} is not running`);
  const context = { from: runtime, span: cluster.engine.span, kind: 'cri', cancelled: false } as never;
  return () => void runtime.spawn(kill({ podUid, container, how }, context));
}
