import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { graphOf } from '../graph.ts';
import { gridFor } from '../nodes/slots.ts';
import { bottomOf, rightOf } from './geometry.ts';
import { layoutStage, type Layout, type LayoutInput, type Point, type Rect } from './layout.ts';
import { nodeRegions } from './node-card.ts';
import { pointAlong, Routes } from './route.ts';
import { presentedTextSize, viewportOf } from './viewport.ts';

const numbered = (prefix: string, count: number) => Array.from({ length: count }, (_, at) => `${prefix}${at + 1}`);
const workers = (count: number, zones = 3) =>
  numbered('node-', count).map((name, at) => ({ name, zone: `zone-${'abc'[at % zones]}` }));
const planes = (count: number) => ['control-plane', ...numbered('control-plane-', count).slice(1)];

/** The stage at 1280×720 with the terminal open, and on a phone with the guide open. */
const LAPTOP = viewportOf({ width: 816, height: 618 }, undefined).size;
const PHONE = viewportOf({ width: 390, height: 344 }, undefined).size;
const COMPONENTS = ['kube-scheduler', 'kube-controller-manager'];
const OUTSIDE = [{ id: 'registry' }, { id: 'storage', wired: true }, { id: 'cloud' }];
const API = 'control-plane/kube-apiserver';

const stage = (changes: Partial<LayoutInput> = {}): Layout =>
  layoutStage({
    size: LAPTOP,
    workers: workers(3),
    controlPlanes: planes(1),
    machineCards: false,
    components: COMPONENTS,
    etcd: [],
    detailed: false,
    services: ['services/default/shop'],
    users: true,
    expectsUsers: true,
    outside: [],
    ...changes,
  });

const overlap = (a: Rect, b: Rect): boolean =>
  a.x < rightOf(b) && b.x < rightOf(a) && a.y < bottomOf(b) && b.y < bottomOf(a);

const segments = (points: readonly Point[]): Rect[] =>
  points.slice(1).map((b, at) => {
    const a = points[at]!;
    return { x: Math.min(a.x, b.x), y: Math.min(a.y, b.y), width: Math.abs(a.x - b.x), height: Math.abs(a.y - b.y) };
  });

const boxesOf = (layout: Layout): Rect[] =>
  [
    ...layout.cards.values(),
    ...layout.servers.map(({ rect }) => rect),
    ...layout.nodes.values(),
    ...layout.services.values(),
    ...layout.entries.values(),
    ...layout.outside.values(),
    layout.title,
    layout.balancer,
    layout.desiredState,
    layout.moreServices?.rect,
    layout.users,
  ].filter((rect) => rect !== undefined);

const anyStage = fc
  .record({
    size: fc.record({ width: fc.integer({ min: 320, max: 1400 }), height: fc.integer({ min: 100, max: 900 }) }),
    workers: fc.tuple(fc.integer({ min: 0, max: 60 }), fc.integer({ min: 1, max: 3 })).map((of) => workers(...of)),
    controlPlanes: fc.constantFrom(1, 1, 2, 3, 5).map(planes),
    machineCards: fc.boolean(),
    components: fc
      .integer({ min: 0, max: 5 })
      .map((count) => [...COMPONENTS, ...numbered('extra-', 3)].slice(0, count)),
    etcd: fc.constantFrom(0, 0, 3, 5).map((count) => numbered('etcd-', count)),
    detailed: fc.boolean(),
    services: fc.integer({ min: 0, max: 20 }).map((count) => numbered('services/default/web-', count)),
    entries: fc
      .integer({ min: 0, max: 9 })
      .map((count) =>
        numbered('', count).map((n) => ({ key: `ingresses/default/${n}`, service: `services/default/web-${n}` })),
      ),
    users: fc.boolean(),
    expectsUsers: fc.boolean(),
    outside: fc.subarray(OUTSIDE),
  })
  .map((input) => ({ input, layout: stage(input) }));

