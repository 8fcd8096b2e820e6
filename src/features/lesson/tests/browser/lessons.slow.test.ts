import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { lesson, press, says, skipTo } from './lesson-steps.ts';
import { Kubeglass, phone } from '../../../../../tests/browser/page.ts';
import { command, isReady, openMenu } from '../../../../../tests/browser/steps.ts';
import { switchView } from '../../../../../tests/browser/switch-view.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

/** Waits until the element is inside the part of the guide that isn't scrolled away. */
const isInView = (element: Locator): Promise<void> =>
  expect
    .poll(() =>
      element.evaluate((inner) => {
        const [box, body] = [inner, inner.closest('.guide__body')!].map((one) => one.getBoundingClientRect());
        return box!.height > 0 && box!.top >= body!.top - 1 && box!.bottom <= body!.bottom + 1;
      }),
    )
    .toBe(true);

const openLesson = (page: Page, id: string): Promise<void> =>
  page.evaluate((hash) => void (location.hash = hash), `#lesson=${id}`);

async function pullDown(page: Page, node: string): Promise<void> {
  const box = (await page.getByRole('group', { name: node, exact: true }).boundingBox())!;
  await page.mouse.move(box.x + 30, box.y + 16);
  await page.mouse.down();
  await page.mouse.move(box.x + 60, box.y + box.height + 200, { steps: 8 });
  await page.mouse.up();
}

async function startsAheadOnHover(page: Page): Promise<void> {
  const [shop] = page.workers();
  await page.getByRole('tab', { name: 'Learn' }).click();
  const entry = page.getByRole('region', { name: 'Course' }).getByRole('button', { name: /^When a node fails/ });
  const opened = page.waitForEvent('worker');
  await entry.hover();
  const ahead = page.workers().find((worker) => worker !== shop) ?? (await opened);
  await entry.click();
  await lesson(page).getByRole('heading').waitFor();
  await expect.poll(() => page.workers()).toEqual([ahead]);
}

test('a lesson starts loading on hover, passes axe, checks which node is dragged and survives a reload', async () => {
  const { page, complaints } = await kubeglass.open({ first: true, reducedMotion: true }, '');
  await isReady(page);
  await startsAheadOnHover(page);
  await lesson(page).getByRole('group', { name: 'Prediction' }).getByRole('radio', { name: 'Immediately' }).check();
  expect(await findings(page)).toEqual([]);
  await press(page, 'Check');
  await says(page, 'Power off node-2');

  await pullDown(page, 'node-3');
  await lesson(page).getByRole('status').filter({ hasText: 'Only node-2 fails in this lesson.' }).waitFor();
  await press(page, 'Rewind to the start of this step');
  await lesson(page).getByRole('status').waitFor({ state: 'detached' });
  await pullDown(page, 'node-2');
  await skipTo(page, 'The heartbeats stop');
  await command(page, { type: 'fault', fault: 'power-on', target: 'node-2' });
  await page.reload();
  await says(page, 'The heartbeats stop');
  await lesson(page).getByRole('heading').getByRole('button', { name: 'heartbeats' }).click();
  await page.getByRole('dialog').waitFor();
  expect(await findings(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await press(page, 'Next');
  await says(page, "The lesson can't continue yet");
  await press(page, 'Rewind to the start of this step');
  await says(page, 'The heartbeats stop');

  // A step that shows a manifest.
  await openLesson(page, 'first-visit');
  await says(page, 'Create a Deployment');
  expect(await findings(page)).toEqual([]);
  expect(complaints).toEqual([]);
});

async function showsKoreanHeading(page: Page): Promise<void> {
  await openMenu(page);
  await page.getByRole('tab', { name: '배우기' }).tap();
  await page
    .getByRole('region', { name: '코스' })
    .getByRole('button', { name: /^노드에 장애가 나면/ })
    .tap();
  const korean = page.getByRole('region', { name: '레슨', exact: true });
  await korean.getByRole('group', { name: '예측' }).getByRole('radio', { name: '약 6분 뒤' }).tap();
  await korean.getByRole('button', { name: '확인' }).tap();
  await korean.getByRole('button', { name: '전원 끄기: node-2' }).tap();
  await korean.getByRole('heading').filter({ hasText: '하트비트가 끊기고' }).waitFor();
  await isInView(korean.getByRole('heading'));
  await korean.getByRole('button', { name: '레슨 나가기' }).tap();
  await korean.waitFor({ state: 'detached' });
}

async function showsService(page: Page): Promise<void> {
  await says(page, 'Call the Service by name');
  const bottom = (what: Locator): Promise<number> => what.evaluate((element) => element.getBoundingClientRect().bottom);
  const stage = page.getByRole('region', { name: 'Stage' });
  const overhang = async (): Promise<number> =>
    (await bottom(stage.getByRole('group', { name: 'Service shop' }))) - (await bottom(stage));
  await expect.poll(overhang).toBeLessThan(0);
}

async function showsHintBesideTerminal(page: Page): Promise<void> {
  await lesson(page).getByRole('button', { name: 'Open the terminal' }).tap();
  await lesson(page).getByRole('button', { name: 'Hint' }).tap();
  await isInView(lesson(page).locator('.guide__hint'));
}

async function staysClearOfNotices(page: Page): Promise<void> {
  await lesson(page).getByRole('group', { name: 'Prediction' }).waitFor();
  await openMenu(page);
  await page.getByRole('tab', { name: 'Build' }).tap();
  await page.getByRole('button', { name: 'NetworkPolicy', exact: true }).tap();
  const notice = page.getByRole('region', { name: 'Notices' }).getByText(/kubectl apply/);
  const box = (await notice.boundingBox())!;
  const textEnd = async () => page.locator('.guide__body').evaluate((body) => body.getBoundingClientRect().bottom);
  await expect.poll(textEnd).toBeLessThanOrEqual(box.y);
  expect(box.y + box.height).toBeLessThanOrEqual((await page.locator('.guide__next').boundingBox())!.y);
  expect(await page.getByRole('complementary', { name: 'Inspector' }).count()).toBe(0);
}

test("on a phone, a lesson's heading, subject and hint stay in view, and notices don't cover it", async () => {
  const { page, complaints } = await kubeglass.open({ first: true, language: 'ko', size: phone, touch: true }, '');
  await isReady(page);
  await showsKoreanHeading(page);
  await switchView(page, { language: 'en' });
  await openLesson(page, 'names-stay');
  await showsService(page);
  await openLesson(page, 'lost-label');
  await showsHintBesideTerminal(page);
  await openLesson(page, 'pod-dies');
  await staysClearOfNotices(page);
  expect(complaints).toEqual([]);
});
