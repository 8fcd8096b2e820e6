import { steps as englishAccount } from '../../src/app/i18n/en/steps.ts';
import { steps as koreanAccount } from '../../src/app/i18n/ko/steps.ts';
import { next as englishNext } from '../../src/app/i18n/en/next.ts';
import { next as koreanNext } from '../../src/app/i18n/ko/next.ts';
import { results as englishResults } from '../../src/app/i18n/en/results.ts';
import { results as koreanResults } from '../../src/app/i18n/ko/results.ts';
import { status as english } from '../../src/app/i18n/en/status.ts';
import { status as korean } from '../../src/app/i18n/ko/status.ts';
import { isReady, state } from '../../tests/browser/steps.ts';
import type { View } from '../../tests/browser/visit.ts';
import { patternOf, pressButton, pressIfShown, waitForGuide } from './guide.ts';
import type { Storyboard } from './storyboard.ts';

/** Requests have started to fail by then, and Kubernetes hasn't noticed. */
const UNNOTICED_MS = 15_000;

/** Powers off a node on the first screen, captures each stage of the recovery, and powers the node on again. */
export async function playOpening(board: Storyboard, language: View['language']): Promise<void> {
  const { page } = board;
  const { powerOn, skip } = { en: english, ko: korean }[language];
  const { wait } = { en: englishAccount, ko: koreanAccount }[language];
  const result = { en: englishResults, ko: koreanResults }[language];
  const reach = (heading: string) => waitForGuide(page, `"${heading}"`, ({ title }) => patternOf(heading).test(title));
  await isReady(page);
  await board.capture('First screen');
  await pressButton(page, { en: englishNext, ko: koreanNext }[language].powerOff);
  const { nowMs: faultAtMs } = await state(page);
  await board.capture('Power off');
  await waitForGuide(page, 'the clock to run', async () => (await state(page)).nowMs > faultAtMs + UNNOTICED_MS);
  await board.capture('Requests fail', 0);
  const tolerating = await reach(wait.evict.title);
  await board.capture('NotReady');
  await waitForGuide(page, 'the toleration', ({ next, title }) => next === skip || title !== tolerating.title);
  await board.capture('Toleration', 0);
  await pressIfShown(page, skip);
  await waitForGuide(page, 'the eviction', ({ title }) => title !== tolerating.title);
  await board.capture('Eviction');
  await reach(result.failed_other);
  await board.capture('Recovered');
  await pressButton(page, powerOn);
  await reach(result.returned);
  await board.capture('Power on');
}
