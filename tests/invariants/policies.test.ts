import { expect, test } from 'vitest';
import { workers } from '../../src/protocol/index.ts';
import type { KubeObject } from '../../src/simulation/apimachinery/meta.ts';
import { RandomStream } from '../../src/simulation/engine/random.ts';
import { runningKernel } from '../../src/simulation/linux/index.ts';
import { World } from '../harness/world.ts';
import { type Connection, isAllowed, type Party, type Policy } from './policy-oracle.ts';
import { randomLabels, randomPolicy } from './random-policies.ts';

const SECOND_US = 1_000_000;
/** An allowed connection is established within this time. */
const PATIENCE_US = SECOND_US / 2;
const namespaces = ['default', 'red', 'blue'];
const ports = { http: { port: 8080, protocol: 'TCP' }, names: { port: 53, protocol: 'UDP' } } as const;
const doors = [
  { port: 80, protocol: 'TCP' },
  { port: 8080, protocol: 'TCP' },
  { port: 9000, protocol: 'TCP' },
  { port: 53, protocol: 'UDP' },
] as const;

const apply = (world: World, items: readonly object[]): void => {
  const manifest = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
  const { exitCode } = world.execute({ type: 'kubectl', line: 'kubectl apply -f -', stdin: manifest });
  expect(exitCode, manifest).toBe(0);
};

/** Creates nine pods in three namespaces, on hollow nodes whose pods accept connections on every port. */
function begin(random: RandomStream, seed: string): { readonly world: World; readonly parties: readonly Party[] } {
  const world = new World('');
  world.create({ ...workers({ count: 3, hollow: true }), networkPlugin: 'policy' }, seed);
  const labelled = namespaces.map((name) => ({
    name,
    labels: { ...randomLabels(random), 'kubernetes.io/metadata.name': name },
  }));
  apply(
    world,
    labelled.map((metadata) => ({ apiVersion: 'v1', kind: 'Namespace', metadata })),
  );
  const planned = Array.from({ length: 9 }, (_, index) => ({
    ...labelled[index % 3]!,
    pod: `pod-${index}`,
    podLabels: randomLabels(random),
  }));
  const listed = Object.entries(ports).map(([name, { port, protocol }]) => ({ name, containerPort: port, protocol }));
  apply(
    world,
    planned.map(({ name, pod, podLabels }) => ({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: pod, namespace: name, labels: podLabels },
      spec: { containers: [{ name: 'main', image: 'nginx:1.27', ports: listed }] },
    })),
  );
  world.advance(20 * SECOND_US);
  const { stdout } = world.execute({ type: 'kubectl', line: 'kubectl get pods -A -o json' });
  const pods = (JSON.parse(stdout) as { items: KubeObject[] }).items;
  const ipOf = (name: string): string => pods.find(({ metadata }) => metadata.name === name)!.status!.podIP;
  const parties = planned.map(({ name, labels, pod, podLabels }) => ({
    name: pod,
    namespace: name,
    namespaceLabels: labels,
    labels: podLabels,
    ip: ipOf(pod),
    ports,
  }));
  return { world, parties };
}

/** Opens all connections at once, each from its pod's network namespace. Returns which ones were allowed. */
function open(world: World, connections: readonly Connection[]): boolean[] {
  const passed = connections.map(() => false);
  const kernels = ['control-plane', 'node-1', 'node-2', 'node-3'].flatMap(
    (node) => runningKernel(world.cluster.findActor(`${node}/cni`)!.machine) ?? [],
  );
  connections.forEach(({ from, to, port, protocol }, index) => {
    const kernel = kernels.find(({ namespaces: own }) => own.at(from.ip))!;
    kernel.actor.spawn(
      (function* () {
        const packet = { ip: to.ip, port, protocol };
        const reply = yield* kernel.routing.send(kernel.namespaces.at(from.ip)!.name, packet, '', PATIENCE_US);
        passed[index] = (reply as { readonly outcome: string }).outcome !== 'timeout';
      })(),
    );
  });
  world.advance(SECOND_US);
  return passed;
}

test('what random policies let through is what their text says', () => {
  const counts = { open: 0, stopped: 0 };
  for (let seed = 1; seed <= 4; seed++) {
    const random = new RandomStream(`policies-${seed}`);
    const { world, parties } = begin(random, `policies-${seed}`);
    const connections = parties.flatMap((from) =>
      parties.flatMap((to) => doors.map((door) => ({ from, to, ...door }))),
    );
    const policies = new Map<string, Policy>();
    const addresses = parties.map(({ ip }) => ip);
    for (let round = 0; round < 12; round++) {
      const changed = Array.from({ length: 3 }, () => {
        const name = `policy-${random.int(6)}`;
        return randomPolicy(random, name, namespaces[random.int(3)]!, addresses);
      });
      for (const policy of changed) {
        const { name, namespace } = policy.metadata;
        // Delete the old policy first, because applying over it would keep its defaulted policyTypes.
        world.execute({
          type: 'kubectl',
          line: `kubectl delete networkpolicy ${name} -n ${namespace} --ignore-not-found`,
        });
        policies.set(`${namespace}/${name}`, policy);
        apply(world, [{ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', ...policy }]);
      }
      world.advance(SECOND_US);
      const expected = connections.map((connection) => isAllowed([...policies.values()], connection));
      const found = open(world, connections);
      const wrong = connections.filter((_, index) => found[index] !== expected[index]);
      expect(wrong, `seed ${seed}, round ${round}: ${JSON.stringify([...policies.values()])}`).toEqual([]);
      for (const passes of expected) counts[passes ? 'open' : 'stopped']++;
    }
  }
  // Both outcomes must be common, or the test proves nothing.
  expect(Math.min(counts.open, counts.stopped)).toBeGreaterThan(2_000);
}, 300_000);
