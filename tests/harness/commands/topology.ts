import {
  type Autoscaler,
  type ControlPlaneReplicas,
  type EtcdMembers,
  type IpvsScheduler,
  type NetworkPlugin,
  type ProxyMode,
  type RuntimeName,
  type Topology,
  workers,
} from '../../../src/protocol/scenarios/topology.ts';
import { type Command, options } from '../command.ts';

/**
 * Creates a new cluster and runs it for 30 s:
 * `topology workers=3 seed=x cpu=4 memory=8Gi zones=a,b bare hollow storage metrics dns cloud autoscaler=3-10 ingress
 * gateway control-plane-node=no control-planes=3 etcd=3 runtimes=containerd,docker proxy=ipvs scheduler=lc
 * network=policy version=1.34`
 */
export const topology: Command = {
  name: 'topology',
  run(world, args) {
    const given = options(args);
    const count = Number(given.get('workers') ?? 3);
    const proxy = {
      ...(given.has('proxy') ? { proxyMode: given.get('proxy') as ProxyMode } : {}),
      ...(given.has('scheduler') ? { ipvsScheduler: given.get('scheduler') as IpvsScheduler } : {}),
      ...(given.has('network') ? { networkPlugin: given.get('network') as NetworkPlugin } : {}),
    };
    world.create(
      {
        ...proxy,
        ...(args.includes('bare') ? { bare: true } : {}),
        ...withRuntimes(
          given.get('runtimes')?.split(',') as RuntimeName[] | undefined,
          workers({
            count,
            kubernetesVersion: given.get('version') as Topology['kubernetesVersion'],
            hollow: args.includes('hollow'),
            storage: args.includes('storage'),
            metrics: args.includes('metrics'),
            dns: args.includes('dns'),
            ingress: args.includes('ingress'),
            gateway: args.includes('gateway'),
            cloud: args.includes('cloud'),
            autoscaler: autoscalerOf(given.get('autoscaler')),
            controlPlaneNode: given.get('control-plane-node') !== 'no',
            replicas: given.has('control-planes')
              ? (Number(given.get('control-planes')) as ControlPlaneReplicas)
              : undefined,
            etcdMembers: given.has('etcd') ? (Number(given.get('etcd')) as EtcdMembers) : undefined,
            cpu: given.get('cpu'),
            memory: given.get('memory'),
            pods: given.has('pods') ? Number(given.get('pods')) : undefined,
            zones: given.get('zones')?.split(','),
          }),
        ),
      },
      given.get('seed') ?? 'page',
    );
    return '';
  },
};

/** Parses the minimum and maximum node count, such as `3-10`. */
function autoscalerOf(bounds: string | undefined): Autoscaler | undefined {
  if (bounds === undefined) return undefined;
  const [min, max] = bounds.split('-').map(Number);
  return { min, max };
}

/** Assigns the runtimes to the nodes round-robin. */
function withRuntimes(runtimes: readonly RuntimeName[] | undefined, topology: Topology): Topology {
  return runtimes
    ? { ...topology, nodes: topology.nodes.map((node, i) => ({ ...node, runtime: runtimes[i % runtimes.length] })) }
    : topology;
}
