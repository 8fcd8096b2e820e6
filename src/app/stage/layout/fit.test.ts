import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { bottomOf, rightOf, type Size } from '../../kit/look/geometry.ts';
import { layoutStage, type LayoutInput } from './layout.ts';
import { nodeRegions } from './node-card.ts';
import { viewportOf } from '../../kit/look/viewport.ts';

const numbered = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, at) => `${prefix}${at + 1}`);

const shop = (size: Size, nodes: number, zones = 3): LayoutInput => ({
  size,
  workers: numbered('node-', nodes).map((name, at) => ({ name, zone: `zone-${at % zones}` })),
  controlPlanes: ['control-plane'],
  components: ['kube-scheduler', 'kube-controller-manager'],
  etcd: [],
  detailed: false,
  services: ['services/default/shop'],
  users: true,
  expectsUsers: true,
  outside: [],
});

const ROOMS: readonly Size[] = [
  { width: 900, height: 400 },
  { width: 1040, height: 730 },
  { width: 700, height: 480 },
  { width: 378, height: 240 },
];

const anyCluster = fc.record({
  fold: fc.constantFrom('folded', 'auto', 'if-needed'),
  controlPlanes: fc.constantFrom(1, 3, 5).map((count) => numbered('control-plane-', count)),
  detailed: fc.boolean(),
  services: fc.nat(20).map((count) => numbered('services/default/web-', count)),
  entries: fc.nat(8).map((count) => numbered('ingresses/default/', count).map((key) => ({ key, service: '' }))),
  outside: fc.subarray([{ id: 'registry' }, { id: 'mail' }, { id: 'cloud' }]),
});
/** An open control plane is the subject. It scrolls if it is large, so only the shop's is tried. */
const anyChanges = fc.oneof({ arbitrary: anyCluster, weight: 4 }, fc.constant({ fold: 'open' } as const));

test.each(ROOMS)('up to 12 nodes fit into %o, with the subject in sight and the rest counted', async (size) => {
  const property = fc.property(fc.nat(11), fc.nat(2), fc.nat(11), anyChanges, (others, zones, at, changes) => {
    const subject = `node-${1 + (at % (others + 1))}`;
    const input: LayoutInput = {
      ...shop(size, others + 1, zones + 1),
      ...changes,
      subjects: [subject],
      failed: [subject],
    };
    const { height, nodes, moreNodes, services, moreServices, entries, moreEntries } = layoutStage(input);
    expect(height).toBeLessThanOrEqual(size.height);
    expect([...nodes.values()].filter((card) => rightOf(card) > size.width || bottomOf(card) > size.height)).toEqual(
      [],
    );
    expect(nodes.has(subject)).toBe(true);
    const listed = (moreNodes?.keys ?? []).map((key) => key.replace('nodes/', ''));
    expect([...nodes.keys(), ...listed].sort()).toEqual(input.workers.map(({ name }) => name).sort());
    expect(services.size + (moreServices?.keys.length ?? 0)).toBe(input.services.length);
    expect(entries.size + (moreEntries?.keys.length ?? 0)).toBe(input.entries?.length ?? 0);
    // Only a phone has to leave nodes out.
    if (size.width >= 700) expect(listed).toEqual([]);
  });
  await fc.assert(property, { seed: 24, numRuns: 300 });
});

test.each([266, 310, 430])('on a phone with %d px, three nodes are rows, and a failed one has its status', (height) => {
  const { size } = viewportOf({ width: 390, height }, undefined);
  const layout = layoutStage({ ...shop(size, 3), fold: 'if-needed', failed: ['node-2'] });
  expect([layout.folded, layout.hasRows, layout.nodes.size]).toEqual([height < 400, true, 3]);
  expect(layout.height).toBeLessThanOrEqual(size.height);
  const { header, pods, footer } = nodeRegions(layout.nodes.get('node-2')!, true);
  expect([rightOf(header) < pods.x, rightOf(pods) < footer!.x, footer!.height >= 34]).toEqual([true, true, true]);
});