const holds = (check: (of: { input: Partial<LayoutInput>; layout: Layout }) => void): void =>
  fc.assert(fc.property(anyStage, check), { seed: 24, numRuns: 300 });

describe('any cluster in any size', () => {
  test('no cards overlap or leave the stage', () =>
    holds(({ layout }) => {
      const all = boxesOf(layout);
      const { width, height } = layout;
      expect(all.filter((box) => box.x < 0 || box.y < 0 || rightOf(box) > width || bottomOf(box) > height)).toEqual([]);
      expect(all.filter((a, at) => all.slice(at + 1).some((b) => overlap(a, b)))).toEqual([]);
    }));

  test('no wire crosses a card', () =>
    holds(({ layout }) => {
      const cards = [...layout.cards.values(), ...layout.nodes.values(), ...layout.services.values()];
      const crosses = (points: readonly Point[]) =>
        segments(points).some((line) => cards.some((card) => overlap(line, card)));
      expect([...layout.wires].filter(([, points]) => crosses(points)).map(([id]) => id)).toEqual([]);
    }));

  test('every node has room for its name, and every Service has a card or is in the list', () =>
    holds(({ input, layout }) => {
      expect(layout.nodes.size).toBe(input.workers!.length);
      for (const { width, height } of layout.nodes.values()) expect([width >= 70, height >= 48]).toEqual([true, true]);
      expect([...layout.services.keys(), ...(layout.moreServices?.keys ?? [])]).toEqual(input.services);
    }));

  test('entries are between the Services and the users', () =>
    holds(({ input, layout }) => {
      expect(layout.entries.size).toBeGreaterThanOrEqual(Math.min(1, input.entries!.length));
      for (const entry of layout.entries.values()) {
        expect([...layout.services.values()].filter((service) => bottomOf(service) >= entry.y)).toEqual([]);
        expect(bottomOf(entry)).toBeLessThan(layout.users?.y ?? Infinity);
      }
    }));

  test('every component and node has a route to its API server', () =>
    holds(({ input, layout }) => {
      const routes = new Routes(layout);
      for (const machine of input.controlPlanes!)
        for (const client of [...input.components!.map((id) => `${machine}/${id}`), 'users/kubectl']) {
          const server = layout.servers.find((one) => one.machine === machine)!;
          const isDirect = layout.servers.length === 1 && server.stages.length === 0;
          const end = isDirect ? layout.wires.get(client.split('/')[1]!)![0] : server.store;
          expect(routes.between(client, `${machine}/kube-apiserver`)!.points.at(-1)).toEqual(end);
        }
      for (const { name } of input.workers!) expect(routes.between(API, `${name}/kubelet`)).toBeDefined();
    }));
});

