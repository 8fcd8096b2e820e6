import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { graphOf } from '../graph.ts';
import { exitOf, podLine } from '../nodes/pod-line.ts';
import { gridFor, hasBranches, placeAt, visibleSlots } from '../nodes/slots.ts';
import { entryLine, usersLine } from '../traffic/traffic-lines.ts';
import { MONO_WIDTH, textWidth } from '../../kit/look/text-width.ts';
import { BESIDE_SERVICE_NAME } from './service-row.ts';
import { layoutTraffic } from './traffic.ts';
import { namesOf } from '../useNames.ts';
import { bottomOf, type Point, type Rect, rightOf } from '../../kit/look/geometry.ts';
import { layoutStage, type Layout, type LayoutInput } from './layout.ts';
import { NAME_INSET, nameInset, nodeRegions } from './node-card.ts';
import { nodeContents } from './node-contents.ts';
import { pointAlong, Routes } from './route.ts';
import { presentedTextSize, viewportOf } from '../../kit/look/viewport.ts';

const numbered = (prefix: string, count: number) => Array.from({ length: count }, (_, at) => `${prefix}${at + 1}`);
const workers = (count: number, zones = 3, prefix = '') =>
  numbered(`${prefix}node-`, count).map((name, at) => ({ name, zone: `${prefix}zone-${'abc'[at % zones]}` }));
const planes = (count: number) => ['control-plane', ...numbered('control-plane-', count).slice(1)];

/** The view at 1280×720 without and with the terminal, and on a phone with the guide open. */
const LAPTOP = viewportOf({ width: 928, height: 584 }, undefined).size;
const DOCKED = viewportOf({ width: 928, height: 411 }, undefined).size;
const PHONE = viewportOf({ width: 390, height: 344 }, undefined).size;
const COMPONENTS = ['kube-scheduler', 'kube-controller-manager'];
const OUTSIDE = [{ id: 'registry' }, { id: 'mail' }, { id: 'cloud' }];
const API = 'control-plane/kube-apiserver';

