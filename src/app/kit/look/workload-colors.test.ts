import * as fc from 'fast-check';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { assignColors, distinctColors, HUES, withoutShades, workloadStyle, type Colors } from './workload-colors.ts';

const set = (workload: string, number: number) => `default/ReplicaSet/${workload}-7d9f8c6b${number + 4}`;
const versions = [...'abcdefgh'].flatMap((workload) => [0, 1, 2].map((number) => set(workload, number)));
const workloadOf = (version: string) => version.slice(0, -1);

test('a workload has its own hue, its versions have their own shades, and neither changes while it has pods', async () => {
  const live = fc.uniqueArray(fc.constantFrom(...versions));
  const property = fc.property(fc.array(live, { maxLength: 20 }), (moments) => {
    let [colors, before]: [Colors, readonly string[]] = [new Map(), []];
    for (const now of moments) {
      const next = assignColors(colors, now, before);
      const hueOf = (version: string) => next.get(version)! % HUES;
      expect(new Set(now.map((version) => next.get(version))).size).toBe(now.length);
      const groups = [hueOf, workloadOf, (version: string) => `${hueOf(version)} ${workloadOf(version)}`];
      expect(new Set(groups.map((group) => new Set(now.map((one) => group(one))).size)).size).toBe(1);
      for (const version of now) if (before.includes(version)) expect(next.get(version)).toBe(colors.get(version));
      [colors, before] = [next, now];
    }
  });
  await fc.assert(property, { seed: 25 });
});

test.each([
  [set('shop', 0), set('shop', 1)],
  ['default/StatefulSet/db@db-5f6', 'default/StatefulSet/db@db-7c8'],
  ['default/Job/backup-29450001', 'default/Job/backup-29450002'],
])(
  'a version that replaces %s has its hue, with another shade and mark, and a rollback has the old look',
  (old, next) => {
    const v1 = assignColors(new Map(), [old], []);
    const v2 = assignColors(v1, [next], [old]);
    const [first, second] = [old, next].map((version) => new Map(Object.entries(workloadStyle(v2.get(version)))));
    expect([...first].filter(([name, value]) => second.get(name) === value)).toEqual([['--hue', 'var(--owner-0)']]);
    expect(assignColors(v2, [old, next], [next])).toBe(v2);
  },
);

test('more versions than shades, and more workloads than hues, keep their colors', () => {
  const live = [...'abcdefghijk'].flatMap((workload) => [0, 1, 2, 3, 4].map((number) => set(workload, number)));
  const colors = assignColors(new Map(), live, []);
  expect(assignColors(colors, live, [])).toBe(colors);
});

test('no workload color is red, amber or green', () => {
  const tokens = readFileSync('src/app/ui/tokens.css', 'utf8');
  const colors = [...tokens.matchAll(/--owner-\d: #(..)(..)(..)/g)];
  expect(colors).toHaveLength(HUES);
  for (const [token, ...channels] of colors) {
    const [red = 0, green = 0, blue = 0] = channels.map((hex) => Number.parseInt(hex, 16));
    const hue = (Math.atan2(Math.sqrt(3) * (green - blue), 2 * red - green - blue) * 180) / Math.PI + 360;
    // From cyan through blue and violet to magenta.
    expect(hue % 360, token).toBeGreaterThan(185);
    expect(hue % 360, token).toBeLessThan(325);
  }
});

test('one release after another alternates between the two most different shades', () => {
  let colors: Colors = assignColors(new Map(), [set('shop', 0)], []);
  for (const next of [1, 2, 3])
    colors = assignColors(colors, [set('shop', next - 1), set('shop', next)], [set('shop', next - 1)]);
  expect([...colors.values()]).toEqual([0, HUES, 0, HUES]);
});

test('of many releases, those that are compared have different colors, and without shades all have one', async () => {
  const releases = [0, 1, 2, 3, 4, 5, 6, 7].map((number) => set('shop', number));
  const colors = releases.reduce<Colors>((before, one) => assignColors(before, [one], []), new Map());
  const property = fc.property(fc.subarray(releases, { maxLength: 6 }), (shown) => {
    const distinct = distinctColors(colors, shown);
    expect(new Set(shown.map((one) => distinct.get(one))).size).toBe(shown.length);
  });
  await fc.assert(property, { seed: 25 });
  // A release keeps its color when older ones leave the picture, and the first two look as in the other views.
  const [early, late] = [0, 2].map((from) => [...distinctColors(colors, releases.slice(from, 4)).values()]);
  expect(late).toEqual(early);
  expect(early!.slice(0, 2)).toEqual([...colors.values()].slice(0, 2));
  expect(new Set(withoutShades(colors).values())).toEqual(new Set([0]));
});
