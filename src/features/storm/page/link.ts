import { isForged } from '../logic/rules.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import { store } from '../../../app/state/index.ts';
import { partsOf, refuseName } from '../../../app/shell/links/link-name.ts';
import { isDay, stormOf } from '../logic/draw.ts';
import { dayOf } from './day.ts';

/** Checks that a link claiming to be a daily storm is genuine. Shows a notice if it isn't. */
export function admitsStorm(session: SessionFile): boolean {
  if (!isForged(session)) return true;
  store().tell({ tone: 'error', key: 'link-forged', params: {} });
  return false;
}

/** The session for `#storm=2026-12-22` or `#storm=today`. */
export function stormSession(opens: string): SessionFile | undefined {
  const { name } = partsOf(opens);
  const day = name === 'today' ? dayOf(new Date()) : name;
  return isDay(day) ? stormOf(day) : refuseName(opens);
}
