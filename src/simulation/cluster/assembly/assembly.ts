import { MAX_DETAILED_NODES } from '../../../protocol/records/fleet.ts';
import {
  controlPlaneMachines,
  etcdMachines,
  type NodeSpec,
  type Topology,
  usesKubeadm,
} from '../../../protocol/scenarios/topology.ts';
import { milliValue } from '../../apimachinery/quantity.ts';
import { etcdProgram } from '../../components/etcd/program.ts';
import { sealOnce } from '../../components/kube-apiserver/program.ts';
import { CidrSet } from '../../components/kube-controller-manager/node-ipam/cidr-set.ts';
import { Actor, type Engine, Machine, type Program } from '../../engine/index.ts';
import { routePackets } from '../../linux/index.ts';
import { Provider } from '../../outside/cloud/provider.ts';
import { connectInternet } from '../../outside/internet/internet.ts';
import { LoadBalancer } from '../../outside/load-balancer/load-balancer.ts';
import { loadBalancerProgram } from '../../outside/load-balancer/program.ts';
import { imageRegistryProgram } from '../../outside/registry/program.ts';
import { storageProgram } from '../../outside/storage/program.ts';
import { trafficProgram, type Visits } from '../../outside/traffic/program.ts';
import { runLeniently } from '../../userland/lenient-programs.ts';
import { KubeadmComponents } from '../configuration/kubeadm-components.ts';
import { usersProgram } from '../kubectl/add-ons.ts';
import { inspectStandIns, type StandIns } from '../policies/stand-ins.ts';
import { Students } from '../policies/students.ts';
import { ApiEndpoints } from './api-endpoints.ts';
import { withKubernetes } from './component-images.ts';
import {
  addControlPlane,
  CONTROL_PLANE_SIZE,
  controlPlanePrograms,
  type ControlPlaneContext,
  etcdOptions,
} from './control-plane.ts';
import { clusterCidrOf, type Connect, nodePrograms, type NodeDependencies, usesRoutes } from './node-programs.ts';
import { cloudModule } from './lazy.ts';
import { stackedEtcd } from './stacked-etcd.ts';
import { regionLabel, zoneLabel, zonesOf } from './zone-labels.ts';

/** A machine and its processes, in start order. */
export interface Host {
  readonly machine: Machine;
  readonly role: 'control-plane' | 'etcd' | 'worker' | 'outside';
  readonly actors: readonly Actor[];
}

/** Every machine and process of a run, by name. */
export interface Assembly {
  readonly hosts: ReadonlyMap<string, Host>;
  readonly actors: ReadonlyMap<string, Actor>;
  /**
   * All etcd members; `etcd` is the first. With bare machines, every machine that could join the control plane has one.
   */
  readonly etcdMembers: readonly Actor[];
  readonly etcd: Actor;
  /**
   * One for each control plane machine; `apiserver` is the first. With bare machines, every machine that could join the
   * control plane has one.
   */
  readonly apiservers: readonly Actor[];
  readonly apiserver: Actor;
  /** Opens a connection from the user's machine to an API server. Call the returned function for every request. */
  readonly connect: () => () => Actor;
  readonly kubectl: Actor;
  readonly registry: Actor;
  /** The cloud provider, or undefined if the cluster isn't in a cloud. */
  readonly provider: Provider | undefined;
  /** The repositories of the images that were built on the user's machine. */
  readonly ownImages: Set<string>;
  readonly standIns: StandIns;
  readonly students: Students;
  /** Set only with bare machines. */
  readonly kubeadmComponents: KubeadmComponents | undefined;
  /** Set only with bare machines. */
  readonly apiEndpoints: ApiEndpoints | undefined;
  /** The entry points for end users' traffic, and the callbacks that report on it. */
  readonly visits: Visits;
  /** Adds a machine with a node's daemons. It's still powered off. */
  join(node: NodeSpec): Host;
  /** Removes a machine, which must be powered off. */
  leave(host: Host): void;
}

/** --node-cidr-mask-size. */
export const NODE_MASK_SIZE = 24;

export type Add = (
  name: string,
  zone: string,
  role: Host['role'],
  programs: readonly (readonly [string, Program])[],
  millicores?: number,
) => readonly Actor[];

/** A new cluster has no extension API servers and no stored APIServices. */
const noExtensions = (): Pick<NodeDependencies, 'aggregated' | 'apiServices'> => ({
  aggregated: new Map(),
  apiServices: {},
});