test('on a phone held sideways, an open control plane leaves room for a failed node, two Services and the users', () => {
  const { size } = viewportOf({ width: 506, height: 260 }, undefined);
  const [used, called] = ['services/default/shop', 'services/default/cart'];
  const layout = layoutStage({ ...shop(size, 3), services: [used, called], used: [used], failed: ['node-2'] });
  expect(layout.height).toBeLessThanOrEqual(size.height);
  const row = [layout.services.get(called)!, layout.services.get(used)!, layout.users!];
  expect(row.map(({ y }) => y)).toEqual(row.map(() => row[0]!.y));
  expect([rightOf(row[0]!) < row[1]!.x, rightOf(row[1]!) < row[2]!.x]).toEqual([true, true]);
});

test.each([717, 574])('a projector with a stage of %d px has its nodes side by side', (width) => {
  const { size, isProjected } = viewportOf({ width, height: 676 }, 16);
  const { hasRows, folded } = layoutStage({ ...shop(size, 3), isProjected, fold: 'aside' });
  expect([hasRows, folded]).toEqual([false, false]);
});

test('a step about something else folds the control plane on a phone, and where the nodes need its room', () => {
  const folds = (width: number, height: number) => layoutStage({ ...shop({ width, height }, 3), fold: 'aside' }).folded;
  expect([folds(378, 400), folds(900, 320), folds(900, 480)]).toEqual([true, true, false]);
});

test.each([3, 4, 6])('the control plane shrinks instead of folding above %d nodes in zones', (nodes) => {
  const folds = Array.from(
    { length: 60 },
    (_, at) =>
      layoutStage({ ...shop({ width: 900, height: 380 + 5 * at }, nodes), namesZones: true, fold: 'auto' }).folded,
  );
  expect(folds).not.toContain(true);
});

test.each([...ROOMS.slice(0, 3), { width: 378, height: 290 }])(
  "in %o, the cloud's frame holds all but the users",
  (size) => {
    const key = 'services/default/shop';
    const components = ['kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager', 'cluster-autoscaler'];
    for (const count of [1, 3, 8, 12]) {
      const layout = layoutStage({
        ...shop(size, count),
        components,
        entries: [{ key, service: key }],
        hasCloud: true,
        fold: 'folded',
      });
      const { frame, api, machineQuota, clients } = layout.cloud!;
      const outside = [...layout.nodes.values(), ...layout.entries.values()].filter(
        (card) =>
          card.x <= frame.x ||
          card.y < bottomOf(api) ||
          rightOf(card) >= machineQuota.x ||
          bottomOf(card) >= bottomOf(frame),
      );
      expect(outside).toEqual([]);
      expect(clients.map(({ arrow }) => arrow.at(-1)!.y)).toEqual([api.y, api.y]);
      expect(layout.users!.y).toBeGreaterThan(bottomOf(frame));
      expect(layout.height).toBeLessThanOrEqual(size.height);
    }
  },
);

test("on a phone, the control plane's card that opens takes the width of the others, and nothing else moves", () => {
  const { size } = viewportOf({ width: 360, height: 353 }, undefined);
  const ids = ['kube-scheduler', 'kube-controller-manager', 'etcd'];
  const [resting, ...opened] = ['none', ...ids].map((id) =>
    layoutStage({ ...shop(size, 3), fold: 'auto', opened: id }),
  );
  expect([resting!.folded, resting!.frame.height, resting!.hasRows]).toEqual([false, 130, true]);
  opened.forEach(({ cards, closed, nodes, bar, wires }, at) => {
    expect(ids.filter((id) => !closed!.includes(id))).toEqual([ids[at]]);
    expect(new Set(ids.map((id) => cards.get(id)!.y)).size).toBe(1);
    expect([nodes, bar, wires.get('node-3')]).toEqual([resting!.nodes, resting!.bar, resting!.wires.get('node-3')]);
  });
});

test('on a low phone, zones stand side by side before they lose their frames', () => {
  const { size } = viewportOf({ width: 360, height: 353 }, undefined);
  const { zones, nodes } = layoutStage({ ...shop(size, 6), fold: 'if-needed' });
  expect([zones.length, nodes.size]).toEqual([3, 6]);
});
