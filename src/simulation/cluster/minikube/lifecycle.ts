import { MAX_DETAILED_NODES } from '../../../protocol/records/fleet.ts';
import { enforcesPolicies } from '../../../protocol/scenarios/topology.ts';
import { Actor, Future, type Machine, type Process } from '../../engine/index.ts';
import { machineFiles } from '../../linux/index.ts';
import { ImageStore } from '../../userland/build/store.ts';
import { manifestOf } from '../../userland/build/transfer.ts';
import type { Host } from '../assembly/assembly.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';
import { removeWorker } from '../assembly/remove-worker.ts';
import { kubectlModule } from '../kubectl/lazy.ts';
import { silentKubectl } from '../kubectl/silent-kubectl.ts';
import { silentKubeadm } from '../node-tools/machine-tools.ts';
import { LoadBalancers } from './load-balancers.ts';
import { copyImage, nodesOf } from './nodes.ts';

const POLL_US = 500_000;
const START_TIMEOUT_US = 180_000_000;
const BRIDGE = '{"cniVersion": "1.0.0", "name": "bridge", "plugins": [{"type": "bridge"}, {"type": "portmap"}]}\n';

/** A step of starting or deleting the cluster failed. The message is for the user. */
class StepError extends Error {}

const hasJoined = (machine: Machine): boolean => machineFiles(machine).has('etc/kubernetes/kubelet.conf');

/**
 * The cluster of a `minikube` topology. As in minikube, kubeadm builds it from preloaded images, so its control plane
 * runs as static pods. Differs: minikube's API server listens on port 6443 instead of 8443, its storage provisioner has
 * no pod, and `minikube delete` keeps the first node's images and files. kubectl works on every node.
 */
class Minikube {
  readonly loadBalancers: LoadBalancers;
  /** The profiles that were started since the last `delete`. They all stand for this cluster. */
  readonly profiles = new Set(['minikube']);
  /** Whether each addon was enabled when the cluster stopped. */
  stoppedAddons: Map<string, boolean> | undefined;
  /** The addons to enable (true) or disable at the next start. */
  readonly addonChanges = new Map<string, boolean>();
  private readonly cluster: ClusterControl;
  private readonly actor: Actor;
  private latest: Future<string | undefined> | undefined;
  private isCreated = false;
  private wasStopped = false;

  constructor(cluster: ClusterControl) {
    this.cluster = cluster;
    this.actor = new Actor(cluster.engine, cluster.assembly.kubectl.machine, 'minikube', function* () {});
    this.actor.start();
    this.loadBalancers = new LoadBalancers(cluster);
  }

  /** Whether `stop` or `delete` powered off the control plane, and it's still off. */
  get isStopped(): boolean {
    return this.wasStopped && !nodesOf(this.cluster)[0].machine.powered;
  }

  /** Powers on the nodes, and creates whatever is missing. Resolves to the reason if that fails. */
  start(): Future<string | undefined> {
    return this.enqueue(this.startAll());
  }

  stop(): Future<string | undefined> {
    return this.enqueue(this.stopAll());
  }

  /** Erases the cluster's objects, powers off the first node, and removes the others. */
  delete(): Future<string | undefined> {
    this.profiles.clear();
    this.addonChanges.clear();
    this.stoppedAddons = undefined;
    return this.enqueue(this.deleteAll());
  }

  changeNode(host: Host, change: 'start' | 'stop' | 'delete'): Future<string | undefined> {
    if (change === 'stop') return this.enqueue(this.powerOff([host]));
    return this.enqueue(change === 'start' ? this.startNode(host) : this.deleteNode(host));
  }

  /** Joins a machine that was just added. */
  join(host: Host): void {
    this.enqueue(this.joinNode(host));
  }

