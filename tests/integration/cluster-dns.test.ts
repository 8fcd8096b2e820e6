import { expect, test } from 'vitest';
import { workers } from '../../src/protocol/scenarios/topology.ts';
import { isMessage } from '../../src/simulation/engine/index.ts';
import { World } from '../harness/world.ts';

test('a name is asked for in packets that one can see, in the order of the search list', () => {
  const world = new World('');
  world.create(workers({ count: 1, dns: true }), 'dns');
  const kubectl = (line: string): string => {
    const { stdout, stderr } = world.execute({ type: 'kubectl', line });
    return stdout + stderr;
  };
  kubectl('create deployment web --image=nginx');
  kubectl('expose deployment web --port=80');
  kubectl('run client --image=busybox --command -- sleep 3600');
  kubectl('wait pods --all --for=condition=Ready --timeout=60s');
  world.advance(2_000_000);
  const { trace } = world.cluster.engine;
  const from = trace.next;
  expect(kubectl('exec client -- wget -qO- web.default')).toContain('Welcome to nginx!');
  const packets = trace
    .range(from, trace.next)
    .filter((span) => isMessage(span) && span.kind === 'packet' && span.from === 'node-1/linux');
  expect(packets.map((span) => `${span.method} ${span.about}`)).toEqual([
    'UDP :53 A web.default.default.svc.cluster.local. pods/default/client',
    'UDP :53 A web.default.svc.cluster.local. pods/default/client',
  ]);
});

test('CoreDNS ends with the power of its machine, and answers again when that is back', () => {
  const world = new World('');
  world.create(workers({ count: 1, dns: true, controlPlaneNode: false }), 'power');
  const { actors } = world.cluster.assembly.hosts.get('node-1')!.machine;
  const servers = (): number => actors.filter(({ component }) => component === 'coredns').length;
  expect(servers()).toBe(2);
  world.execute({ type: 'fault', fault: 'power-off', target: 'node-1' });
  expect([servers(), actors.some(({ state }) => state === 'running')]).toEqual([0, false]);
  world.execute({ type: 'fault', fault: 'power-on', target: 'node-1' });
  world.advance(60_000_000);
  expect(servers()).toBe(2);
  world.execute({ type: 'kubectl', line: 'run client --image=busybox --command -- sleep 3600' });
  world.execute({ type: 'kubectl', line: 'wait pod/client --for=condition=Ready --timeout=60s' });
  expect(
    world.execute({ type: 'kubectl', line: 'exec client -- nslookup -type=a kubernetes.default.svc.cluster.local' })
      .stdout,
  ).toContain('Address: 10.96.0.1');
});
