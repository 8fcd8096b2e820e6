import { expect, it } from 'vitest';
import { freshSession, workers } from '../../protocol/index.ts';
import { RunningSession } from '../../simulation/cluster/running-session.ts';
import { Driver, forkOf } from './driver.ts';

const SECOND_US = 1_000_000;
const session = freshSession('driver', workers({ count: 1 }));

/** A driver with a fake real-time clock. Each read of the clock advances it by `lookMs`. */
function driven(lagMs: number, lookMs = 0) {
  const clock = { nowMs: 0 };
  const driver = new Driver({ nowMs: () => (clock.nowMs += lookMs), budgetMs: 10, advanceMs: 10, lateMs: 100, lagMs });
  const run = new RunningSession(session);
  driver.take(run);
  driver.pace.setSpeed(1);
  const pass = (ms: number): string => ((clock.nowMs += ms), driver.turn());
  return { driver, run, pass };
}

it('keeps a fixed speed; what a request ran ahead is waited for where that is wanted, and not elsewhere', () => {
  const ahead = [0, 200].map((lagMs) => {
    const { driver, run, pass } = driven(lagMs);
    expect(pass(10)).toBe('stood');
    driver.play();
    pass(10);
    expect(run.cluster.nowUs).toBe(10_000);
    run.cluster.runUntil(60_000);
    pass(20);
    return run.cluster.nowUs;
  });
  expect(ahead).toEqual([80_000, 60_000]);
});

it('runs to an instant that somebody waits for, also while the clock stands, and says when that is given up', () => {
  const { driver, run, pass } = driven(0);
  const told: string[] = [];
  driver.advance(SECOND_US, () => told.push('first'));
  driver.advance(driver.goalUs + SECOND_US, () => told.push('second'));
  while (told.length === 0) expect(pass(1)).toBe('ran');
  expect(run.cluster.nowUs).toBe(SECOND_US);
  driver.pause();
  expect(told).toEqual(['first', 'second']);
  expect(pass(1)).toBe('stood');
});

it('replays another run turn by turn while the present one stands, and can give it up', () => {
  const { driver, run, pass } = driven(0, 15);
  driver.play();
  const { session: past, toUs } = forkOf(run, 2 * SECOND_US);
  const next = new RunningSession(past);
  const begin = (): void => driver.prepare(next.replay(past.commands, toUs), () => driver.take(next));
  begin();
  expect(pass(10)).toBe('replayed');
  driver.cancel();
  expect(pass(10)).toBe('ran');
  expect(driver.run).toBe(run);
  begin();
  for (let i = 0; i < 1_000 && driver.isReplaying; i++) pass(100);
  expect(driver.run).toBe(next);
  expect(next.cluster.nowUs).toBe(2 * SECOND_US);
});
