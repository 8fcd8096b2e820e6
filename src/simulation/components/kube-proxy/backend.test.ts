import { expect, test } from 'vitest';
import { Services } from './backend.ts';
import type { SyncedService } from './service-ports.ts';

const node = { nodeName: 'node-1', nodeIP: '172.18.0.4', clusterCidr: '10.244.0.0/16' };

function synced(name: string, clusterIP: string, nodePort: number, onRead = (): unknown => 0): SyncedService {
  const service = { metadata: { namespace: 'default', name }, spec: { clusterIP, ports: [{ port: 80, nodePort }] } };
  return {
    slices: [],
    get service() {
      onRead();
      return service as SyncedService['service'];
    },
  };
}

function nameAt(services: Services, ip: string, port: number): string | undefined {
  const found = services.find({ ip, port, protocol: 'tcp', source: '', local: ip === node.nodeIP, forwarded: false });
  return typeof found === 'object' ? found.port.portName : found;
}

test('a change and the packet after it look at one Service of a thousand', () => {
  const services = new Services(node, () => 0);
  const read = new Set<number>();
  const numbered = (i: number) => synced(`app-${i}`, `10.96.${i >> 8}.${i % 256}`, 30_000 + i, () => read.add(i));
  for (let i = 0; i < 1_000; i++) services.set(`default/app-${i}`, numbered(i));
  expect(nameAt(services, '10.96.0.1', 80)).toBe('default/app-1');
  read.clear();
  services.set('default/app-999', numbered(999));
  expect(nameAt(services, node.nodeIP, 30_999)).toBe('default/app-999');
  expect(nameAt(services, '10.244.1.2', 80)).toBeUndefined();
  expect([...read]).toEqual([999]);
});

test('an address and a node port belong to who took them over, also when that is synced first', () => {
  const services = new Services(node, () => 0);
  services.set('default/old', synced('old', '10.96.0.5', 30_080));
  expect(nameAt(services, '10.96.0.5', 81)).toBe('other');
  services.set('default/new', synced('new', '10.96.0.5', 30_080));
  services.set('default/old', undefined);
  expect([nameAt(services, '10.96.0.5', 80), nameAt(services, node.nodeIP, 30_080)]).toEqual([
    'default/new',
    'default/new',
  ]);
  services.set('default/new', undefined);
  expect([nameAt(services, '10.96.0.5', 80), nameAt(services, node.nodeIP, 30_080)]).toEqual([undefined, undefined]);
});
