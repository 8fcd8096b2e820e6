import { isForged } from '../logic/rules.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import { store } from '../../../app/state/index.ts';

/** Checks that a link claiming to be a daily storm is genuine. Shows a notice if it isn't. */
export function admitsStorm(session: SessionFile): boolean {
  if (!isForged(session)) return true;
  store().tell({ tone: 'error', key: 'link-forged', params: {} });
  return false;
}
