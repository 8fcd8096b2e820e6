import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SHOP_STAGE } from '../../../../tests/harness/shop-layout.ts';
import { gridFor, placeAt, podHeightFor } from '../nodes/slots.ts';
import { bottomOf, type Size } from '../../kit/look/geometry.ts';
import { layoutStage, type Layout, type LayoutInput } from './layout.ts';
import { nodeRegions } from './node-card.ts';
import { nodeContents } from './node-contents.ts';
import { FULL_CARD } from './spacing.ts';
import { viewportOf } from '../../kit/look/viewport.ts';

const workers = (count: number): LayoutInput['workers'] =>
  Array.from({ length: count }, (_, at) => ({ name: `node-${at + 1}`, zone: `zone-${at % 3}` }));

const shop = (size: Size, changes: Partial<LayoutInput> = {}): Layout =>
  layoutStage({
    size,
    workers: workers(3),
    ...SHOP_STAGE,
    ...changes,
  });

/** The room for a few nodes on a stage of this size in CSS pixels. */
const roomOf = (width: number, height: number, minText?: number): Size =>
  viewportOf({ width, height }, minText, width < 880, true).size;

const gapsOf = ({ bar, cards, nodes }: Layout): Record<'above' | 'bar' | 'below', number> => ({
  above: bar.y - bottomOf(cards.get('etcd')!),
  bar: bar.height,
  below: nodes.get('node-1')!.y - bottomOf(bar),
});

function podsWithoutPower(card: Size) {
  const grid = gridFor(4, nodeRegions(card).pods);
  const podsHeight = placeAt(grid, 3).y + grid.height;
  return nodeContents(card, { status: true, isOff: true, hint: false, meters: false, marks: false, podsHeight }).pods;
}

const LAPTOP = roomOf(928, 584);

test.each([
  ['1280×720', LAPTOP, { above: 22, bar: 27, below: 31 }],
  ['1024×768', roomOf(724, 599), { above: 40, bar: 30, below: 36 }],
  ['1440×900', roomOf(1044, 764), { above: 40, bar: 30, below: 36 }],
  ['1920×1080', roomOf(1456, 944), { above: 34, bar: 29, below: 34 }],
])('at %s, the API server has room above and below it', (_, size, gaps) => expect(gapsOf(shop(size))).toEqual(gaps));

test('a small projector has room for travelers, and for four named pods on a failed node', () => {
  const layout = shop(roomOf(717, 676, 16), { isProjected: true });
  expect(gapsOf(layout).above).toBe(22);
  expect(gridFor(4, podsWithoutPower(layout.nodes.get('node-1')!)).height).toBeGreaterThanOrEqual(podHeightFor(1));
});

test.each([
  ['hidden', undefined],
  ['large', 106],
] as const)('%s daemons move no card, and leave room for two named pods', (daemons, height) => {
  const [usual, layout] = [undefined, daemons].map((one) =>
    shop(roomOf(717, 776, 16), { isProjected: true, daemons: one }),
  );
  const card = layout!.nodes.get('node-1')!;
  expect(card).toMatchObject(usual!.nodes.get('node-1')!);
  expect(nodeRegions(card).daemons?.height).toBe(height);
  expect(gridFor(2, nodeRegions(card).pods).size).toBe('large');
});

test('wider gaps leave whole cards and two rows of named pods, also on a failed node', async () => {
  const anySize = fc.record({
    width: fc.integer({ min: 500, max: 1400 }),
    height: fc.integer({ min: 400, max: 800 }),
  });
  const property = fc.property(anySize, fc.integer({ min: 1, max: 6 }), fc.boolean(), (size, count, namesZones) => {
    const layout = shop(size, { workers: workers(count), namesZones });
    const { above } = gapsOf(layout);
    fc.pre(above > 8);
    expect(layout.height).toBeLessThanOrEqual(size.height);
    expect(layout.cards.get('kube-controller-manager')!.height).toBeGreaterThanOrEqual(FULL_CARD);
    const card = layout.nodes.get('node-1')!;
    expect(gridFor(4, nodeRegions(card).pods).height).toBeGreaterThanOrEqual(podHeightFor(1));
    expect(gridFor(4, podsWithoutPower(card)).height).toBeGreaterThanOrEqual(podHeightFor(1));
  });
  await fc.assert(property, { seed: 24, numRuns: 200 });
});

test.each<[string, Size, Partial<LayoutInput>]>([
  ['above a panel', roomOf(928, 411), {}],
  ['on a phone', roomOf(390, 408), {}],
  ['with six nodes', viewportOf({ width: 928, height: 584 }, undefined).size, { workers: workers(6) }],
  ['with two rows of nodes', roomOf(1044, 764), { workers: workers(12) }],
  ['with a role', LAPTOP, { played: { 'kube-scheduler': { nodes: 3, sets: 0 } } }],
])('a stage %s keeps its height for the cards and the nodes', (_, size, changes) => {
  const layout = shop(size, changes);
  expect([gapsOf(layout).above, layout.lane.height]).toEqual([8, 22]);
});

test.each([1, 2, 3])('the nodes keep room for pods with %d more lines', (podLines) => {
  const { pods } = nodeRegions(shop(roomOf(724, 599), { podLines }).nodes.get('node-1')!);
  expect(gridFor(4, pods).height).toBeGreaterThanOrEqual(podHeightFor(podLines + 1));
});

test('several control planes keep their height for the cards and the nodes', () =>
  expect(shop(LAPTOP, { controlPlanes: ['a', 'b', 'c'] }).lane.height).toBe(22));