/** Builds the machines and actors without starting them. */
export function assemble(engine: Engine, topology: Topology, clusterCidr = clusterCidrOf(topology)): Assembly {
  const hosts = new Map<string, Host>();
  const actors = new Map<string, Actor>();
  const provider = providerOf(engine, topology, clusterCidr);
  const visits = trafficOf(provider);
  const containers = containersOf(engine, topology);
  const add = addingTo(engine, hosts, actors, visits, containers.kubeadmComponents);
  const balancer = usesKubeadm(topology) || (topology.controlPlane.replicas ?? 1) > 1 ? new LoadBalancer() : undefined;
  const apiEndpoints = containers.kubeadmComponents && new ApiEndpoints(hosts, containers.kubeadmComponents, balancer!);
  const connect: Connect = (client) => (apiEndpoints ?? balancer)?.connect(client) ?? (() => apiservers[0]);
  // The controller manager doesn't allocate pod CIDRs to hollow nodes, so their runtimes get them from here.
  const networks = topology.hollow ? new CidrSet(clusterCidr, NODE_MASK_SIZE) : undefined;
  const images = { ownImages: new Set<string>(), standIns: containers.standIns };
  const { registry, storage, cloud } = addOutside(add, topology, connect, balancer, images, provider);
  const kubelet = (node: string) => hosts.get(node)?.actors.find(({ component }) => component === 'kubelet');
  const podCidr = () => networks?.allocate();
  const dependencies: NodeDependencies = { registry, storage, ...containers, podCidr, kubelet, ...noExtensions() };
  const kubectl = addUsers(add, topology, connect, trafficProgram(visits));
  const members = addEtcd(add, topology);
  const context: ControlPlaneContext = {
    topology,
    connect,
    dependencies,
    etcdMembers: members,
    etcdOptions: containers.kubeadmComponents ? stackedEtcd(containers.kubeadmComponents, hosts) : etcdOptions,
    cloud,
    clusterCidr: networks ? '' : clusterCidr,
  };
  const machines = addControlPlane(add, context);
  const apiservers = machines.map((own) => own.find(({ component }) => component === 'kube-apiserver')!);
  if (!usesKubeadm(topology)) balancer?.standBefore(apiservers);
  const etcdMembers = [...(members ?? machines[0].slice(0, 1))];
  for (const [{ machine }] of machines) provider?.addMachine(machine, CONTROL_PLANE_SIZE);
  const addWorker = (node: NodeSpec): void => {
    const own = addWorkerTo(add, node, context, hosts);
    if (mayControl(topology)) etcdMembers.push(own[0]);
    if (mayControl(topology)) apiservers.push(own[1]);
    provider?.addMachine(own[0].machine, node);
  };
  if (topology.minikube) visits.gates.push(apiservers[0].machine);
  topology.nodes.slice(topology.minikube ? 1 : 0).forEach(addWorker);
  const join = (node: NodeSpec): Host => {
    addWorker(node);
    hosts.get(node.name)!.machine.powered = false;
    return hosts.get(node.name)!;
  };
  return {
    hosts,
    actors,
    etcdMembers,
    etcd: etcdMembers[0],
    apiservers,
    apiserver: apiservers[0],
    connect: () => connect(() => kubectl),
    kubectl,
    registry,
    provider,
    ...images,
    students: containers.students,
    kubeadmComponents: dependencies.kubeadmComponents,
    apiEndpoints,
    visits,
    join,
    leave: ({ machine }) => forget(machine, hosts, actors, visits),
  };
}

/** Whether workers can join the control plane, which any bare machine in a small cluster can. */
const mayControl = (topology: Topology): boolean =>
  usesKubeadm(topology) && topology.nodes.length <= MAX_DETAILED_NODES;

/** Adds a worker. If it can join the control plane, the control plane's processes come first in its list. */
function addWorkerTo(
  add: Add,
  node: NodeSpec,
  context: ControlPlaneContext,
  hosts: ReadonlyMap<string, Host>,
): readonly Actor[] {
  const { topology, connect, dependencies } = context;
  const own = (): readonly Actor[] => hosts.get(node.name)!.actors;
  const programs = nodePrograms(node, topology, connect, dependencies, own);
  const all = mayControl(topology) ? [...controlPlanePrograms(context, node.name, own), ...programs] : programs;
  return add(node.name, node.zone, 'worker', all, milliValue(node.cpu));
}