describe('reflow', () => {
  test.each([
    [{ width: 390, height: 120 }, undefined, 12],
    [{ width: 816, height: 618 }, undefined, 12],
    [{ width: 390, height: 344 }, { width: 390, height: 664 }, 12],
    [{ width: 614, height: 716 }, { width: 1024, height: 768 }, 16],
    [{ width: 820, height: 716 }, { width: 1366, height: 768 }, 16],
    [{ width: 860, height: 1028 }, { width: 1440, height: 1080 }, 20],
    [{ width: 700, height: 900 }, { width: 1920, height: 950 }, 20],
  ])('a stage of %o (presented in %o) has text of at least %d px', (size, screen, px) =>
    expect(viewportOf(size, screen && presentedTextSize(screen)).zoom * 12).toBeGreaterThanOrEqual(px),
  );

  test.each([LAPTOP, PHONE])('the shop fits into %o, with three named pods and a failure status per node', (size) => {
    const layout = stage({ size });
    expect(layout.height).toBeLessThanOrEqual(size.height);
    const { pods, footer } = nodeRegions(layout.nodes.get('node-2')!);
    expect(['large', 'card', 'tile']).toContain(gridFor(3, pods).size);
    expect(footer).toBeDefined();
  });

  test('on a laptop, 40 pods on 6 nodes keep their names', () => {
    const layout = stage({ workers: workers(6), outside: OUTSIDE.slice(0, 1) });
    expect(layout.height).toBeLessThanOrEqual(LAPTOP.height);
    expect(gridFor(7, nodeRegions(layout.nodes.get('node-1')!).pods).size).toBe('tile');
  });

  test('rewinding to before the users and their Service moves no node', () => {
    for (const size of [LAPTOP, PHONE])
      expect(stage({ size, users: false, services: [] }).nodes).toEqual(stage({ size }).nodes);
  });

  test('the order in which nodes joined makes no difference', () =>
    expect(stage({ workers: workers(7).reverse() }).nodes).toEqual(stage({ workers: workers(7) }).nodes));

  test('zones are named when one has several nodes, or with details on', () => {
    const zones = (changes: Partial<LayoutInput>) => stage(changes).zones.length;
    expect([zones({}), zones({ workers: workers(6) }), zones({ detailed: true })]).toEqual([0, 3, 3]);
  });

  test('a node tells screen readers its keys', () => {
    const node = graphOf(stage(), 'Press P').find(({ ariaLabel }) => ariaLabel === 'node-1')!;
    expect(node.domAttributes).toMatchObject({
      'aria-description': 'Press P',
      'aria-keyshortcuts': expect.stringContaining('P') as string,
    });
  });
});

describe('routes', () => {
  const layout = stage({ outside: OUTSIDE });
  const routes = new Routes(layout);
  const levels = (from: string, to: string) => routes.between(from, to)!.points.map(({ y }) => y);

  test('messages between the daemons of a node stay on its card', () => {
    const node = layout.nodes.get('node-1')!;
    for (const line of segments(routes.between('node-1/kubelet', 'node-1/containerd')!.points).filter(
      (one) => one.width > 0,
    ))
      expect(overlap(line, node)).toBe(true);
  });

  test('pulls, mounts and users use the network under the nodes, and storage has a wire to the API server', () => {
    expect(levels('node-1/containerd', 'outside/registry')).toContain(layout.networkY);
    expect(levels('node-1/kubelet', 'outside/storage')).toContain(layout.networkY);
    expect(levels('users/traffic', 'node-1/linux')).toContain(layout.networkY);
    expect(routes.between('outside/storage', API)!.points).toEqual(
      expect.arrayContaining([...layout.wires.get('storage')!]),
    );
  });

  test("no request crosses the API server's text", () => {
    const text = { x: layout.bar.x, y: layout.bar.y + 6, width: 430, height: layout.bar.height - 12 };
    expect(segments(routes.between('node-1/kubelet', API)!.points).some((line) => overlap(line, text))).toBe(false);
  });

  test.each([LAPTOP, PHONE])("a user's packet crosses no other node in %o", (size) => {
    const many = stage({ size, workers: workers(24) });
    const { points } = new Routes(many).between('users/traffic', 'node-1/linux')!;
    expect(segments(points).filter((line) => [...many.nodes.values()].some((node) => overlap(line, node)))).toEqual([]);
  });

  test('etcd members reach each other, whether they are external or on the control planes', () => {
    expect(new Routes(stage({ etcd: numbered('etcd-', 3) })).between('etcd-1/etcd', 'etcd-3/etcd')).toBeDefined();
    expect(
      new Routes(stage({ controlPlanes: planes(2) })).between('control-plane/etcd', 'control-plane-2/etcd'),
    ).toBeDefined();
  });

  test("an actor that isn't on the stage has no route", () => {
    expect(routes.between('control-plane/metrics-server', 'node-1/kubelet')).toBeUndefined();
    expect(new Routes(stage({ users: false })).between('users/traffic', 'node-1/linux')).toBeUndefined();
  });

  test('a position on a route stays between its ends', () => {
    const route = routes.between('node-1/kubelet', API)!;
    expect([pointAlong(route, -1), pointAlong(route, 2)]).toEqual([route.points[0], route.points.at(-1)]);
  });
});
