import * as fc from 'fast-check';
import { freshSession } from '../../src/protocol/sessions/fresh-session.ts';
import { workers, type Topology } from '../../src/protocol/scenarios/topology.ts';
import { openCluster, type ClusterTab } from './cluster-tab.ts';
import { openTab, type Tab } from './tab.ts';
import { createAppStore } from '../../src/app/state/index.ts';

export type TestCluster = Tab & ClusterTab;

/** Opens a settled cluster as the page's store, with its clock paused. */
export async function startCluster(topology?: Topology, seed = '1'): Promise<TestCluster> {
  const tab = await openTab({ first: freshSession(seed, topology) }, createAppStore);
  return { ...tab, ...openCluster(tab) };
}

const WORDS = ['api', 'checkout', 'recommendation', 'inventory', 'gateway', 'primary', 'replica', 'notifications'];

const workload = fc.record({
  words: fc.array(fc.constantFrom(...WORDS), { minLength: 1, maxLength: 2 }),
  kind: fc.constantFrom('Deployment', 'Deployment', 'Deployment', 'StatefulSet', 'Job'),
  replicas: fc.constantFrom(0, 1, 1, 2, 2, 3, 7),
  cpu: fc.constantFrom('0', '50m', '250m', '500m', '1', '9'),
  trouble: fc.constantFrom('none', 'none', 'none', 'none', 'image', 'crash'),
  hasService: fc.boolean(),
  hasConfig: fc.boolean(),
  namespace: fc.constantFrom('default', 'default', 'default', 'a-namespace-with-a-long-name'),
});
type Workload = typeof workload extends fc.Arbitrary<infer Value> ? Value : never;

/** Other ways to write the same workload. They're used in turn, so that a small cluster has them too. */
const STYLES = [
  { limit: '2e9', mountPath: '/data', sidecar: 'initContainers' },
  { limit: undefined, mountPath: '/data', sidecar: undefined },
  { limit: '1.5Gi', mountPath: '/data/', sidecar: 'containers' },
  { limit: '500M', mountPath: '/data/', sidecar: undefined },
] as const;

function objectsOf(
  name: string,
  at: number,
  { kind, replicas, cpu, trouble, hasService, hasConfig, namespace }: Workload,
) {
  const { limit, mountPath, sidecar } = STYLES[at % STYLES.length]!;
  const mounts = kind === 'StatefulSet' && { volumeMounts: [{ name: 'data', mountPath }] };
  const helper = { name: 'sidecar', image: 'busybox', command: ['sleep', '9999'], ...mounts };
  const [metadata, labels] = [{ name, namespace }, { app: name }];
  const container = {
    name: 'main',
    image: trouble === 'image' ? 'nginx:no-such-tag' : kind === 'Job' || trouble === 'crash' ? 'busybox' : 'nginx',
    ...(trouble === 'crash' && { command: ['sh', '-c', 'exit 1'] }),
    resources: { requests: { cpu, memory: '64Mi' }, limits: { memory: limit } },
    readinessProbe: { tcpSocket: { port: 80 } },
    ...(hasConfig && { envFrom: [{ configMapRef: { name } }] }),
    ...mounts,
  };
  const template = {
    metadata: { labels },
    spec: {
      containers: sidecar === 'containers' ? [container, helper] : [container],
      ...(sidecar === 'initContainers' && { initContainers: [{ ...helper, restartPolicy: 'Always' }] }),
      ...(kind === 'Job' && { restartPolicy: 'Never' }),
    },
  };
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const spec = {
    template,
    ...(kind !== 'Job' && { replicas, selector: { matchLabels: labels } }),
    ...(kind === 'StatefulSet' && {
      serviceName: name,
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
    }),
  };
  return [
    ...(hasConfig ? [{ apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { COLOR: 'blue' } }] : []),
    { apiVersion: kind === 'Job' ? 'batch/v1' : 'apps/v1', kind, metadata, spec },
    ...(hasService
      ? [{ apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port: 80 }] } }]
      : []),
  ];
}

/** Builds a cluster with long names, workloads in trouble and up to two faults. The same seed gives the same cluster. */
export async function randomCluster(seed: number, nodes: number, workloads: number): Promise<TestCluster> {
  const plan = fc.record({
    workloads: fc.array(workload, { minLength: workloads, maxLength: workloads }),
    prefix: fc.constantFrom('', 'bookshop-production-'),
    nodePrefix: fc.constantFrom('', 'gke-production-default-pool-'),
    zones: fc.constantFrom(['zone-a'], ['zone-a', 'zone-b'], ['europe-west1-b', 'europe-west1-c', 'europe-west1-d']),
    faults: fc.array(fc.tuple(fc.constantFrom('power-off', 'fill-memory'), fc.nat(nodes - 1)), { maxLength: 2 }),
    seconds: fc.constantFrom(5, 70),
  });
  const { prefix, nodePrefix, zones, faults, seconds, ...rest } = (
    await fc.sample(fc.noBias(plan), { seed, numRuns: 1 })
  )[0]!;
  const usual = workers({ count: nodes, zones, storage: true, metrics: true, dns: true });
  const topology = { ...usual, nodes: usual.nodes.map((node) => ({ ...node, name: nodePrefix + node.name })) };
  const cluster = await startCluster(topology, String(seed));
  await cluster.kubectl('kubectl create namespace a-namespace-with-a-long-name');
  const objects = rest.workloads.flatMap((one, at) => objectsOf(`${prefix}${one.words.join('-')}-${at}`, at, one));
  await cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }));
  await cluster.wait(30);
  for (const [fault, at] of faults) await cluster.run({ type: 'fault', fault, target: topology.nodes[at]!.name });
  await cluster.wait(seconds);
  return cluster;
}
