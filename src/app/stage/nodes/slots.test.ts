import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  assignSlots,
  reservedIn,
  glidesFreely,
  gridFor,
  nextGrid,
  placeAt,
  slotAt,
  visibleSlots,
  type Slots,
} from './slots.ts';

test('a pod never changes its place while it lives, and no two share one', async () => {
  const rounds = fc.array(fc.uniqueArray(fc.constantFrom(...'abcdefghij'), { maxLength: 10 }), { maxLength: 20 });
  await fc.assert(
    fc.property(rounds, (lists) => {
      let slots: Slots = new Map();
      for (const keys of lists) {
        const next = assignSlots(slots, keys);
        expect([...next.keys()].sort()).toEqual([...keys].sort());
        expect(new Set(next.values()).size).toBe(keys.length);
        for (const key of keys) if (slots.has(key)) expect(next.get(key)).toBe(slots.get(key));
        slots = next;
      }
    }),
  );
});

test('a free place is taken first', () => {
  const slots = assignSlots(assignSlots(new Map(), ['a', 'b', 'c']), ['a', 'c']);
  expect(assignSlots(slots, ['a', 'c', 'd']).get('d')).toBe(1);
});

test('nothing new, same map', () => {
  const slots = assignSlots(new Map(), ['a']);
  expect(assignSlots(slots, ['a'])).toBe(slots);
});

test('the more pods there are, the less of each is drawn', () => {
  const field = { width: 230, height: 90 };
  const sizes = [4, 6, 8, 20, 21].map((places) => gridFor(places, field).size);
  expect(sizes).toEqual(['large', 'card', 'tile', 'suffix', 'dot']);
});

test('the size of pods depends only on their number of slots', () => {
  const field = { width: 230, height: 90 };
  let grid = gridFor(3, field);
  const sizes = [4, 5, 4, 2, 4, 5].map((places) => (grid = nextGrid(grid, places, field)).size);
  expect(sizes).toEqual(['large', 'card', 'large', 'large', 'large', 'card']);
  expect(nextGrid(grid, 5, field)).toBe(grid);
});

test('a place is found again by its corner', () => {
  const grid = gridFor(30, { width: 310, height: 140 });
  for (let slot = 0; slot < 30; slot++) expect(slotAt(grid, placeAt(grid, slot))).toBe(slot);
});

test('a field that is too narrow for a name shows its end, or a dot', () => {
  expect([42, 57, 100].map((width) => gridFor(1, { width, height: 32 }).size)).toEqual(['dot', 'suffix', 'tile']);
});

test("a node with few pods draws them at the size of the fullest node's", () => {
  const field = { width: 104, height: 120 };
  for (let most = 1; most <= 60; most++) {
    const { level, width, height } = gridFor(most, field);
    expect(nextGrid(gridFor(1, field), 1, { ...field, usual: { level, width } })).toMatchObject({ width, height });
  }
});

test('pods never overflow their field, and the most important one is always drawn', async () => {
  const fields = fc.record({ width: fc.integer({ min: 60, max: 300 }), height: fc.integer({ min: 7, max: 60 }) });
  const property = fc.property(fields, fc.integer({ min: 1, max: 110 }), (field, count) => {
    const keys = Array.from({ length: count }, (_, at) => `pod-${at}`);
    const grid = gridFor(count, field);
    const slots = visibleSlots(assignSlots(new Map(), keys), grid, (key) => (key === keys.at(-1) ? 0 : 1));
    expect([slots.has(keys.at(-1)!), new Set(slots.values()).size]).toEqual([true, slots.size]);
    expect(placeAt(grid, Math.max(...slots.values())).y + grid.height).toBeLessThanOrEqual(field.height);
  });
  await fc.assert(property, { seed: 24 });
});

test('pods keep their size within the reserved slots, and get it back after a crowd', () => {
  const field = { width: 236, height: 106 };
  const usual = gridFor(reservedIn(field), field);
  let grid = usual;
  const isUsual = [1, 3, 4, 9, 4].map(
    (places) => (grid = nextGrid(grid, Math.max(places, reservedIn(field)), field)).level === usual.level,
  );
  expect(isUsual).toEqual([true, true, true, false, true]);
});

test('the pods that are visible while their size changes never overlap', async () => {
  const field = { width: 236, height: 106 };
  const counts = fc.integer({ min: 1, max: 30 });
  const property = fc.property(counts, counts, (from, to) => {
    const [before, after] = [gridFor(from, field), gridFor(to, field)];
    const starts = Array.from({ length: Math.min(from, to) }, (_, slot) => slot)
      .filter((slot) => glidesFreely(before, after, slot))
      .map((slot) => placeAt(before, slot));
    for (const [at, a] of starts.entries())
      for (const b of starts.slice(at + 1))
        expect(Math.abs(a.x - b.x) >= after.width || Math.abs(a.y - b.y) >= after.height).toBe(true);
  });
  await fc.assert(property, { seed: 24 });
});
