import {
  controlPlaneMachines,
  controlPlaneOf,
  type NodeSpec,
  type Topology,
} from '../../../protocol/scenarios/topology.ts';
import { milliValue } from '../../apimachinery/quantity.ts';
import type { ElectionTimings } from '../../client-go/index.ts';
import { type EtcdOptions, etcdProgram } from '../../components/etcd/program.ts';
import {
  type KubeApiserverOptions,
  kubeApiserverProgram,
  sealObject,
  shareSigningKey,
} from '../../components/kube-apiserver/program.ts';
import { kubeControllerManagerProgram } from '../../components/kube-controller-manager/program.ts';
import { kubeSchedulerProgram } from '../../components/kube-scheduler/program.ts';
import { metricsServerProgram } from '../../components/metrics-server/program.ts';
import type { Actor, Program } from '../../engine/index.ts';
import { hostAddress } from '../../linux/index.ts';
import { STUDENT_ROLE } from '../policies/students.ts';
import type { Add } from './assembly.ts';
import { cloudModule } from './lazy.ts';
import { type Connect, nodePrograms, type NodeDependencies, usesRoutes } from './node-programs.ts';
import {
  controllerManagerSettings,
  electionSettings,
  schedulerSettings,
  timingsOf,
  tolerationSettings,
} from './settings.ts';
import { zonesOf } from './zone-labels.ts';
import { controllersModule } from '../../components/kube-controller-manager/lazy.ts';

/**
 * Starting a real cluster takes about this many writes that aren't simulated, such as flow schemas, add-ons,
 * certificates and heartbeats. Differs: resourceVersions in a new cluster start at 1,000.
 */
export const FIRST_REVISION = 1_000;

export const etcdOptions: EtcdOptions = { seal: sealObject, firstRevision: FIRST_REVISION };

/** What the control plane's components depend on. */
export interface ControlPlaneContext {
  readonly topology: Topology;
  readonly connect: Connect;
  readonly dependencies: NodeDependencies;
  /** Undefined if each control plane machine runs its own etcd. */
  readonly etcdMembers: readonly Actor[] | undefined;
  readonly etcdOptions: EtcdOptions;
  /** The cloud provider's API, if there is one. */
  readonly cloud: Actor | undefined;
  readonly clusterCidr: string;
}

export const CONTROL_PLANE_SIZE = { cpu: '4', memory: '8Gi' } as const;

/**
 * Adds the control plane machines, spread over the zones starting with the control plane's. Returns each one's actors.
 * Differs: control plane components are supervised processes, not static pods. With three control plane nodes, etcd has
 * three or five members on separate machines (kubeadm's external etcd topology, not the stacked one).
 */
export function addControlPlane(add: Add, context: ControlPlaneContext): readonly (readonly Actor[])[] {
  const zones = zonesOf(context.topology);
  const machines: (readonly Actor[])[] = [];
  for (const [index, name] of controlPlaneMachines(controlPlaneOf(context.topology)).entries()) {
    const metricsServer = (): Actor => machines[0].find(({ component }) => component === 'metrics-server')!;
    machines.push(addMachine(add, context, name, zones[index % zones.length], index, metricsServer));
  }
  if (machines.length > 1)
    shareSigningKey(
      machines.map(([{ machine }]) => machine),
      machines[0][0].engine.random,
    );
  return machines;
}

function addMachine(
  add: Add,
  context: ControlPlaneContext,
  name: string,
  zone: string,
  index: number,
  metricsServer: () => Actor,
): readonly Actor[] {
  const { topology, connect, dependencies } = context;
  let actors: readonly Actor[] = [];
  const own = (): readonly Actor[] => actors;
  const programs = controlPlanePrograms(context, name, own, index, metricsServer);
  if (!topology.controlPlane.node) return (actors = add(name, zone, 'control-plane', programs));
  const spec = topology.minikube ? topology.nodes[0] : nodeOf(topology, name, zone);
  return (actors = add(
    name,
    zone,
    'control-plane',
    [...programs, ...nodePrograms(spec, topology, connect, dependencies, own)],
    topology.minikube ? milliValue(spec.cpu) : undefined,
  ));
}

