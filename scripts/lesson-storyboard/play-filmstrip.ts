import type { Page } from 'playwright-core';
import { stage as english } from '../../src/app/i18n/en/stage.ts';
import { stage as korean } from '../../src/app/i18n/ko/stage.ts';
import { isReady } from '../../tests/browser/steps.ts';
import { waitForEnding, watchAction, type Ending } from './action-watch.ts';
import type { Options } from './options.ts';
import { crop, INTERVAL_MS, sample, startScreencast, type Area, type Shot } from './screencast.ts';
import { LIMIT_MS, type ShopAction } from './shop-actions.ts';
import type { Storyboard } from './storyboard.ts';

/** Long enough for the page's lazy modules to load, and for an earlier action's transitions to end. */
const LEAD_IN_MS = 2_500;
/** How long the film goes on after the action's result. */
const TAIL_MS = 2_000;

const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`;

const summaries: Readonly<Record<Ending['reason'], string>> = {
  result: 'The action had its result after',
  blocked: 'The action was blocked after',
  limit: 'The action had no result yet after',
};

/** Films an action in real time, and adds a frame for every 200 ms of it. */
export async function playFilmstrip(board: Storyboard, action: ShopAction, options: Options): Promise<void> {
  const { page } = board;
  await isReady(page);
  await action.prepare?.(page, options.language);
  const { shots, ending } = await film(page, action, options);
  const endMs = ending.afterMs + (ending.reason === 'limit' ? 0 : TAIL_MS + INTERVAL_MS / 2);
  const summary = `${summaries[ending.reason]} ${seconds(ending.afterMs)} of real time.`;
  const frames = sample(shots, ending.startAtMs, { fromMs: options.fromMs, toMs: Math.min(options.toMs, endMs) });
  const area = await areaOf(page, options);
  // A page that goes on animating would slow down the rest.
  await page.goto('about:blank');
  const picked = frames.map(({ shot }) => shot);
  const pngs = await crop(page.context().browser()!, picked, area);
  for (const [index, png] of pngs.entries()) board.add(seconds(frames[index]!.afterMs), png);
  board.log(frames.length > 0 ? summary : `${summary} There are no frames between --from and --to.`);
}

async function film(page: Page, action: ShopAction, options: Options): Promise<{ shots: Shot[]; ending: Ending }> {
  await page.waitForTimeout(LEAD_IN_MS);
  const stop = await startScreencast(page);
  await page.waitForTimeout(500);
  const watch = await watchAction(page);
  await action.act(page, options.language);
  // A pointer that stays where a button was would open a tooltip.
  await page.mouse.move(0, 0);
  const ending = await waitForEnding(page, watch, Math.min(LIMIT_MS, options.toMs));
  await page.waitForTimeout(TAIL_MS + INTERVAL_MS);
  return { shots: await stop(), ending };
}

async function areaOf(page: Page, { isStageOnly, language, size }: Options): Promise<Area> {
  if (!isStageOnly) return { x: 0, y: 0, ...size };
  const name = { en: english, ko: korean }[language].stage;
  return (await page.getByRole('region', { name, exact: true }).first().boundingBox())!;
}
