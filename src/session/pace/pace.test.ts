import { describe, expect, it } from 'vitest';
import { MESSAGE_ON_SCREEN_MS, Pace, RACE_SPEED } from './pace.ts';

const quiet = { count: 0, shortestUs: Infinity };

describe('pace', () => {
  it('shows the shortest message under way for its time on screen', () => {
    const pace = new Pace();
    let shownMs = 0;
    for (let leftUs = 500; leftUs > 0; shownMs += 16) leftUs -= pace.plan(16, { count: 1, shortestUs: 500 }).runUs;
    expect(shownMs).toBeGreaterThanOrEqual(MESSAGE_ON_SCREEN_MS * 0.9);
    expect(shownMs).toBeLessThanOrEqual(MESSAGE_ON_SCREEN_MS * 1.2);
  });

  it('races up to minutes per second while nothing happens, and stops at the first message', () => {
    const pace = new Pace();
    let plan = pace.plan(16, quiet);
    for (let i = 0; i < 2_000; i++) plan = pace.plan(16, quiet);
    expect(plan).toEqual({ runUs: RACE_SPEED * 16 * 1000, stopsAtTraffic: true });
    expect(pace.speed).toBe(RACE_SPEED);
  });

  it('goes as the clock on the wall does while nobody waits for anything', () => {
    expect(new Pace().plan(16, quiet, true)).toEqual({ runUs: 16_000, stopsAtTraffic: true });
  });

  it.each([50, 300, 600])('passes a wait of %i s in one to two seconds', (seconds) => {
    const pace = new Pace();
    let [shownMs, passedUs] = [0, 0];
    for (; passedUs < seconds * 1_000_000; shownMs += 16) passedUs += pace.plan(16, quiet).runUs;
    expect(shownMs).toBeGreaterThan(1_000);
    expect(shownMs).toBeLessThan(2_000);
  });

  it('goes faster when there are more messages than anybody can follow', () => {
    const pace = new Pace();
    const few = pace.plan(16, { count: 4, shortestUs: 1_000 }).runUs;
    const many = pace.plan(16, { count: 400, shortestUs: 1_000 }).runUs;
    expect(many).toBeGreaterThan(few * 5);
  });

  it('shows a crowd as fast as it is, and races while nothing happens in it', () => {
    const pace = new Pace();
    for (let i = 0; i < 2_000; i++) pace.planCrowd(16, false);
    expect(pace.speed).toBe(RACE_SPEED);
    expect(pace.planCrowd(16, true)).toEqual({ runUs: 16_000, stopsAtTraffic: false });
    pace.setSpeed(10);
    expect(pace.planCrowd(16, true)).toEqual({ runUs: 160_000, stopsAtTraffic: false });
  });

  it('keeps a fixed speed within its limits', () => {
    const pace = new Pace();
    pace.setSpeed(2);
    expect(pace.plan(10, quiet)).toEqual({ runUs: 20_000, stopsAtTraffic: false });
    pace.setSpeed(1e9);
    expect(pace.plan(1, quiet).runUs).toBe(10_000_000);
    pace.setSpeed(0);
    expect(pace.plan(1000, quiet).runUs).toBe(10_000);
  });
});