const stage = (changes: Partial<LayoutInput> = {}): Layout =>
  layoutStage({
    size: LAPTOP,
    workers: workers(3),
    controlPlanes: planes(1),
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
    ...(layout.folded ? [layout.pending] : layout.servers.map(({ rect }) => rect)),
    ...layout.zones.map(({ label }) => label),
    ...layout.nodes.values(),
    ...layout.services.values(),
    ...layout.disks.values(),
    ...layout.entries.values(),
    ...layout.outside.values(),
    layout.title,
    layout.balancer,
    layout.etcdGroup?.summary,
    layout.etcdGroup?.desiredState,
    ...[layout.moreServices, layout.moreDisks, layout.moreEntries, layout.moreNodes].map((more) => more?.rect),
    layout.users,
  ].filter((rect) => rect !== undefined);

const anyNeeds = fc.record({
  status: fc.boolean(),
  hint: fc.boolean(),
  meters: fc.boolean(),
  marks: fc.constantFrom(...(['needed', 'optional', false] as const)),
  podsHeight: fc.integer({ min: 19, max: 120 }),
  tallestPods: fc.integer({ min: 19, max: 120 }),
});
const anyPrefix = fc.constantFrom('', '', 'gke-production-default-pool-');

/** The properties share a seed, so each stage is laid out only once. */
const layouts = new Map<string, Layout>();
function layoutOf(input: Partial<LayoutInput>): Layout {
  const key = fc.stringify(input);
  return layouts.get(key) ?? layouts.set(key, stage(input)).get(key)!;
}

const anyStage = fc
  .record({
    size: fc.record({ width: fc.integer({ min: 320, max: 1400 }), height: fc.integer({ min: 100, max: 900 }) }),
    workers: fc
      .tuple(
        fc.oneof(fc.integer({ min: 1, max: 12 }), fc.integer({ min: 0, max: 60 })),
        fc.integer({ min: 1, max: 3 }),
        anyPrefix,
      )
      .map((of) => workers(...of)),
    fold: fc.constantFrom('open', 'open', 'folded', 'auto'),
    controlPlanes: fc.constantFrom(1, 1, 2, 3, 5).map(planes),
    components: fc
      .integer({ min: 0, max: 5 })
      .map((count) => [...COMPONENTS, ...numbered('extra-', 3)].slice(0, count)),
    etcd: fc.constantFrom(0, 0, 3, 5).map((count) => numbered('etcd-', count)),
    detailed: fc.boolean(),
    services: fc
      .tuple(fc.integer({ min: 0, max: 30 }), anyPrefix)
      .map(([count, prefix]) => numbered(`services/default/${prefix}web-`, count)),
    entries: fc
      .integer({ min: 0, max: 9 })
      .map((count) =>
        numbered('', count).map((n) => ({ key: `ingresses/default/${n}`, service: `services/default/web-${n}` })),
      ),
    disks: fc.constantFrom(0, 0, 1, 3, 20).map((count) => numbered('persistentvolumeclaims/default/data-', count)),
    users: fc.boolean(),
    expectsUsers: fc.boolean(),
    outside: fc.subarray(OUTSIDE),
  })
  .map((input) => ({ input, layout: layoutOf(input) }));

const holds = (check: (of: { input: Partial<LayoutInput>; layout: Layout }) => void): Promise<void> =>
  fc.assert(fc.property(anyStage, check), { seed: 24, numRuns: 300 });

test("a called Service leaves the users' Service under the first two nodes' wires", () => {
  const [shop, cart] = ['services/default/shop', 'services/default/cart'];
  const { services, nodes } = stage({ services: [shop, cart], used: [shop], calls: [{ from: shop, to: cart }] });
  const middle = nodes.get('node-2')!;
  expect(rightOf(services.get(shop)!)).toBeGreaterThan(middle.x + middle.width / 2 + 12);
  expect(services.get(cart)!.width).toBe(200);
});

test("a call within a large cluster's node isn't drawn across its zone", () => {
  const routes = new Routes(stage({ workers: workers(100) }));
  expect(routes.between('node-1/kubelet', 'node-1/containerd')).toBeUndefined();
  expect(routes.between('node-1/kubelet', API)).toBeDefined();
});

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
      const cards = [
        ...layout.cards.values(),
        ...layout.nodes.values(),
        ...layout.services.values(),
        ...layout.zones.map(({ label }) => label),
      ];
      const crosses = (points: readonly Point[]) =>
        segments(points).some((line) => cards.some((card) => overlap(line, card)));
      expect([...layout.wires].filter(([, points]) => crosses(points)).map(([id]) => id)).toEqual([]);
    }));

  test('every node and Service has a card or is in a list, and a node has room for its name', () =>
    holds(({ input, layout }) => {
      expect(layout.nodes.size + (layout.moreNodes?.keys.length ?? 0)).toBe(input.workers!.length);
      for (const { width, height, isRow } of layout.nodes.values())
        expect([width >= 70, height >= (isRow ? 25 : 48)]).toEqual([true, true]);
      expect([...layout.services.keys(), ...(layout.moreServices?.keys ?? [])]).toEqual(input.services);
    }));

  test('names fit, and no two are shortened to the same text', () =>
    holds(({ layout: { nodes, nodeLabels, services, serviceLabels, zones } }) => {
      for (const labels of [
        [...nodeLabels.values()],
        [...serviceLabels.values()],
        zones.map(({ label }) => label.text),
      ])
        expect(new Set(labels).size).toBe(labels.length);
      const cut = [
        ...[...nodes].filter(([name, { width }]) => NAME_INSET + nodeLabels.get(name)!.length * MONO_WIDTH > width),
        ...[...services].filter(([key, { width }]) => textWidth(serviceLabels.get(key)!) + BESIDE_SERVICE_NAME > width),
      ];
      expect(cut).toEqual([]);
    }));

  test("the first Service in trouble and the users' have cards, and other trouble is counted", () =>
    holds(({ input }) => {
      const [failing, used] = [input.services!.slice(-2), input.services!.slice(-3, -2)];
      const { services, moreServices } = stage({ ...input, failing, used });
      expect([...services.keys()]).toEqual(expect.arrayContaining([...failing.slice(0, 1), ...used]));
      expect(failing.filter((key) => services.has(key)).length + (moreServices?.failing ?? 0)).toBe(failing.length);
    }));

  test("a zone's frame holds its own nodes and no others", () =>
    holds(({ input, layout: { zones, nodes, width } }) => {
      for (const zone of zones) {
        const inside = [...nodes].filter(([, rect]) => overlap(rect, zone)).map(([name]) => name);
        expect(inside).toEqual(input.workers!.filter((one) => one.zone === zone.name).map(({ name }) => name));
        expect([zone.x >= 0, rightOf(zone) <= width]).toEqual([true, true]);
      }
    }));

  test("no message or message label covers a node's name", () =>
    holds(({ layout }) => {
      const routes = new Routes(layout);
      expect(boxesOf(layout).filter((box) => overlap(box, layout.lane))).toEqual([]);
      for (const [name, card] of layout.nodes) {
        const { x, y } = card;
        const width = layout.nodeLabels.get(name)!.length * MONO_WIDTH;
        // With the radius of a marker on both sides.
        const text = { x: x + nameInset(card) - 7, y: y + 1, width: width + 14, height: 22 };
        const ways = [routes.between(API, `${name}/kubelet`), routes.between(`${name}/kubelet`, `${name}/containerd`)];
        expect(ways.flatMap((way) => segments(way!.points)).filter((line) => overlap(line, text))).toEqual([]);
      }
    }));

  test("a node's contents don't overlap, and a wire touches only its own pod, wherever the pods are", async () => {
    const taken = fc.uniqueArray(fc.nat(40), { minLength: 1, maxLength: 20 });
    const property = fc.property(anyStage, taken, anyNeeds, ({ layout }, all, needs) => {
      const [card = { width: 200, height: 200 }] = layout.nodes.values();
      const contents = nodeContents(card, needs);
      const { pods: field } = contents;
      const boxes = Object.values(contents);
      expect(boxes.filter((a, at) => boxes.slice(at + 1).some((b) => overlap(a, b)))).toEqual([]);
      const grid = gridFor(Math.max(...all) + 1, field);
      const slots = [...visibleSlots(new Map(all.map((slot) => [`${slot}`, slot])), grid, () => 0).values()];
      const pods = slots.map((slot) => ({ ...placeAt(grid, slot), width: grid.width, height: grid.height }));
      for (const [at, slot] of slots.entries()) {
        const { socket, points } = podLine(grid, slot, exitOf(card), at % 2 === 1);
        const touched = (line: Rect) =>
          pods.filter((pod) =>
            overlap(pod, { ...line, x: line.x - 1, y: line.y - 1, width: line.width + 2, height: line.height + 2 }),
          );
        expect(touched({ ...socket, width: 0, height: 0 })).toEqual([pods[at]]);
        expect(segments(points).flatMap(touched)).toEqual(hasBranches(grid) ? [pods[at]] : []);
      }
    });
    await fc.assert(property, { seed: 24, numRuns: 200 });
  });

  test('no line from the users or an entry crosses a card', async () => {
    const widths = fc.integer({ min: 300, max: 1_500 });
    const property = fc.property(
      widths,
      fc.nat(20),
      fc.nat(4),
      fc.boolean(),
      fc.boolean(),
      (width, count, entryCount, isDirect, tight) => {
        const services = Array.from({ length: count + 1 }, (_, at) => `services/default/s${at}`);
        const entries = services
          .slice(0, entryCount)
          .map((service, at) => ({ key: `ingresses/default/i${at}`, service }));
        const input = {
          services,
          entries,
          direct: isDirect ? services.at(-1) : undefined,
          users: true,
          expectsUsers: true,
          outside: [{ id: 'registry' }],
        };
        const traffic = layoutTraffic(input, width, 0, width < 560, tight);
        const [pills, doors] = [[...traffic.services.values()], [...traffic.entries.values()]];
        const lines = [
          ...[...pills, ...doors].map((card) => usersLine(traffic, traffic.users!, card)),
          ...doors.flatMap((entry) => pills.map((service) => entryLine(traffic, entry, service))),
        ];
        const cards = [...pills, ...doors, ...traffic.outside.values()];
        expect(lines.flatMap(segments).filter((line) => cards.some((card) => overlap(line, card)))).toEqual([]);
      },
    );
    await fc.assert(property);
  });

  test("a row of Services keeps its order when one more doesn't fit", () => {
    const services = ['shop', 'cart', 'db', 'mail', 'auth'].map((name) => `services/default/${name}`);
    const input = {
      services,
      used: [services[0]!],
      hasFewServices: true,
      users: true,
      expectsUsers: true,
      outside: [],
    };
    expect([...layoutTraffic(input, 400, 0, true, true).services.keys()]).toEqual(services.slice(0, 4));
  });

  test('the names of up to 30 workloads fit on their pods, and stay distinct', async () => {
    const word = fc.constantFrom('api', 'notification', 'storage', 'primary', 'replica', 'worker', 'v2');
    const name = fc.array(word, { minLength: 1, maxLength: 4 }).map((words) => words.join('-'));
    const names = fc.uniqueArray(name, { minLength: 1, maxLength: 30 });
    const property = fc.property(anyPrefix, names, fc.integer({ min: 46, max: 140 }), (prefix, ends, width) => {
      const all = ends.map((end) => prefix + end);
      const { labelOf } = namesOf(all);
      const labels = all.map((one) => labelOf(one, width));
      expect(new Set(labels).size).toBe(all.length);
      expect(labels.filter((label) => textWidth(label) > width)).toEqual([]);
    });
    await fc.assert(property, { seed: 24 });
  });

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
      for (const machine of layout.folded ? [] : input.controlPlanes!)
        for (const client of [...input.components!.map((id) => `${machine}/${id}`), 'users/kubectl']) {
          const server = layout.servers.find((one) => one.machine === machine)!;
          const isDirect = layout.servers.length === 1 && server.stages.length === 0;
          const end = isDirect
            ? layout.wires.get(client.split('/')[1]!)![0]
            : client === 'users/kubectl' && server.toBalancer
              ? server.toBalancer[0]
              : server.store;
          expect(routes.between(client, `${machine}/kube-apiserver`)!.points.at(-1)).toEqual(end);
        }
      for (const name of layout.nodes.keys()) expect(routes.between(API, `${name}/kubelet`)).toBeDefined();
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

  test.each([LAPTOP, DOCKED, PHONE])(
    'the shop fits into %o, with three named pods and a failure status per node',
    (size) => {
      const layout = stage({ size });
      expect(layout.height).toBeLessThanOrEqual(size.height);
      const card = layout.nodes.get('node-2')!;
      expect(['large', 'card', 'tile']).toContain(gridFor(3, nodeRegions(card).pods).size);
      expect(nodeRegions(card, true).footer).toBeDefined();
    },
  );

  test('the opening fits on a short phone, with the control plane open', () => {
    const { size } = viewportOf({ width: 390, height: 311 }, undefined);
    expect(stage({ size }).height).toBeLessThanOrEqual(size.height);
  });

  test('on a laptop, 40 pods on 6 nodes keep their names', () => {
    const layout = stage({ workers: workers(6), outside: OUTSIDE.slice(0, 1) });
    expect(layout.height).toBeLessThanOrEqual(LAPTOP.height);
    expect(gridFor(7, nodeRegions(layout.nodes.get('node-1')!).pods).size).toBe('tile');
  });

  test.each([3, 6])(
    'above the terminal, %d nodes fit under an open control plane and keep their components',
    (count) => {
      const { folded, height, nodes } = stage({ size: DOCKED, workers: workers(count), fold: 'auto' });
      expect([folded, height <= DOCKED.height]).toEqual([false, true]);
      expect(nodeRegions(nodes.get('node-1')!).daemons).toBeDefined();
    },
  );

  test.each([
    [3, 1],
    [6, 2],
    [7, 3],
  ])('%d nodes have one width, and their daemons in %d rows', (count, rows) => {
    const cards = [...stage({ workers: workers(count), users: false, expectsUsers: false }).nodes.values()];
    expect(new Set(cards.map(({ width }) => width)).size).toBe(1);
    expect(cards.map((card) => nodeRegions(card).daemons?.height)).toEqual(Array(count).fill(22 * rows - 3));
  });

  test('the control plane folds by itself only if the nodes need its room', () => {
    const folds = (size: LayoutInput['size']) => stage({ size, controlPlanes: planes(3), fold: 'auto' }).folded;
    expect([folds(LAPTOP), folds(DOCKED)]).toEqual([false, true]);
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
  const layout = stage({ outside: OUTSIDE, disks: ['persistentvolumeclaims/default/data'] });
  const routes = new Routes(layout);
  const levels = (from: string, to: string) => routes.between(from, to)!.points.map(({ y }) => y);

  test('messages between the daemons of a node stay on its card', () => {
    const node = layout.nodes.get('node-1')!;
    for (const line of segments(routes.between('node-1/kubelet', 'node-1/containerd')!.points).filter(
      (one) => one.width > 0,
    ))
      expect(overlap(line, node)).toBe(true);
  });

  test("messages between the daemons of a control plane aren't drawn, because one card stands for them", () => {
    const withCard = new Routes(stage());
    expect(withCard.between('control-plane/kubelet', 'control-plane/linux')).toBeUndefined();
    expect(withCard.between('control-plane/linux', 'node-1/linux')).toBeDefined();
  });

  test('pulls, mounts and users use the network under the nodes', () => {
    expect(levels('node-1/containerd', 'outside/registry')).toContain(layout.networkY);
    expect(levels('users/traffic', 'node-1/linux')).toContain(layout.networkY);
    expect(levels('node-1/kubelet', 'outside/storage')).toContain(layout.networkY);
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
