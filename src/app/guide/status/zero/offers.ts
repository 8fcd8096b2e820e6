// What the footer offers in "Get it to zero", apart from the ways back.
import { translate } from '../../../i18n/index.ts';
import type { Action } from '../../document/model.ts';
import { courses } from '../challenge.ts';
import { closeEnding, setRetry } from '../retry.ts';
import type { Situation } from '../situation.ts';

/** After a win, the lesson on node failure says what helps without a warning. */
export function lessonAfterWin({ topic, facts, language, hasPanels }: Situation): Action | false | undefined {
  if (topic !== 'verdict' || facts.retry?.outcome !== 'won' || !hasPanels) return false;
  const [lesson] = courses().flatMap(({ find }) => find('node-dies', language) ?? []);
  return lesson && { label: translate('status', language)('zero.lesson', { title: lesson.title }), run: lesson.open };
}

export const keepPlaying = ({ topic, facts: { retry }, language }: Situation): Action | false =>
  topic === 'verdict' && {
    label: translate('status', language)('zero.keepPlaying'),
    run: () => closeEnding({ faultUs: retry!.fault!.atUs, part: 'verdict' }),
  };

/** Opens a win's card again, or ends a run that has no fault yet. */
export function zeroMenu({ facts: { retry }, action, language, pick }: Situation): Action | false | undefined {
  const t = translate('status', language);
  if (retry && !retry.fault) return { label: t('zero.leave'), run: () => setRetry(null) };
  const run = (): void => (closeEnding(undefined), pick({ verdict: true }));
  const isHidden = retry?.closed !== undefined || action !== retry?.fault;
  return retry?.outcome === 'won' && isHidden && { label: t('zero.showCard'), run };
}
