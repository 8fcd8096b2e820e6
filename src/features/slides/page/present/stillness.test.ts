import { beforeEach, expect, test } from 'vitest';
import { Stillness, type Moment } from './stillness.ts';

const SECOND_US = 1_000_000;

let stillness: Stillness;
let now: Moment;
beforeEach(() => {
  stillness = new Stillness();
  now = moment({ paused: false });
});

const moment = ({ paused = false, nowUs = 0, done = 0 }): Moment => ({
  clock: { paused, mode: 'auto', speed: 1 } as Moment['clock'],
  nowUs,
  done,
  upcoming: [],
  progress: null,
  playheadUs: null,
  branch: 0,
});

/** Runs the clock until it pauses or `seconds` have passed. Returns how long it ran, in seconds. */
function runs(seconds: number, newsUs = 0): number {
  const fromUs = now.nowUs;
  for (let second = 0; second < seconds && !now.clock.paused; second++)
    turn(moment({ nowUs: now.nowUs + SECOND_US, done: now.done }), newsUs);
  return (now.nowUs - fromUs) / SECOND_US;
}

function turn(next: Moment, newsUs = 0): void {
  const told = stillness.next(next, now, newsUs);
  now = next;
  if (told !== undefined) turn(moment({ paused: told === 'pause', nowUs: now.nowUs, done: now.done }), newsUs);
}

test('time stands still when nothing has happened for a while', () => {
  expect(runs(100, 5 * SECOND_US)).toBe(20);
});

test('a command that changes nothing lets it run, and it stands still again', () => {
  runs(100);
  for (const done of [1, 2]) {
    turn(moment({ paused: true, nowUs: now.nowUs, done }));
    expect(now.clock.paused).toBe(false);
    expect(runs(100)).toBe(15);
  }
});

test('whoever presses Play wants to see that nothing happens', () => {
  runs(100);
  turn(moment({ nowUs: now.nowUs }));
  expect(runs(100)).toBe(100);
});

test('a command on a slide is answered, and another future brings none', () => {
  now = moment({ paused: true });
  turn({ ...moment({ paused: true, done: 3 }), branch: 1 });
  expect(now.clock.paused).toBe(true);
  now = moment({ paused: true });
  turn(moment({ paused: true, done: 1 }));
  expect(now.clock.paused).toBe(false);
});

test('the clock runs on after a long wait, because the node controller acts only at its next check', () => {
  turn({ ...moment({ nowUs: 50 * SECOND_US }), upcoming: [{}] as unknown as Moment['upcoming'] });
  expect(runs(100)).toBe(16);
});
