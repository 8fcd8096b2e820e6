import { expect, test } from 'vitest';
import { type Topology, workers } from '../../src/protocol/index.ts';
import { canonicalJson } from '../../src/simulation/apimachinery/equality.ts';
import type { KubeObject } from '../../src/simulation/apimachinery/meta.ts';
import { Cluster } from '../../src/simulation/cluster/cluster.ts';
import { withDeterminismGuard } from '../harness/determinism-guard.ts';
import { runUntilDone } from '../harness/wait.ts';

const SECOND_US = 1_000_000;
const options = { count: 3, storage: true } as const;
const workload = { name: 'web', replicas: 12, image: 'nginx:1.27', cpu: '100m' } as const;

const labels = { app: 'web' };
const containers = [{ name: 'nginx', image: 'nginx:1.27', resources: { requests: { cpu: '100m' } } }];
const manifest = JSON.stringify({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web', labels },
  spec: { replicas: 12, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } },
});

function wait(cluster: Cluster, seconds: number): void {
  withDeterminismGuard(() => cluster.runUntil(cluster.nowUs + seconds * SECOND_US));
}

function create(topology: Topology): Cluster {
  const cluster = withDeterminismGuard(() => Cluster.create({ seed: 'running', topology, freeze: true }));
  wait(cluster, 60);
  return cluster;
}

function kubectl(cluster: Cluster, line: string, stdin?: string): void {
  withDeterminismGuard(() => {
    let exitCode: number | undefined;
    cluster.execute(
      { type: 'kubectl', line, ...(stdin === undefined ? {} : { stdin }) },
      (result) => (exitCode = result.exitCode),
    );
    runUntilDone(cluster, line, () => exitCode !== undefined, 600 * SECOND_US);
    expect(exitCode, line).toBe(0);
  });
}

const running = (hollow: boolean): Cluster => create(workers({ ...options, hollow, running: [workload] }));

/** Starts the same cluster empty, and then creates the same Deployment with kubectl. */
function applied(hollow: boolean): Cluster {
  const cluster = create(workers({ ...options, hollow }));
  kubectl(cluster, 'create -f -', manifest);
  kubectl(cluster, 'rollout status deployment web');
  wait(cluster, 60);
  return cluster;
}

/** Returns every object except Events, sorted, with random values and timestamps normalized. */
function described(cluster: Cluster): string[] {
  return cluster
    .objects()
    .filter(({ kind }) => kind !== 'Event')
    .map(plain)
    .sort((a, b) => (a < b ? -1 : 1));
}

function plain(object: KubeObject): string {
  return canonicalJson(object)
    .replaceAll(/"\d{4}-\d\d-\d\dT[\d:.]+Z"/g, '"<time>"')
    .replaceAll(/[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}/g, '<uid>')
    .replaceAll(/:\/\/[0-9a-f]{64}/g, '://<id>')
    .replaceAll(/"resourceVersion":"\d+"/g, '"resourceVersion":"<revision>"')
    .replaceAll(/(web-[0-9a-z]{8,10}|kube-api-access)-[0-9a-z]{5}"/g, '$1-<suffix>"')
    .replaceAll(/"10\.244\.\d+\.\d+/g, '"10.244.<n>.<n>');
}

const onNodes = (cluster: Cluster): Record<string, number> => {
  const counts: Record<string, number> = {};
  for (const { spec } of cluster.objects('pods')) counts[spec.nodeName] = (counts[spec.nodeName] ?? 0) + 1;
  return counts;
};

test('what runs already is what apply would have brought up: hollow nodes', () => {
  expect(described(running(true))).toEqual(described(applied(true)));
});

test('what runs already is what apply would have brought up, and behaves alike: real nodes', () => {
  const [a, b] = [running(false), applied(false)];
  expect(described(a)).toEqual(described(b));
  expect(onNodes(a)).toEqual({ 'node-1': 4, 'node-2': 4, 'node-3': 4 });
  for (const cluster of [a, b]) {
    cluster.execute({ type: 'fault', fault: 'power-off', target: 'node-2' });
    wait(cluster, 60);
    kubectl(cluster, 'set image deployment web nginx=nginx:1.28');
    wait(cluster, 600);
    cluster.execute({ type: 'fault', fault: 'power-on', target: 'node-2' });
    wait(cluster, 120);
  }
  // Generations are ignored, because the number of steps in a rollout depends on millisecond timing.
  const afterwards = (cluster: Cluster): string[] =>
    described(cluster).map((text) => text.replaceAll(/(eneration)":\d+/g, '$1":0'));
  expect(afterwards(a)).toEqual(afterwards(b));
});

test('what starts finds everything: nothing is made again, nothing is written but signs of life', () => {
  const cluster = withDeterminismGuard(() =>
    Cluster.create({
      seed: 'found',
      topology: workers({
        ...options,
        running: [workload, { name: 'cache', namespace: 'shop', replicas: 2, image: 'redis' }],
      }),
      freeze: true,
    }),
  );
  withDeterminismGuard(() => cluster.runUntil(0));
  const restored = cluster.store.revision;
  wait(cluster, 240);
  const written = new Set(
    cluster.store.eventsBetween(restored + 1, Infinity).map(({ type, kv }) => `${type} ${kv.key.split('/')[2]}`),
  );
  expect([...written].sort()).toEqual(['put events', 'put leases']);
});
