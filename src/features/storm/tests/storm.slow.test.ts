import { describe, expect, it } from 'vitest';
import { isDay, stormOf } from '../logic/draw.ts';
import { parseSessionFile } from '../../../protocol/index.ts';
import { played } from './storm-run.ts';
import { expectFairStorm, stormDays } from './fair-storm.ts';

describe('the storm of the day', () => {
  it.each(stormDays.slice(0, 3))('%s is neither harmless nor hopeless', expectFairStorm);

  it('is the same for everybody, and another one tomorrow', () => {
    expect(stormOf('2026-12-22')).toEqual(stormOf('2026-12-22'));
    expect(stormOf('2026-12-22').topology.storm).not.toEqual(stormOf('2026-12-23').topology.storm);
    expect(played(stormOf('2026-12-22'))).toEqual(played(stormOf('2026-12-22')));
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
