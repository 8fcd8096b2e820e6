import fc from 'fast-check';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { assignColors, WORKLOAD_COLORS, type Colors } from './workload-colors.ts';

test('versions that have pods at the same time never share a color, and a version keeps its color while it has pods', () => {
  const live = fc.uniqueArray(fc.constantFrom(...'abcdefghijklmnop'), { maxLength: WORKLOAD_COLORS });
  const property = fc.property(fc.array(live, { maxLength: 20 }), (moments) => {
    let [colors, before]: [Colors, readonly string[]] = [new Map(), []];
    for (const versions of moments) {
      const next = assignColors(colors, versions, before);
      expect(new Set(versions.map((version) => next.get(version))).size).toBe(versions.length);
      for (const version of versions) if (before.includes(version)) expect(next.get(version)).toBe(colors.get(version));
      [colors, before] = [next, versions];
    }
  });
  fc.assert(property, { seed: 25 });
});

test("a new version doesn't get the color of the one it has just replaced, and a rollback gets its old color", () => {
  const v1 = assignColors(new Map(), ['v1'], []);
  const v2 = assignColors(v1, ['v2'], ['v1']);
  expect([v2.get('v1'), v2.get('v2')]).toEqual([0, 1]);
  expect(assignColors(v2, ['v1', 'v2'], ['v2'])).toBe(v2);
});

test('no workload color is red, amber or green, in either theme', () => {
  const tokens = readFileSync('src/app/ui/tokens.css', 'utf8');
  const colors = [...tokens.matchAll(/--owner-\d: #(..)(..)(..)/g)];
  expect(colors).toHaveLength(2 * WORKLOAD_COLORS);
  for (const [token, ...channels] of colors) {
    const [red = 0, green = 0, blue = 0] = channels.map((hex) => Number.parseInt(hex, 16));
    const hue = (Math.atan2(Math.sqrt(3) * (green - blue), 2 * red - green - blue) * 180) / Math.PI + 360;
    // From cyan through blue and violet to magenta.
    expect(hue % 360, token).toBeGreaterThan(185);
    expect(hue % 360, token).toBeLessThan(325);
  }
});
