import { afterAll, beforeAll, expect, test } from 'vitest';
import { samplesOf } from '../released/artefacts.ts';
import { Kubeglass } from './page.ts';
import { nodesAre } from './steps.ts';
import { type Database, fillStorage } from './storage.ts';

const { jsonOf } = samplesOf('3823ad8');

let kubeglass: Kubeglass;
beforeAll(async () => void (kubeglass = await Kubeglass.launch()));
afterAll(() => kubeglass.close());

test('a returning user finds their lesson, sessions, slides and progress', async () => {
  const { page } = await kubeglass.open({ first: true, reducedMotion: true }, 'favicon.svg');
  const stored = jsonOf<{ indexedDB: Database; localStorage: Record<string, string> }>('browser-storage.json');
  await page.evaluate(fillStorage, { database: stored.indexedDB, local: stored.localStorage });
  await page.goto(kubeglass.address);
  // The lesson's steps have changed, so it starts again. The cluster with the user's work stays among the sessions.
  await page.getByRole('region', { name: 'Lesson' }).getByText('so it starts from the beginning').waitFor();

  const runAction = async (id: string): Promise<void> => {
    await page.keyboard.press('Control+k');
    await page.locator('[cmdk-input]').fill(id);
    await page.locator(`[cmdk-item][data-value*="action ${id}"]`).first().click();
  };
  await runAction('sessions');
  const sessions = page.locator('.sessions__row');
  await sessions.first().waitFor();
  // The four stored sessions, and the restarted lesson's.
  await expect.poll(() => sessions.count()).toBe(5);
  await sessions.last().locator('.sessions__hands button').first().click();
  await nodesAre(page, 5);
  await runAction('slides');
  const slides = page.locator('.slides__name');
  await slides.first().click();
  expect(await slides.allInnerTexts()).toEqual([
    expect.stringContaining('Four <b>machines</b> 네 대'),
    expect.stringContaining('누가 먼저 <img src=x onerror=alert(1)>?'),
  ]);
  expect(await page.getByRole('textbox', { name: /^(Your notes|발표자 노트)$/ }).inputValue()).toBe(
    'Say <i>why</i> 왜',
  );

  await page.locator('#rail-learn').click();
  await page.locator('.course__stop').first().waitFor();
  expect(await page.locator('.course .course__stop.is-done').count()).toBe(1);
});
