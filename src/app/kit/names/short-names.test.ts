import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { sharedPrefix, shorten, shortNames } from './short-names.ts';

const within = (most: number) => (text: string) => text.length <= most;

test('a long text keeps its start and its end', () => {
  expect(shorten('recommendation-service', within(11))).toBe('recom…rvice');
  expect(shorten('cart', within(11))).toBe('cart');
});

test.each([
  [['shop-prod-cart', 'shop-prod-web', 'shop-prod-db-primary', 'redis'], 'shop-prod-'],
  [['shop-cart', 'shop-web'], ''],
  [['node-1', 'node-2', 'node-3'], ''],
  [['shop-cart', 'shop-web', 'shop-db', 'web'], ''],
])('the shared prefix of %j is "%s"', (names, prefix) => expect(sharedPrefix(names)).toBe(prefix));

test('names that differ only in the middle show that part', () => {
  const names = ['payments-europe-gateway', 'payments-africa-gateway'];
  expect(names.map((name) => shortNames(names, within(11)).get(name))).toEqual(['…europe-ga…', '…africa-ga…']);
});

test('short names fit and differ', async () => {
  const name = fc.array(fc.constantFrom('api', 'gateway', 'storage', 'a', 'b'), { minLength: 1, maxLength: 6 });
  await fc.assert(
    fc.property(fc.array(name, { maxLength: 30 }), fc.integer({ min: 5, max: 20 }), (parts, most) => {
      const names = parts.map((words) => words.join('-'));
      const short = [...shortNames(names, within(most), sharedPrefix(names)).values()];
      expect(new Set(short).size).toBe(new Set(names).size);
      expect(short.filter((text) => text.length > most)).toEqual([]);
    }),
    { seed: 1 },
  );
});

test('workloads with the same name keep their namespaces when they are shortened', () => {
  const names = ['student-bo/web', 'student-maria/web', 'student-mario/web'];
  expect([...shortNames(names, (text) => text.length <= 6, 'student-').values()]).toEqual(['bo/web', 'maria', 'mario']);
});
