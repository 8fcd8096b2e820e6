import { expect, test } from 'vitest';
import type { ClockState } from '../../../protocol/index.ts';
import { paceMeter } from './pace-meter.ts';

function meter() {
  let [nowMs, nowUs] = [0, 0];
  const read = paceMeter(() => nowMs);
  /** One frame of 20 ms at a speed. */
  return (speed: number, clock: Partial<ClockState> = {}, branch = 1): number => {
    nowMs += 20;
    nowUs += speed * 20_000;
    return read({ clock: { paused: false, mode: 'auto', speed, ...clock }, nowUs, branch });
  };
}

test('a pace that changes with every message is told as what comes of it', () => {
  const frame = meter();
  const told = Array.from({ length: 300 }, (_, index) => frame(index % 2 === 0 ? 4 : 0.01));
  expect([...new Set(told)]).toEqual([0, 2]);
});

test('a slow one is told by how much slower than life it is', () => {
  const frame = meter();
  expect(Array.from({ length: 60 }, () => frame(0.00021)).at(-1)).toBe(-5_000);
});

test('a fixed speed and a pause are told at once', () => {
  const frame = meter();
  expect([frame(0.3, { mode: 'fixed' }), frame(0, { paused: true })]).toEqual([0.3, 0]);
});

test('the leap to another future is no pace', () => {
  const frame = meter();
  for (let index = 0; index < 45; index++) frame(1);
  frame(1_000_000, {}, 2);
  expect(Array.from({ length: 60 }, () => frame(1, {}, 2)).at(-1)).toBe(1);
});

test('slow motion that comes and goes changes the pace at most every three seconds', () => {
  const frame = meter();
  const told = Array.from({ length: 500 }, (_, index) => frame([3, 0.001, 0.00005][Math.floor(index / 40) % 3]!));
  expect(told.filter((pace, index) => index > 0 && pace !== told[index - 1]).length).toBeLessThanOrEqual(4);
});
