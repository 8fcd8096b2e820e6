import { expect, test } from 'vitest';
import type { TallyRecord, TargetTally } from '../../../protocol/index.ts';
import { bottomOf } from '../../kit/look/geometry.ts';
import { layoutStage } from '../layout/layout.ts';
import { portKeyOf, type Backend } from './backends.ts';
import { endpointPaths, requestPaths } from './request-paths.ts';
import { nextPath } from './RequestDots.tsx';

const SERVICE = 'services/default/shop';
const layout = layoutStage({
  size: { width: 796, height: 571 },
  workers: ['node-1', 'node-2'].map((name) => ({ name, zone: 'a' })),
  controlPlanes: ['control-plane'],
  components: [],
  etcd: [],
  detailed: false,
  services: [SERVICE],
  users: true,
  expectsUsers: true,
  outside: [],
});
const backends: Backend[] = [1, 2].map((at) => ({
  service: SERVICE,
  pod: `pod-${at}`,
  ip: `10.0.0.${at}`,
  node: `node-${at}`,
  version: `v${at}`,
  dead: at === 2,
  hasLine: true,
}));
const endpoints = endpointPaths(
  layout,
  backends,
  new Map(backends.map((one) => [portKeyOf(one), [72, 150].map((y) => ({ x: 40, y }))])),
);

const pathsFor = (targets: TargetTally[], known = endpoints) =>
  requestPaths(layout, known, [{ service: 'default/shop', port: 80, targets } as unknown as TallyRecord]);
const ends = (targets: TargetTally[], known = endpoints) =>
  pathsFor(targets, known).map(({ wires, version }) => [wires.flat().at(-1)!.y, version]);

test('a request is answered at its pod, and fails at the pod, the dead node or the empty Service', () => {
  const pod = endpoints[0]!.inside.at(-1)!.y;
  expect(ends([{ ip: '10.0.0.1', answered: 2, failed: 1 }])).toEqual([
    [pod, 'v1'],
    [pod, undefined],
  ]);
  expect(ends([{ ip: '10.0.0.2', answered: 0, failed: 3 }])).toEqual([
    [bottomOf(layout.nodes.get('node-2')!), undefined],
  ]);
  expect(ends([{ ip: '', answered: 0, failed: 3 }], [])).toEqual([
    [bottomOf(layout.services.get(SERVICE)!), undefined],
  ]);
});

test('a request ends at its Service if no wire is drawn from there', () => {
  const unlined = endpoints.map((path) => ({ ...path, backend: { ...path.backend, hasLine: false } }));
  expect(ends([{ ip: '10.0.0.1', answered: 2, failed: 0 }], unlined)).toEqual([
    [bottomOf(layout.services.get(SERVICE)!), 'v1'],
  ]);
});

test('a late timeout from a pod that is no longer an endpoint is not drawn', () =>
  expect(ends([{ ip: '10.0.0.9', answered: 0, failed: 3 }])).toEqual([]));

test('the dots are a fair sample', () => {
  const paths = pathsFor([
    { ip: '10.0.0.1', answered: 8, failed: 0 },
    { ip: '10.0.0.2', answered: 0, failed: 4 },
  ]);
  const credit = new Map<string, number>();
  const versions = Array.from({ length: 30 }, () => nextPath(paths, credit)!.version);
  expect(versions.filter((version) => version === 'v1')).toHaveLength(20);
});
