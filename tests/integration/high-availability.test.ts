import { expect, test } from 'vitest';
import { type Topology, workers } from '../../src/protocol/index.ts';
import { Client, isFailure, resources } from '../../src/simulation/client-go/index.ts';
import { Cluster } from '../../src/simulation/cluster/cluster.ts';
import type { Actor } from '../../src/simulation/engine/index.ts';
import { withDeterminismGuard } from '../harness/determinism-guard.ts';

const SECOND_US = 1_000_000;
const three = workers({ count: 3, replicas: 3 });

function create(topology: Topology = three): Cluster {
  const cluster = withDeterminismGuard(() => Cluster.create({ seed: 'high', topology, freeze: true }));
  wait(cluster, 40);
  return cluster;
}

function wait(cluster: Cluster, seconds: number): void {
  withDeterminismGuard(() => cluster.runUntil(cluster.nowUs + seconds * SECOND_US));
}

/** Lists the ConfigMap names on one API server. `resourceVersion` selects its watch cache or the latest data. */
function namesAt(cluster: Cluster, server: Actor, resourceVersion: string): string[] {
  let names: string[] = [];
  const { kubectl } = cluster.assembly;
  const client = new Client(kubectl, () => server, { user: 'kubernetes-admin', userAgent: 'test' });
  kubectl.spawn(
    (function* () {
      const list = yield* client.resource(resources.configMaps).list('default', { query: { resourceVersion } });
      if (!isFailure(list)) names = list.items.map(({ metadata }) => metadata.name!);
    })(),
  );
  wait(cluster, 1);
  return names;
}

const readiness = (cluster: Cluster): string[] =>
  cluster
    .objects('nodes')
    .map(({ status }) => status.conditions.find(({ type }: { type: string }) => type === 'Ready').status as string);
const connectedTo = (server: Actor): string[] =>
  [...server.streams].filter((stream) => stream.server === server).map(({ client }) => client.id);

test('what one API server wrote, all of them answer', () => {
  const cluster = create();
  const { apiservers, kubectl } = cluster.assembly;
  for (const [index, server] of apiservers.entries()) {
    const client = new Client(kubectl, () => server, { user: 'kubernetes-admin', userAgent: 'test' });
    kubectl.spawn(
      client
        .resource(resources.configMaps)
        .create({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { namespace: 'default', name: `written-${index}` } }),
    );
  }
  wait(cluster, 1);
  const all = ['kube-root-ca.crt', 'written-0', 'written-1', 'written-2'];
  for (const server of apiservers)
    expect([namesAt(cluster, server, '0'), namesAt(cluster, server, '')]).toEqual([all, all]);
});

test.each(['stop', 'freeze', 'power-off'] as const)(
  '%s an API server: its clients are with the others within seconds, and no other node is ever thought lost',
  (fault) => {
    const cluster = create();
    const [first, ...others] = cluster.assembly.apiservers;
    const before = connectedTo(first).filter((client) => !client.startsWith('control-plane/'));
    expect(before.length).toBeGreaterThan(0);
    cluster.execute({ type: 'fault', fault, target: fault === 'power-off' ? 'control-plane' : first.id });
    wait(cluster, 12);
    expect(others.flatMap(connectedTo)).toEqual(expect.arrayContaining([...new Set(before)]));
    for (let seconds = 0; seconds < 120; seconds += 10) {
      wait(cluster, 10);
      expect(readiness(cluster).filter((ready) => ready !== 'True').length).toBeLessThanOrEqual(
        fault === 'power-off' ? 1 : 0,
      );
    }
  },
);

test('a cluster that ran before has all its control planes from the first second', () => {
  const cluster = withDeterminismGuard(() =>
    Cluster.create({
      seed: 'high',
      topology: { ...three, running: [{ name: 'web', replicas: 6, image: 'nginx:1.27' }] },
      freeze: true,
    }),
  );
  wait(cluster, 2);
  expect(readiness(cluster)).toEqual(Array.from({ length: 6 }, () => 'True'));
  wait(cluster, 60);
  expect([
    readiness(cluster).every((ready) => ready === 'True'),
    cluster.objects('pods').filter(({ status }) => status.phase === 'Running').length,
  ]).toEqual([true, 6]);
});