  /** Adds machines until there are `count`. */
  growTo(count: number): void {
    const { cluster } = this;
    for (let index = 2; nodesOf(cluster).length < Math.min(count, MAX_DETAILED_NODES); index++) {
      const name = `minikube-m${String(index).padStart(2, '0')}`;
      if (!cluster.assembly.hosts.has(name)) cluster.join({ ...cluster.topology.nodes[0], name });
    }
    cluster.onFault?.();
  }

  /** Operations run one at a time, and outlive the command that asked for them, so Ctrl-C leaves nothing half done. */
  private enqueue(operation: Process<void>): Future<string | undefined> {
    const [previous, done] = [this.latest, new Future<string | undefined>()];
    function* run(): Process<void> {
      if (previous) yield* previous.wait();
      try {
        yield* operation;
        done.resolve(undefined);
      } catch (error) {
        if (!(error instanceof StepError)) throw error;
        done.resolve(error.message);
      }
    }
    this.actor.spawn(run());
    return (this.latest = done);
  }

  private *startAll(): Process<void> {
    const [first, ...others] = nodesOf(this.cluster);
    this.wasStopped = false;
    yield* this.boot(first);
    if (!this.isCreated || !hasJoined(first.machine)) yield* this.create(first);
    yield* this.untilSuccess(['get', '--raw', '/readyz']);
    for (const host of others) yield* this.joinNode(host);
    yield* this.untilSuccess(['get', 'serviceaccount', 'default']);
    yield* this.untilSuccess(['wait', 'node', '--all', '--for=condition=Ready']);
  }

  private *create({ machine }: Host): Process<void> {
    const { topology, assembly, supervisor } = this.cluster;
    if (hasJoined(machine)) yield* this.kubeadm(machine, 'reset --force');
    yield* this.prepare(machine);
    yield* this.kubeadm(machine, 'init --pod-network-cidr=10.244.0.0/16 --skip-phases=preflight,mark-control-plane');
    this.configureKubectl(machine);
    const labels = [
      'node-role.kubernetes.io/control-plane=',
      'minikube.k8s.io/name=minikube',
      'minikube.k8s.io/primary=true',
    ];
    yield* this.untilSuccess(['label', 'node', machine.name, ...labels]);
    yield* this.untilSuccess(['scale', 'deployment/coredns', '-n', 'kube-system', '--replicas=1']);
    if (enforcesPolicies(topology))
      yield* this.untilSuccess(['apply', '-f', '-'], (yield* kubectlModule.load()).manifestOf('network-policy'));
    // Add-ons create their objects only once, and this is a new cluster.
    for (const {
      machine: { disk },
    } of assembly.hosts.values())
      for (const key of [...disk.keys()]) if (key.endsWith('/installed')) disk.delete(key);
    const storage = assembly.actors.get('outside/storage');
    if (storage && this.loadBalancers.hasStarted) supervisor.restart(storage);
    this.loadBalancers.restart();
    this.isCreated = true;
  }

  private *joinNode(host: Host): Process<void> {
    if (!this.isCreated) return;
    yield* this.boot(host);
    if (hasJoined(host.machine)) return;
    yield* this.prepare(host.machine);
    const line = yield* this.kubeadm(nodesOf(this.cluster)[0].machine, 'token create --print-join-command');
    yield* this.kubeadm(host.machine, line.trim().replace(/^kubeadm /, ''));
    this.configureKubectl(host.machine);
    if (this.cluster.engine.leniency.misreadsMinikube) return;
    const labels = ['minikube.k8s.io/name=minikube', 'minikube.k8s.io/primary=false'];
    yield* this.untilSuccess(['label', 'node', host.machine.name, ...labels]);
  }

  private configureKubectl(machine: Machine): void {
    const config = machineFiles(nodesOf(this.cluster)[0].machine).get('etc/kubernetes/admin.conf');
    if (config !== undefined && !this.cluster.engine.leniency.misreadsMinikube)
      machineFiles(machine).set('root/.kube/config', config);
  }

