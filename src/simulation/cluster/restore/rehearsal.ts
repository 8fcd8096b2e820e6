import type { NodeSpec, RunningWorkload, Topology } from '../../../protocol/scenarios/topology.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { Client, resources } from '../../client-go/index.ts';
import { EtcdDisk } from '../../components/etcd/index.ts';
import { Engine, type Process } from '../../engine/index.ts';
import type { LazyModule } from '../../loading/lazy-module.ts';
import { releaseOf } from '../../versions/index.ts';
import { assemble, type Assembly } from '../assembly/assembly.ts';
import { clusterCidrOf } from '../assembly/node-programs.ts';
import { Supervisor } from '../assembly/supervisor.ts';

const SECOND_US = 1_000_000;
const SLICE_EVENTS = 500;
/** By this time, the nodes are Ready and have pod CIDRs. */
const SETTLED_US = 30 * SECOND_US;
/** A workload that isn't Ready by this time is treated as unable to run. */
const PATIENCE_US = 600 * SECOND_US;
/** A node's pod CIDR has 253 addresses. */
const PODS_PER_STAGE = 200;

/** Returns a workload's `namespace/name`. */
export const placeOf = ({ namespace = 'default', name }: RunningWorkload): string => `${namespace}/${name}`;

/**
 * Runs a small version of the cluster with one pod for each workload. The objects that it creates are the templates for
 * the full cluster. Each step does a bounded amount of work and yields 0, or a module that it waits for. Returns the small cluster.
 */
export function* rehearse(
  { seed, naming, leniency }: Engine,
  topology: Topology,
  examples: readonly NodeSpec[],
): Generator<number | LazyModule, { assembly: Assembly; endUs: number }, void> {
  const engine = new Engine({
    seed: `${seed}/rehearsal`,
    naming: naming.way,
    traceCapacity: 1_024,
    release: releaseOf(topology.kubernetesVersion),
    leniency,
  });
  const workloads = topology.running ?? [];
  const nodes = [...examples, ...stages(workloads.length, topology)];
  // Several control plane machines can't share an etcd that runs on one of them, so they keep their etcd members.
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

/** Yields 0 because the rehearsal doesn't count as progress. */
function* run(engine: Engine, untilUs: number): Generator<number | LazyModule, void, void> {
  let missing: LazyModule | undefined;
  engine.onMissingModule = (module) => void (missing = module);
  // A step ends after the same event whether or not it had to wait.
  for (let end = engine.events + SLICE_EVENTS; !engine.runUntil(untilUs, end - engine.events);) {
    if (!engine.isHeld) end += SLICE_EVENTS;
    yield engine.isHeld ? missing! : 0;
  }
}

/** Returns extra nodes that have room for all workloads. */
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

/** Returns the Deployment that `kubectl create deployment` would create. */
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

/**
 * Returns the image's name without its repository and tag. Source: kubernetes v1.32 kubectl
 * pkg/cmd/create/create_deployment.go, buildPodSpec.
 */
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
