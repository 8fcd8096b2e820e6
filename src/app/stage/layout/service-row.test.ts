import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { bottomOf, overlaps, rightOf, type Point, type Rect } from '../../kit/look/geometry.ts';
import { waysFrom } from '../../kit/traffic/call-order.ts';
import { layoutStage } from './layout.ts';
import { inCallOrder, layoutServiceRow, MORE } from './service-row.ts';

const keyOf = (name: string) => `services/default/${name}`;
const linksOf = (text: string) =>
  text.split(' ').map((link) => ({ from: keyOf(link.split('>')[0]!), to: keyOf(link.split('>')[1]!) }));
const namesOf = (keys: Iterable<string>) => [...keys].map((key) => key.split('/').at(-1)).join(' ');
const orderOf = (names: string, calls: string, used = '') =>
  inCallOrder(names.split(' ').map(keyOf), linksOf(calls), used ? [keyOf(used)] : []);

test.each([
  ['api db web', 'web>api api>db', '', 'web api db'],
  ['admin api db web', 'admin>db api>db web>api', 'web', 'web api admin db'],
  ['api mail web', 'api>web web>api', 'web', 'web api mail'],
  ['details page ratings reviews', 'page>details page>reviews reviews>ratings', 'page', 'page details reviews ratings'],
  ['db jobs web', 'jobs>db', 'web', 'web jobs db'],
])('%s, with the calls %s and users at "%s", is in the order %s', (names, calls, used, order) =>
  expect(namesOf(orderOf(names, calls, used))).toBe(order),
);

test('a crowded row leads to the Service that matters, and stays as it is when one of its cards is selected', () => {
  const calls = 'web>ads web>cart web>checkout cart>redis checkout>mail checkout>payment payment>bank';
  const services = orderOf('ads bank cart checkout mail payment redis web', calls, 'web');
  const rowOf = (width: number, failing: string[], named: string[] = []) =>
    layoutServiceRow(
      { services, calls: linksOf(calls), used: [keyOf('web')], failing: failing.map(keyOf), named: named.map(keyOf) },
      { x: 0, y: 0, width, height: 28 },
      12,
      width < 500,
    );
  expect(namesOf(rowOf(790, []).services.keys())).toBe('web checkout payment bank');
  expect(namesOf(rowOf(790, ['redis', 'mail']).services.keys())).toBe('web cart redis');
  expect(rowOf(790, ['redis', 'mail']).moreServices).toMatchObject({ keys: { length: 5 }, failing: 1 });
  expect(rowOf(790, ['redis'], ['cart'])).toEqual(rowOf(790, ['redis']));
  expect(namesOf(rowOf(790, ['redis'], ['mail']).services.keys())).toBe('web checkout mail');
  expect(rowOf(330, ['bank']).arrows).toMatchObject([
    { from: keyOf('web'), to: MORE },
    { from: MORE, to: keyOf('bank') },
  ]);
});

const NAMES = [
  'web',
  'api',
  'orders',
  'cache',
  'db',
  'productcatalogservice',
  'auth',
  'search',
  'queue',
  'mail',
  'ads',
  'pay',
];

/** One to six tiers of one or two Services. Each is called from the tier before, and some from an earlier one too. */
const anyApp = fc
  .record({
    widths: fc.array(fc.constantFrom(1, 1, 2), { minLength: 0, maxLength: 5 }),
    names: fc.shuffledSubarray(NAMES, { minLength: NAMES.length }),
    extra: fc.array(fc.tuple(fc.nat(11), fc.nat(11)), { maxLength: 3 }),
    broken: fc.option(fc.nat(11)),
    disks: fc.nat(4),
    nodes: fc.integer({ min: 1, max: 6 }),
    size: fc.record({ width: fc.integer({ min: 320, max: 1400 }), height: fc.integer({ min: 250, max: 900 }) }),
  })
  .map(({ widths, names, extra, broken, disks, nodes, size }) => {
    const left = names.map(keyOf);
    const tiers = [1, ...widths].map((width) => left.splice(0, width));
    const all = tiers.flat();
    const chained = tiers.slice(1).flatMap((tier, at) => tier.map((to) => ({ from: tiers[at]![0]!, to })));
    const more = extra.filter(([a, b]) => a < b && b < all.length).map(([a, b]) => ({ from: all[a]!, to: all[b]! }));
    const calls = [...new Map([...chained, ...more].map((call) => [`${call.from} ${call.to}`, call])).values()];
    const input = {
      services: inCallOrder(all.toSorted(), calls, tiers[0]!),
      calls,
      used: tiers[0]!,
      failing: broken === null ? [] : [all[broken % all.length]!],
      disks: Array.from({ length: disks }, (_, at) => `persistentvolumeclaims/default/data-${at}`),
    };
    const layout = layoutStage({
      ...input,
      size,
      fold: 'auto',
      workers: Array.from({ length: nodes }, (_, at) => ({ name: `node-${at + 1}`, zone: 'a' })),
      controlPlanes: ['control-plane'],
      components: ['kube-scheduler', 'kube-controller-manager'],
      etcd: [],
      detailed: false,
      users: true,
      expectsUsers: true,
      outside: [],
    });
    return { ...input, layout };
  });

const segments = (points: readonly Point[]): Rect[] =>
  points.slice(1).map((b, at) => {
    const a = points[at]!;
    return { x: Math.min(a.x, b.x), y: Math.min(a.y, b.y), width: Math.abs(a.x - b.x), height: Math.abs(a.y - b.y) };
  });

test('any app of one to six tiers is one row, whose arrows lead from the users to what fails and cross nothing', () =>
  fc.assert(
    fc.property(anyApp, ({ services, calls, used, failing, disks, layout }) => {
      const { arrows, moreServices, moreDisks } = layout;
      const cards = [...layout.services.values()];
      const row = [
        ...cards,
        ...layout.disks.values(),
        ...[moreServices, moreDisks].flatMap((more) => more?.rect ?? []),
      ];
      const boxes = [...row, ...layout.nodes.values(), layout.users!];
      expect(new Set(row.map(({ y }) => y)).size).toBe(1);
      expect(boxes.filter((a, at) => boxes.slice(at + 1).some((b) => overlaps(a, b)))).toEqual([]);
      expect(boxes.filter((box) => box.x < 0 || rightOf(box) > layout.width || bottomOf(box) > layout.height)).toEqual(
        [],
      );
      expect(Math.min(...cards.map(({ width }) => width))).toBeGreaterThanOrEqual(64);
      expect(layout.services.size + (moreServices?.keys.length ?? 0)).toBe(services.length);
      expect(layout.disks.size + (moreDisks?.keys.length ?? 0)).toBe(disks.length);
      const drawn = calls.filter(({ from, to }) => layout.services.has(from) && layout.services.has(to));
      expect(arrows.filter(({ from, to }) => from !== MORE && to !== MORE)).toMatchObject(drawn);
      // The users of a low phone are on the right of the row.
      const direction = layout.users!.y === row[0]!.y ? -1 : 1;
      expect(arrows.filter(({ points }) => Math.sign(points.at(-1)!.x - points[0]!.x) !== direction)).toEqual([]);
      expect(
        arrows.flatMap(({ points }) => segments(points)).filter((line) => boxes.some((box) => overlaps(line, box))),
      ).toEqual([]);
      expect([...waysFrom(used, arrows).keys()]).toEqual(
        expect.arrayContaining([...failing, ...layout.services.keys()]),
      );
    }),
    { seed: 6, numRuns: 400 },
  ));