  private *startNode(host: Host): Process<void> {
    yield* this.joinNode(host);
    if (nodesOf(this.cluster)[0].machine.powered)
      yield* this.untilSuccess(['wait', 'node', host.machine.name, '--for=condition=Ready']);
  }

  private *deleteNode(host: Host): Process<void> {
    const { name } = host.machine;
    const [caller, pods] = [
      { ...this.cluster.assembly, kubectl: this.actor },
      `--field-selector=spec.nodeName=${name}`,
    ];
    yield* silentKubectl(caller, ['cordon', name]);
    yield* silentKubectl(caller, ['delete', 'pods', '-A', pods, '--grace-period=1', '--timeout=10s']);
    yield* this.powerOff([host]);
    yield* this.untilSuccess(['delete', 'node', name, '--ignore-not-found']);
    if (this.cluster.assembly.hosts.has(name)) removeWorker(this.cluster, name);
  }

  private *stopAll(): Process<void> {
    this.wasStopped = true;
    yield* this.powerOff(nodesOf(this.cluster));
  }

  private *powerOff(hosts: readonly Host[]): Process<void> {
    for (const host of hosts) this.cluster.supervisor.powerOff(host);
    this.cluster.onFault?.();
  }

  private *deleteAll(): Process<void> {
    this.isCreated = false;
    for (const host of nodesOf(this.cluster).toReversed()) {
      yield* this.boot(host);
      yield* this.kubeadm(host.machine, 'reset --force');
    }
    yield* this.stopAll();
    if (this.cluster.engine.leniency.misreadsMinikube) return;
    for (const { machine } of nodesOf(this.cluster).slice(1)) removeWorker(this.cluster, machine.name);
  }

  private *boot(host: Host): Process<void> {
    this.cluster.supervisor.powerOn(host);
    this.cluster.onFault?.();
    for (let waitedUs = 0; !host.actors.some(({ alive }) => alive); waitedUs += POLL_US) {
      if (!host.machine.powered || waitedUs > START_TIMEOUT_US) throw new StepError(`${host.machine.name} didn't boot`);
      yield POLL_US;
    }
  }

  /** Gives a machine its pod network and Kubernetes' images. */
  private *prepare(machine: Machine): Process<void> {
    machineFiles(machine).set('etc/cni/net.d/1-k8s.conflist', BRIDGE);
    const line = {
      actor: this.actor,
      registry: () => this.cluster.assembly.registry,
      store: new ImageStore(new Set()),
    };
    for (const image of (yield* this.kubeadm(machine, 'config images list')).trim().split('\n')) {
      const manifest = yield* manifestOf(line, image);
      if (typeof manifest !== 'string') copyImage(machine, image, manifest);
    }
  }

  private *kubeadm(machine: Machine, line: string): Process<string> {
    if (!machine.powered) throw new StepError(`${machine.name} is powered off`);
    const { exitCode, stdout, stderr } = yield* silentKubeadm(this.cluster, machine, line.split(/\s+/));
    if (exitCode !== 0) throw new StepError(`kubeadm failed on ${machine.name}: ${stderr.trim()}`);
    return stdout;
  }

  private *untilSuccess(argv: readonly string[], stdin?: string): Process<void> {
    const { engine, assembly } = this.cluster;
    for (const endUs = engine.nowUs + START_TIMEOUT_US; ; yield POLL_US) {
      const { exitCode, stderr } = yield* silentKubectl({ ...assembly, kubectl: this.actor }, argv, stdin);
      if (exitCode === 0) return;
      if (engine.nowUs > endUs) throw new StepError(stderr.trim());
    }
  }
}

const instances = new WeakMap<ClusterControl, Minikube>();

/** Undefined unless the topology has `minikube`. */
export function minikubeOf(cluster: ClusterControl): Minikube | undefined {
  if (cluster.topology.minikube && !instances.has(cluster)) instances.set(cluster, new Minikube(cluster));
  return instances.get(cluster);
}
