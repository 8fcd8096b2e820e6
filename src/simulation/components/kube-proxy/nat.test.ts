import { expect, test } from 'vitest';
import type { Flow } from '../../linux/index.ts';
import { Services } from './backend.ts';
import { ServiceNat } from './nat.ts';
import type { SyncedService } from './service-ports.ts';

function nat(spec: object, ...addresses: string[]) {
  const service = {
    metadata: { namespace: 'default', name: 'web' },
    spec: { clusterIP: '10.96.0.5', ports: [{ port: 80, protocol: 'TCP', nodePort: 30_080 }], ...spec },
  };
  const endpoints = addresses.map((ip, i) => ({ addresses: [ip], conditions: { ready: true }, nodeName: `node-${i}` }));
  const synced = { service, slices: [{ ports: [{ name: '', port: 8080 }], endpoints }] } as unknown as SyncedService;
  const clock = { nowUs: 0 };
  const services = new Services(
    { nodeName: 'node-1', nodeIP: '172.18.0.4', clusterCidr: '10.244.0.0/16' },
    () => clock.nowUs,
  );
  services.set('default/web', synced);
  const rules = new ServiceNat(services, undefined);
  let turn = 0;
  const send = (flow: Partial<Flow> = {}) =>
    rules.translate(
      { ip: '10.96.0.5', port: 80, protocol: 'tcp', source: '10.244.9.9', local: false, forwarded: false, ...flow },
      (bound) => turn++ % bound,
    );
  return { send, clock, services, synced };
}

test('a Service leads to each of its endpoints, another port of it to nobody', () => {
  const { send } = nat({}, '10.244.0.2', '10.244.1.2');
  expect([send(), send()]).toMatchObject([
    { ip: '10.244.0.2', port: 8080 },
    { ip: '10.244.1.2', port: 8080 },
  ]);
  expect(send({ port: 81 })).toBeUndefined();
  expect(send({ protocol: 'udp' })).toBeUndefined();
});

test('a Service without endpoints refuses', () => {
  expect(nat({}).send()).toBe('reject');
});

test('a node port answers on the node; under Local only with pods of its own for those who come from elsewhere', () => {
  const port = { ip: '172.18.0.4', port: 30_080, local: true };
  expect(nat({}, '10.244.0.2').send(port)).toMatchObject({ ip: '10.244.0.2' });
  expect(nat({}, '10.244.0.2').send({ ...port, local: false })).toBeUndefined();
  const local = nat({ externalTrafficPolicy: 'Local' }, '10.244.0.2', '10.244.1.2');
  expect([1, 2, 3].map(() => (local.send({ ...port, forwarded: true }) as { ip: string }).ip)).toEqual([
    '10.244.1.2',
    '10.244.1.2',
    '10.244.1.2',
  ]);
  expect(nat({ externalTrafficPolicy: 'Local' }, '10.244.0.2').send({ ...port, forwarded: true })).toBe('drop');
  expect(nat({ externalTrafficPolicy: 'Local' }, '10.244.0.2').send(port)).toMatchObject({ ip: '10.244.0.2' });
});

test('affinity leads a client to the same endpoint until it was silent for long', () => {
  const { send, clock } = nat(
    { sessionAffinity: 'ClientIP', sessionAffinityConfig: { clientIP: { timeoutSeconds: 60 } } },
    '10.244.0.2',
    '10.244.1.2',
  );
  const first = send();
  expect(send()).toEqual(first);
  expect(send({ source: '10.244.9.8' })).not.toEqual(first);
  clock.nowUs = 61_000_000;
  expect([send({ source: '10.244.9.7' }), send()]).not.toEqual([first, first]);
});

test('what no endpoint may serve is refused when there is none at all, and dropped when policy forbids the others', () => {
  expect(nat({ internalTrafficPolicy: 'Local' }, '10.244.0.2', '10.244.1.2').send()).toMatchObject({
    ip: '10.244.1.2',
  });
  expect(nat({ internalTrafficPolicy: 'Local' }, '10.244.0.2').send()).toBe('drop');
  expect(nat({ internalTrafficPolicy: 'Local' }).send()).toBe('reject');
});

test.each<[string, (synced: SyncedService) => SyncedService | undefined, string]>([
  ['is deleted', () => undefined, '10.244.1.2'],
  ['loses its endpoints', (synced) => ({ ...synced, slices: [] }), '10.244.1.2'],
  ['has no affinity', () => nat({}, '10.244.0.2', '10.244.1.2').synced, '10.244.1.2'],
  ['loses only another endpoint', () => nat({ sessionAffinity: 'ClientIP' }, '10.244.0.2').synced, '10.244.0.2'],
])("a client's endpoint after its Service %s for a while", (_, changed, ip) => {
  const { send, services, synced } = nat({ sessionAffinity: 'ClientIP' }, '10.244.0.2', '10.244.1.2');
  expect(send()).toMatchObject({ ip: '10.244.0.2' });
  services.set('default/web', changed(synced));
  services.set('default/web', synced);
  expect(send()).toMatchObject({ ip });
});
