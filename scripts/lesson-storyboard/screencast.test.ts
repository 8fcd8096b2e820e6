import { expect, test } from 'vitest';
import { sample } from './screencast.ts';

const shots = [900, 1_150, 1_190, 1_210, 1_800].map((atMs) => ({ atMs, jpeg: '' }));
const timesOf = (fromMs: number, toMs: number): string[] =>
  sample(shots, 1_000, { fromMs, toMs }).map(({ afterMs, shot }) => `${afterMs}: ${shot.atMs}`);

test('each frame is the latest shot at its time, never a closer one that came later', () => {
  expect(timesOf(0, 800)).toEqual(['0: 900', '200: 1190', '400: 1210', '600: 1210', '800: 1800']);
});

test('a range keeps the frames at multiples of the interval', () => {
  expect(timesOf(250, 700)).toEqual(['400: 1210', '600: 1210']);
  expect(timesOf(2_000, 800)).toEqual([]);
});