/** Returns a function that creates a machine with its actors and registers them by name. */
const addingTo =
  (
    engine: Engine,
    hosts: Map<string, Host>,
    actors: Map<string, Actor>,
    visits: Visits,
    kubeadmComponents: KubeadmComponents | undefined,
  ): Add =>
  (name, zone, role, programs, millicores) => {
    const machine = new Machine(name, zone, millicores);
    if (role === 'worker') visits.gates.push(machine);
    const own = programs.map(([component, program]) => new Actor(engine, machine, component, program));
    hosts.set(name, {
      machine,
      get role() {
        return kubeadmComponents?.controlPlanes.has(machine) ? 'control-plane' : role;
      },
      actors: own,
    });
    for (const actor of own) actors.set(actor.id, actor);
    return own;
  };

function forget(machine: Machine, hosts: Map<string, Host>, actors: Map<string, Actor>, { gates }: Visits): void {
  hosts.delete(machine.name);
  for (const { id } of machine.actors) actors.delete(id);
  gates.splice(gates.indexOf(machine), 1);
}

/** The callbacks are set later, by the observer and by `scheduleFaults`. */
const trafficOf = (provider: Provider | undefined): Visits => ({
  gates: [],
  balancers: provider && (() => provider.gate),
  report: undefined,
  onSecond: undefined,
});

/** Sets up the programs that containers run. On bare machines, these include Kubernetes' own components. */
function containersOf(
  engine: Engine,
  topology: Topology,
): Pick<NodeDependencies, 'programs' | 'kubeadmComponents' | 'standIns' | 'students'> {
  const kubeadmComponents = usesKubeadm(topology) ? new KubeadmComponents() : undefined;
  return {
    programs: kubeadmComponents ? withKubernetes(runLeniently, kubeadmComponents) : runLeniently,
    kubeadmComponents,
    standIns: {},
    students: new Students(engine),
  };
}

function providerOf(engine: Engine, topology: Topology, clusterCidr: string): Provider | undefined {
  if (!topology.cloud) return undefined;
  const provider = new Provider(engine, {
    region: regionLabel(topology),
    labelOf: (zone) => zoneLabel(topology, zone),
    clusterCidr,
    machines: controlPlaneMachines(topology.controlPlane).length + topology.nodes.length,
  });
  if (usesRoutes(topology)) routePackets(engine, (address) => provider.routes.leadTo(address));
  return provider;
}

/**
 * Adds the services outside the cluster: the image registry, storage, the API servers' load balancer and the cloud API.
 */
function addOutside(
  add: Add,
  topology: Topology,
  connect: Connect,
  balancer: LoadBalancer | undefined,
  { ownImages, standIns }: Pick<Assembly, 'ownImages' | 'standIns'>,
  provider: Provider | undefined,
) {
  const storage = (): Program =>
    storageProgram({ server: connect(() => find('storage')!), isMinikube: topology.minikube, sidecars: cloudModule });
  const cloud: Program = (self) => cloudModule.run(({ cloudProgram }) => cloudProgram(provider!)(self));
  const [registry, ...others] = add('outside', 'outside', 'outside', [
    [
      'registry',
      imageRegistryProgram({
        isOwn: (repository) => ownImages.has(repository),
        inspectMore: () => inspectStandIns(standIns),
      }),
    ],
    ...(topology.storage ? [['storage', storage()] as const] : []),
    ...(balancer ? [['load-balancer', loadBalancerProgram(balancer)] as const] : []),
    ...(provider ? [['cloud', cloud] as const] : []),
  ]);
  connectInternet(registry.engine, registry.machine);
  const find = (name: string): Actor | undefined => others.find(({ component }) => component === name);
  return { registry, storage: find('storage'), cloud: find('cloud') };
}

/** Adds the machine that runs the user's kubectl and the end users' traffic. Returns the kubectl actor. */
function addUsers(add: Add, topology: Topology, connect: Connect, traffic: Program): Actor {
  const [kubectl] = add('users', 'outside', 'outside', [
    [
      'kubectl',
      usersProgram(
        connect(() => kubectl),
        topology,
      ),
    ],
    ['traffic', traffic],
  ]);
  return kubectl;
}

/**
 * Adds etcd members on their own machines, spread over the zones starting with the control plane's. Returns undefined
 * if etcd has one member, which runs on the API server's machine.
 */
function addEtcd(add: Add, topology: Topology): readonly Actor[] | undefined {
  const machines = etcdMachines(topology.controlPlane);
  if (machines.length === 0) return undefined;
  const zones = zonesOf(topology);
  const program = etcdProgram({ ...etcdOptions, seal: sealOnce, members: () => members });
  const members = machines.map((name, index) => add(name, zones[index % zones.length], 'etcd', [['etcd', program]])[0]);
  return members;
}
