import { isForged } from '../logic/rules.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import { translate } from '../../../app/i18n/index.ts';
import { lazyAction } from '../../../app/ui/lazy.tsx';
import { store } from '../../../app/state/index.ts';
import { partsOf } from '../../../app/shell/links/link-name.ts';
import { isDay, stormOf } from '../logic/draw.ts';
import { dayOf } from './day.ts';

/** Shows a notice once the text has loaded. A valid link doesn't wait for the text. */
const refuse = lazyAction(async () => (problem: 'badDay' | 'forged', name = '') => {
  store().tell({ tone: 'error', key: 'refused', params: { message: translate('storm')(`link.${problem}`, { name }) } });
});

/** Checks that a link claiming to be a daily storm is genuine. Shows a notice if it isn't. */
export function admitsStorm(session: SessionFile): boolean {
  if (!isForged(session)) return true;
  void refuse('forged');
  return false;
}

/** The session for `#storm=2026-12-22` or `#storm=today`. */
export function stormSession(opens: string): SessionFile | undefined {
  const { name } = partsOf(opens);
  const day = name === 'today' ? dayOf(new Date()) : name;
  return isDay(day) ? stormOf(day) : void refuse('badDay', name);
}
