import type { NodeSpec, RunningWorkload, Topology } from '../../../protocol/topology.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { Client, resources } from '../../client-go/index.ts';
import { EtcdDisk } from '../../components/etcd/index.ts';
import { Engine, type Process } from '../../engine/index.ts';
import { assemble, type Assembly } from '../assembly/assembly.ts';
import { clusterCidrOf } from '../assembly/node-programs.ts';
import { Supervisor } from '../assembly/supervisor.ts';

const SECOND_US = 1_000_000;
const SLICE_EVENTS = 500;
/** By then nodes are Ready and have their networks. */
const SETTLED_US = 30 * SECOND_US;
/** An image that is not up by then does not run. */
const PATIENCE_US = 600 * SECOND_US;
/** A node's network has 253 addresses. */
const PODS_PER_STAGE = 200;

/** How a workload is known in etcd. */
export const placeOf = ({ namespace = 'default', name }: RunningWorkload): string => `${namespace}/${name}`;

/**
 * A small cluster like the one that is wanted, in which each workload has come up with one Pod: what the simulation made there is the pattern
 * for all others. Steps do a bounded piece of work and yield 0; the value is the cluster as it stands at the end.
 */
export function* rehearse(
  { seed, naming }: Engine,
  topology: Topology,
  examples: readonly NodeSpec[],
): Generator<number, { assembly: Assembly; endUs: number }, void> {
  const engine = new Engine({ seed: `${seed}/rehearsal`, naming: naming.way, traceCapacity: 1_024 });
  const workloads = topology.running ?? [];
  const nodes = [...examples, ...stages(workloads.length, topology)];
  // Several control planes are nodes of the cluster too, and they cannot share an etcd that is on one of them.
  const controlPlane =
    topology.controlPlane.replicas === 3
      ? topology.controlPlane
      : { ...topology.controlPlane, etcdMembers: 1 as const };
  const assembly = assemble(engine, { ...topology, controlPlane, nodes, running: undefined }, clusterCidrOf(topology));
  new Supervisor(engine, topology.hollow ?? false).bootAll(assembly.hosts.values());
  yield* run(engine, SETTLED_US);
  assembly.kubectl.start();
  assembly.kubectl.spawn(create(assembly, workloads));
  const { store } = EtcdDisk.of(assembly.etcd.machine);
  const isUp = (workload: RunningWorkload): boolean =>
    isComplete(store.get(`/registry/deployments/${placeOf(workload)}`)?.value as KubeObject | undefined);
  while (engine.nowUs < PATIENCE_US && !workloads.every(isUp)) yield* run(engine, engine.nowUs + SECOND_US);
  return { assembly, endUs: engine.nowUs };
}

/** Nothing of the real cluster is done yet. */
function* run(engine: Engine, untilUs: number): Generator<number, void, void> {
  while (!engine.runUntil(untilUs, SLICE_EVENTS)) yield 0;
}

/** Nodes with room for every workload at once. */
function stages(workloads: number, { nodes }: Topology): NodeSpec[] {
  const zone = nodes[0]?.zone ?? 'stage';
  return Array.from({ length: Math.ceil(workloads / PODS_PER_STAGE) }, (_, i) => ({
    name: `rehearsal-stage-${i}`,
    zone,
    cpu: '1M',
    memory: '1Pi',
    pods: 250,
  }));
}

function* create({ kubectl, apiserver }: Assembly, workloads: readonly RunningWorkload[]): Process<void> {
  const client = new Client(kubectl, () => apiserver, { user: 'kubernetes-admin', userAgent: 'kubectl', qps: -1 });
  const query = { fieldManager: 'kubectl-create' };
  for (const namespace of new Set(workloads.map((workload) => workload.namespace ?? 'default'))) {
    yield* client
      .resource(resources.namespaces)
      .create({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } }, { query });
  }
  for (const workload of workloads)
    yield* client.resource(resources.deployments).create(deployment(workload) as never, { query });
}

/** As `kubectl create deployment` writes it. */
function deployment({ name, namespace = 'default', image, cpu, memory }: RunningWorkload): KubeObject {
  const labels = { app: name };
  const requests = { ...(cpu === undefined ? {} : { cpu }), ...(memory === undefined ? {} : { memory }) };
  const container = {
    name: containerName(image),
    image,
    resources: Object.keys(requests).length > 0 ? { requests } : {},
  };
  const spec = {
    replicas: 1,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [container] } },
  };
  return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name, namespace, labels }, spec };
}

/** The image's own name without repository and tag. Source: kubernetes v1.32 kubectl pkg/cmd/create/create_deployment.go, buildPodSpec. */
function containerName(image: string): string {
  const [last] = image.slice(image.lastIndexOf('/') + 1).split(/[:@]/);
  return last.toLowerCase().replace(/[^a-z0-9-]/g, '') || 'app';
}

function isComplete(deployment: KubeObject | undefined): boolean {
  const { availableReplicas, conditions = [] } = deployment?.status ?? {};
  return (
    availableReplicas === 1 &&
    conditions.some(
      ({ type, reason }: { type: string; reason: string }) =>
        type === 'Progressing' && reason === 'NewReplicaSetAvailable',
    )
  );
}
