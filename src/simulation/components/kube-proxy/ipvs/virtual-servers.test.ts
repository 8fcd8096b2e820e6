import { expect, test } from 'vitest';
import type { Flow } from '../../../linux/index.ts';
import { Services } from '../backend.ts';
import type { SyncedService } from '../service-ports.ts';
import type { SchedulerName } from './schedulers.ts';
import { VirtualServers } from './virtual-servers.ts';

function ipvs(spec: object, scheduler: SchedulerName, ...addresses: string[]) {
  const service = {
    metadata: { namespace: 'default', name: 'web' },
    spec: { clusterIP: '10.96.0.5', ports: [{ port: 80, protocol: 'TCP', nodePort: 30_080 }], ...spec },
  };
  const clock = { nowUs: 0 };
  const services = new Services(
    { nodeName: 'node-1', nodeIP: '172.18.0.4', clusterCidr: '10.244.0.0/16' },
    () => clock.nowUs,
  );
  const endpoints = (...ips: string[]): void => {
    const list = ips.map((ip) => ({
      addresses: [ip],
      conditions: { ready: true },
      nodeName: `node-${ip.split('.')[2]}`,
    }));
    services.set('default/web', {
      service,
      slices: [{ ports: [{ name: '', port: 8080 }], endpoints: list }],
    } as unknown as SyncedService);
  };
  endpoints(...addresses);
  const servers = new VirtualServers(services, scheduler);
  const send = (flow: Partial<Flow> = {}): string => {
    const verdict = servers.translate({
      ip: '10.96.0.5',
      port: 80,
      protocol: 'tcp',
      source: '10.244.1.9',
      local: false,
      forwarded: false,
      ...flow,
    });
    return typeof verdict === 'object' ? verdict.ip : String(verdict);
  };
  const listed = () =>
    servers.list(services.ports)[0]!.servers.map(({ ip, weight, inactive }) => [ip, weight, inactive]);
  return { send, clock, endpoints, listed };
}

test('rr sends connections to each endpoint in turn', () => {
  const { send } = ipvs({}, 'rr', '10.244.1.2', '10.244.2.2', '10.244.0.2');
  expect([1, 2, 3, 4].map(() => send())).toEqual(['10.244.0.2', '10.244.1.2', '10.244.2.2', '10.244.0.2']);
});

test('lc prefers a newcomer, sh keeps a client where its address leads', () => {
  const busy = ipvs({}, 'lc', '10.244.1.2');
  busy.send({ connections: 5 });
  busy.endpoints('10.244.1.2', '10.244.2.2');
  expect([1, 2, 3, 4, 5].map(() => busy.send())).toEqual(Array<string>(5).fill('10.244.2.2'));
  const { send } = ipvs({}, 'sh', '10.244.1.2', '10.244.2.2', '10.244.3.2');
  const homes = Array.from({ length: 50 }, (_, i) => [
    send({ source: `10.244.1.${i}` }),
    send({ source: `10.244.1.${i}` }),
  ]);
  for (const [first, again] of homes) expect(again).toBe(first);
  expect(new Set(homes.flat()).size).toBe(3);
});

test('an endpoint that goes has weight 0 until its connections are forgotten', () => {
  const { send, endpoints, listed, clock } = ipvs({}, 'rr', '10.244.1.2', '10.244.2.2');
  send();
  send();
  endpoints('10.244.1.2');
  expect(listed()).toEqual([
    ['10.244.1.2', 1, 1],
    ['10.244.2.2', 0, 1],
  ]);
  expect([send(), send()]).toEqual(['10.244.1.2', '10.244.1.2']);
  clock.nowUs = 120_000_000;
  expect(listed()).toEqual([['10.244.1.2', 1, 0]]);
});

test('without endpoints, and at a port that no Service has, connections are refused', () => {
  expect(ipvs({}, 'rr').send()).toBe('reject');
  expect(ipvs({}, 'rr', '10.244.1.2').send({ port: 81 })).toBe('reject');
  expect(ipvs({}, 'rr', '10.244.1.2').send({ ip: '10.96.0.6' })).toBe('undefined');
});

test('under Local a node port takes the pods of the node; without one only those inside get an answer', () => {
  const port = { ip: '172.18.0.4', port: 30_080, local: true };
  expect(
    ipvs({ externalTrafficPolicy: 'Local' }, 'rr', '10.244.1.2', '10.244.2.2').send({ ...port, forwarded: true }),
  ).toBe('10.244.1.2');
  const away = ipvs({ externalTrafficPolicy: 'Local' }, 'rr', '10.244.2.2');
  expect([away.send({ ...port, forwarded: true }), away.send(port)]).toEqual(['drop', '10.244.2.2']);
});

test('a persistent client stays with its endpoint until it was silent for long', () => {
  const { send, clock } = ipvs(
    { sessionAffinity: 'ClientIP', sessionAffinityConfig: { clientIP: { timeoutSeconds: 60 } } },
    'rr',
    '10.244.1.2',
    '10.244.2.2',
  );
  expect([send(), send(), send({ source: '10.244.1.8' })]).toEqual(['10.244.1.2', '10.244.1.2', '10.244.2.2']);
  clock.nowUs = 61_000_000;
  expect([send({ source: '10.244.1.7' }), send()]).toEqual(['10.244.1.2', '10.244.2.2']);
});