/** Returns the control plane programs of one machine. `own` returns that machine's actors. */
export function controlPlanePrograms(
  context: ControlPlaneContext,
  name: string,
  own: () => readonly Actor[],
  index = 0,
  metricsServer?: () => Actor,
): readonly (readonly [string, Program])[] {
  const { topology, connect, dependencies, etcdMembers, cloud, clusterCidr } = context;
  const { kubeadmComponents, kubelet } = dependencies;
  const find = (component: string) => (): Actor => own().find((actor) => actor.component === component)!;
  // kubeadm points the scheduler and the controller manager at the API server on their own machine.
  const server = find('kube-apiserver');
  const serverFor = (component: string) => kubeadmComponents?.unlessMisdirected(find(component), server) ?? server;
  const election = electionSettings(topology.timings);
  const aggregated =
    topology.metrics && metricsServer ? new Map([['metrics.k8s.io', metricsServer]]) : dependencies.aggregated;
  const apiserver: KubeApiserverOptions = {
    etcd: () => (etcdMembers ?? own())[0],
    etcdMembers,
    firstEtcdMember: index,
    ...addressOf(topology, name),
    kubelet,
    aggregated,
    hasBuiltInMetrics: aggregated !== dependencies.aggregated,
    apiServices: dependencies.registry.engine.leniency.ignoresApiExtensions ? undefined : dependencies.apiServices,
    authorizationModes: ['Node', 'RBAC'],
    // Students know the seed, so they can derive any token.
    tokenIsolationRole: STUDENT_ROLE,
  };
  return [
    ...(etcdMembers ? [] : [['etcd', etcdProgram(context.etcdOptions)] as const]),
    [
      'kube-apiserver',
      (self) =>
        kubeApiserverProgram({
          ...apiserver,
          ...tolerationSettings(topology, kubeadmComponents, self),
          controllerModules: { workloads: [controllersModule], volumes: topology.storage ? [cloudModule] : [] },
          checkCertificates: kubeadmComponents?.certificateChecks.get(self),
        })(self),
    ],
    ['kube-controller-manager', controllerManager(context, serverFor('kube-controller-manager'))],
    ['kube-scheduler', scheduler(context, serverFor('kube-scheduler'))],
    ...cloudPrograms(topology, cloud, { server, election }, clusterCidr),
    ...(topology.metrics && metricsServer && index === 0
      ? [['metrics-server', metricsServerProgram({ server: connect(metricsServer), kubelet })] as const]
      : []),
  ];
}

const controllerManager =
  ({ topology, clusterCidr, dependencies: { kubeadmComponents } }: ControlPlaneContext, server: () => Actor): Program =>
  (self) => {
    const timings = timingsOf(topology, kubeadmComponents, self);
    return kubeControllerManagerProgram({
      server,
      leaderElect: true,
      election: electionSettings(timings),
      controllers: kubeadmComponents?.flag(self, 'controllers')?.split(','),
      config: {
        ...controllerManagerSettings(timings),
        // On bare machines, this comes from `kubeadm init --pod-network-cidr` or from an edit of the manifest.
        clusterCidr: kubeadmComponents ? (kubeadmComponents.flag(self, 'cluster-cidr') ?? '') : clusterCidr,
      },
    })(self);
  };

const scheduler =
  ({ topology, dependencies }: ControlPlaneContext, server: () => Actor): Program =>
  (self) => {
    const timings = timingsOf(topology, dependencies.kubeadmComponents, self);
    const config = { ...schedulerSettings(timings), ...topology.kubeScheduler };
    return kubeSchedulerProgram({ server, leaderElect: true, election: electionSettings(timings), config })(self);
  };

/** The components that call the cloud provider's API. */
function cloudPrograms(
  topology: Topology,
  cloud: Actor | undefined,
  common: { readonly server: () => Actor; readonly election: ElectionTimings },
  clusterCidr: string,
): (readonly [string, Program])[] {
  if (!cloud) return [];
  const provider = (): Actor => cloud;
  const { autoscaler } = topology;
  const configureCloudRoutes = usesRoutes(topology);
  const manager: Program = function* (self) {
    const { cloudControllerManagerProgram } = yield* cloudModule.load();
    yield* cloudControllerManagerProgram({ ...common, provider, clusterCidr, configureCloudRoutes })(self);
  };
  if (!autoscaler) return [['cloud-controller-manager', manager]];
  const scaling: Program = function* (self) {
    const { Cloud, clusterAutoscalerProgram, ClusterSnapshot } = yield* cloudModule.load();
    yield* clusterAutoscalerProgram({
      ...common,
      cloud: (caller) => new Cloud(caller, provider),
      snapshot: (informers, nowUs) => new ClusterSnapshot(informers, nowUs),
      group: { name: 'workers', ...autoscaler },
    })(self);
  };
  return [
    ['cloud-controller-manager', manager],
    ['cluster-autoscaler', scaling],
  ];
}

/** The node spec of a control plane machine. */
const nodeOf = ({ cloud, bare }: Topology, name: string, zone: string): NodeSpec => ({
  name,
  zone,
  ...CONTROL_PLANE_SIZE,
  // On bare machines, kubeadm adds the label and the taint after the Node has registered.
  ...(bare ? {} : markOf(cloud)),
});

/** The labels and the taint that mark a control plane node. */
const markOf = (cloud: boolean | undefined): Pick<NodeSpec, 'labels' | 'taints'> => ({
  labels: {
    'node-role.kubernetes.io/control-plane': '',
    // kubeadm keeps users' traffic off the control plane.
    ...(cloud ? { 'node.kubernetes.io/exclude-from-external-load-balancers': '' } : {}),
  },
  taints: [controlPlaneTaint],
});

/** A single API server uses the default address. If there are several, or more can join, each uses its machine's. */
const addressOf = ({ controlPlane: { replicas = 1 }, bare, minikube }: Topology, machine: string) =>
  replicas === 1 && !bare && !minikube ? {} : { advertiseAddress: hostAddress(machine), isOneOfSeveral: true };

const controlPlaneTaint = { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' } as const;
