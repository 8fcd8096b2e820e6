import type { FindImageOverride } from '../../contracts/image-overrides.ts';
import {
  enforcesPolicies,
  type NodeSpec,
  type RuntimeName,
  type Topology,
} from '../../../protocol/scenarios/topology.ts';
import { enforceWhileRunning } from '../../components/cni/policy/agent.ts';
import { cniProgram } from '../../components/cni/program.ts';
import type { ContainerdOptions } from '../../components/containerd/options.ts';
import { containerdProgram } from '../../components/containerd/program.ts';
import { criDockerdProgram } from '../../components/cri-dockerd/program.ts';
import { etcdHealth } from '../../components/etcd/health.ts';
import { kubeProxyProgram } from '../../components/kube-proxy/program.ts';
import type { NodeCapacity } from '../../components/kubelet/options.ts';
import { metricsServerInPod } from '../../components/metrics-server/program.ts';
import type { RunProgram } from '../../contracts/programs.ts';
import type { Actor, Program } from '../../engine/index.ts';
import { NETWORK_DIRECTORY, watchedDirectory } from '../../linux/index.ts';
import { coreDnsServer } from '../../userland/coredns/server.ts';
import { daemonsModule } from '../../userland/lazy.ts';
import { loadProgram } from '../../userland/load-program.ts';
import { releaseInImage } from '../../versions/index.ts';
import type { KubeadmComponents } from '../configuration/kubeadm-components.ts';
import { kubeletService } from '../configuration/kubelet-service.ts';
import { configurationModule } from '../configuration/lazy.ts';
import { kubectlInContainer } from '../kubectl/kubectl-in-containers.ts';
import { wasRunning } from '../policies/imported-pods.ts';
import type { StandIns } from '../policies/stand-ins.ts';
import type { Students } from '../policies/students.ts';
import { kubeletSettings, proxySettings } from './settings.ts';
import { hasNoZone, regionLabel, zoneLabel } from './zone-labels.ts';

/** The range that nodes' pod CIDRs come from. The usual /16 has room for only 256 nodes. */
export const clusterCidrOf = ({ nodes }: Topology): string => (nodes.length > 200 ? '10.128.0.0/9' : '10.244.0.0/16');

export const capacityOf = ({
  cpu,
  memory,
  pods = 110,
  disk = '100Gi',
  extended,
  allocatable,
}: NodeSpec): NodeCapacity => ({
  cpu,
  memory,
  pods,
  ephemeralStorage: disk,
  extended,
  allocatable,
});

/** The process name and CRI socket of each container runtime. */
const runtimes: Readonly<Record<RuntimeName, { readonly component: string; readonly endpoint: string }>> = {
  containerd: { component: 'containerd', endpoint: '/run/containerd/containerd.sock' },
  'cri-o': { component: 'crio', endpoint: '/var/run/crio/crio.sock' },
  docker: { component: 'dockerd', endpoint: '/run/cri-dockerd.sock' },
};
const runtimeComponents: ReadonlySet<string> = new Set(Object.values(runtimes).map(({ component }) => component));

/** Returns a host's container runtime, or undefined if it isn't a node. */
export const runtimeOf = ({ actors }: { readonly actors: readonly Actor[] }): Actor | undefined =>
  actors.find(({ component }) => runtimeComponents.has(component));

/** Connects a process to an API server. Call the returned function for every request. */
export type Connect = (client: () => Actor) => () => Actor;

/** What a node's daemons depend on, besides the API server. */
export interface NodeDependencies {
  readonly registry: Actor;
  readonly storage: Actor | undefined;
  /** Looks up the program that a container runs. */
  readonly programs: RunProgram;
  readonly standIns: StandIns;
  readonly students: Students;
  /** Set only with bare machines. */
  readonly kubeadmComponents: KubeadmComponents | undefined;
  readonly kubelet: (node: string) => Actor | undefined;
  /** The API groups that pods serve. */
  readonly aggregated: Map<string, () => Actor>;
  /** What the API servers share about APIServices. */
  readonly apiServices: object;
  /** Allocates a pod CIDR for a hollow node. Returns undefined for other nodes, which get theirs from the cluster. */
  readonly podCidr: () => string | undefined;
}

/**
 * Whether the cloud's routes carry pod traffic between nodes. The `policy` plugin uses tunnels instead, and the
 * pod CIDRs of hollow nodes aren't allocated by the cluster.
 */
export const usesRoutes = (topology: Topology): boolean =>
  topology.cloud === true && !topology.hollow && topology.networkPlugin !== 'policy';

