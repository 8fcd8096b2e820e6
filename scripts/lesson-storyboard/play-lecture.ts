import type { Page } from 'playwright-core';
import { state } from '../../tests/browser/steps.ts';
import { pressIfShown, readGuide, waitForGuide } from './guide.ts';
import type { Storyboard } from './storyboard.ts';

/** Presents the open deck. Captures each slide once its change has played, and the output of each command. */
export async function playLecture(board: Storyboard): Promise<void> {
  const { page } = board;
  const { total } = await waitForGuide(page, 'the first slide', ({ place }) => place === 1);
  // Full screen would change the window's size.
  await page.evaluate(() => void (document.documentElement.requestFullscreen = () => Promise.resolve()));
  await page.keyboard.press('F5');
  await page.locator('.presenter').waitFor();
  for (let slide = 1; slide <= total; slide++) {
    await waitForGuide(page, `slide ${slide}`, ({ place }) => place === slide);
    await captureAtRest(board, `Slide ${slide}`);
    for (const button of await page.locator('.guide__code button').all()) {
      await button.click();
      await board.capture(`Slide ${slide}, after its command`, 3_000);
    }
    if (slide === total) return;
    await pressIfShown(page, (await readGuide(page)).next);
    await page.locator('.presenter__place[aria-busy="false"]').waitFor();
    await waitForGuide(page, 'the clock to stop', () => isAtRest(page));
    if ((await readGuide(page)).place > slide) continue;
    await board.capture(`Slide ${slide}, with its answer`, 400);
    await pressIfShown(page, (await readGuide(page)).next);
  }
}

async function captureAtRest(board: Storyboard, name: string): Promise<void> {
  await waitForGuide(board.page, 'the clock to stop', () => isAtRest(board.page));
  await board.capture(name, 400);
}

async function isAtRest(page: Page): Promise<boolean> {
  const before = await state(page);
  await page.waitForTimeout(600);
  const after = await state(page);
  // The clock also stands still while the next slide is replayed.
  if ((await page.locator('.progress').count()) > 0) return false;
  return after.virtualTimeMs === before.virtualTimeMs && after.nowMs === before.nowMs;
}
