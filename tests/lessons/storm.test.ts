import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, describe, expect, it } from 'vitest';
import { bundle } from '../../scripts/run-ts.mjs';
import { isDay, stormOf } from '../../src/lessons/storm/draw.ts';
import { scoreOf } from '../../src/lessons/storm/score.ts';
import { parseSessionFile } from '../../src/protocol/index.ts';
import type { PlayedDay } from '../harness/play-storms.ts';
import { played } from '../harness/storm-run.ts';

/** Every ninth day of a year and a bit. */
const days = Array.from({ length: 50 }, (_, index) =>
  new Date(Date.UTC(2026, 11, 22 + 9 * index)).toISOString().slice(0, 10),
);

/** A guard against hanging. */
const GUARD_MS = 900_000;

/** Thirty-five virtual hours with users: bundled they take a third of the time, and two processes share it. */
async function playAll(): Promise<readonly PlayedDay[]> {
  const outDir = join(process.cwd(), 'node_modules', '.cache', 'kubeglass', 'storms');
  const file = await bundle('tests/harness/play-storms.ts', { outDir });
  const halves = [days.slice(0, 25), days.slice(25)];
  const printed = await Promise.all(halves.map((half) => promisify(execFile)(process.execPath, [file, ...half])));
  return printed.flatMap(({ stdout }) => JSON.parse(stdout) as PlayedDay[]);
}

describe('the storm of the day', () => {
  let all: readonly PlayedDay[];
  beforeAll(async () => void (all = await playAll()), GUARD_MS);

  it.each(days)('%s is neither harmless nor hopeless', (day) => {
    const { idle, prepared } = all.find((one) => one.day === day)!;
    expect(idle).toHaveLength(10);
    expect(scoreOf(prepared)).toBeGreaterThan(0);
    expect(scoreOf(idle)).toBeLessThan(scoreOf(prepared) - 100);
  });

  it('is the same for everybody, and another one tomorrow', () => {
    expect(stormOf('2026-12-22')).toEqual(stormOf('2026-12-22'));
    expect(stormOf('2026-12-22').topology.storm).not.toEqual(stormOf('2026-12-23').topology.storm);
    expect(played(stormOf(days[0]))).toEqual(all[0].idle);
  });

  it('travels in a session, and is refused by its field when it cannot be', () => {
    const session = stormOf('2026-12-22');
    expect(parseSessionFile(JSON.parse(JSON.stringify(session)))).toEqual({ ok: true, value: session });
    const events = [{ atUs: 0, command: { type: 'kubectl', line: 'kubectl get pods' } }];
    const wrong = { ...session, topology: { ...session.topology, storm: { ...session.topology.storm, events } } };
    expect(parseSessionFile(wrong)).toMatchObject({
      refusal: { field: 'session.topology.storm.events[0].command.type' },
    });
  });

  it.each([
    ['2026-12-22', true],
    ['2026-02-30', false],
    ['tomorrow', false],
    ['2026-1-1', false],
  ])('knows whether there is a day %s', (text, is) => expect(isDay(text)).toBe(is));
});