/** The daemons of a node, with the container runtime before the kubelet. `own` returns that node's actors. */
export function nodePrograms(
  node: NodeSpec,
  topology: Topology,
  connect: Connect,
  dependencies: NodeDependencies,
  own: () => readonly Actor[],
): (readonly [string, Program])[] {
  const { storage, kubeadmComponents, standIns } = dependencies;
  const find = (component: string) => (): Actor => own().find((actor) => actor.component === component)!;
  const server = connect(find('kubelet'));
  const { runtime = topology.runtime ?? 'containerd' } = node;
  const { component, endpoint } = runtimes[runtime];
  const imageOverride: FindImageOverride = (role) => standIns.table?.find(role).override;
  return [
    [
      'cni',
      cniProgram({ nodeName: node.name, policyServer: enforcesPolicies(topology) ? connect(find('cni')) : undefined }),
    ],
    [
      component,
      containerdProgram({
        runtime,
        cni: find('cni'),
        nodeName: node.name,
        instant: topology.hollow,
        imageOverride,
        programExtension: (role) => standIns.table?.find(role).extension,
        ...containerOptions(dependencies, connect, find(component), find('cni')),
        ...(kubeadmComponents ? bareRuntime(kubeadmComponents, own) : {}),
      }),
    ],
    ...(runtime === 'docker' ? [['cri-dockerd', criDockerdProgram({ engine: find(component) })] as const] : []),
    [
      'kubelet',
      kubeletService(kubeadmComponents, {
        server: kubeadmComponents?.unlessMisdirected(find('kubelet'), server) ?? server,
        runtime: find(runtime === 'docker' ? 'cri-dockerd' : component),
        containerRuntimeEndpoint: endpoint,
        storage: storage && (() => storage),
        nodeName: node.name,
        capacity: capacityOf(node),
        zone: zoneLabel(topology, node.zone),
        region: regionLabel(topology),
        hasNoZone: hasNoZone(topology, dependencies.registry.engine),
        externalCloud: topology.cloud,
        labels: node.labels,
        taints: node.taints,
        config: kubeletSettings(topology.timings),
        hollow: topology.hollow,
        imageOverride,
        isAlreadyRunning: wasRunning,
        findsNetwork: kubeadmComponents !== undefined,
      }),
    ],
    [
      'kube-proxy',
      (self) =>
        kubeProxyProgram({
          server: connect(find('kube-proxy')),
          nodeName: node.name,
          zone: zoneLabel(topology, node.zone),
          clusterCidr: clusterCidrOf(topology),
          ...proxySettings(topology, kubeadmComponents, self),
        })(self),
    ],
  ];
}

/** Where a runtime's containers get their images and addresses, and what they can run. */
const containerOptions = (
  { registry, programs, podCidr, kubelet, aggregated, students }: NodeDependencies,
  connect: Connect,
  runtime: () => Actor,
  cni: () => Actor,
): Omit<ContainerdOptions, 'cni' | 'nodeName'> => ({
  registry: () => registry,
  podCidr: podCidr(),
  programs,
  leniency: registry.engine.leniency,
  loadProgram,
  requestDelayUs: students.requestDelayUs,
  daemonRefusal: students.daemonRefusal,
  kubectl: (actor, io, call) =>
    kubectlInContainer(() => connect(() => actor), actor, io, call, students.ownerOf(io.spec.podNamespace)),
  daemon: (name) =>
    name === 'metrics-server'
      ? ({ spec }, listen) => {
          if (!spec.leniency?.ignoresApiExtensions)
            listen(() => ({ outcome: 'open', http: { status: 200, body: 'ok' } }));
          return metricsServerInPod({ server: connect(runtime), kubelet }, aggregated);
        }
      : (name === 'coredns' ? coreDnsServer : daemonsModule.get().daemonOf(name))?.(connect(runtime), (client) =>
          enforceWhileRunning(cni(), client),
        ),
});

/** The additional options of a container runtime on a bare machine. */
const bareRuntime = (
  kubeadmComponents: KubeadmComponents,
  own: () => readonly Actor[],
): Pick<ContainerdOptions, 'loadProgram' | 'machineProcess' | 'hasNetwork'> => ({
  *loadProgram(spec) {
    yield* loadProgram(spec);
    // A Kubernetes component that this node can't run is looked up among the daemons.
    yield* daemonsModule.load();
  },
  *machineProcess(name, command, io) {
    const actor = own().find(({ component }) => component === name);
    if (!actor) return undefined;
    // Differs: a component whose image has a version that isn't simulated runs as the cluster's first version.
    actor.installedRelease = releaseInImage(name, io.spec.image.replace(/^.*:/, '')) ?? actor.engine.release;
    const { readConfiguration, readFlagsLeniently } = yield* configurationModule.load();
    const args = command.slice(command[0]?.startsWith('-') ? 0 : 1);
    const flags = actor.engine.leniency.ignoresComponentConfiguration
      ? readFlagsLeniently(actor, args, io)
      : yield* readConfiguration(actor, args, io, kubeadmComponents);
    if (typeof flags === 'number') return flags;
    const entered = kubeadmComponents.enter(actor, flags);
    return entered && name === 'etcd' ? { ...entered, health: etcdHealth } : entered;
  },
  hasNetwork: () => watchedDirectory(own()[0].machine, NETWORK_DIRECTORY).files.size > 0,
});
