import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { FIRST_LESSON } from '../../../lesson/logic/index.ts';
import { builtInLesson } from '../../../../../tests/harness/lessons.ts';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { Kubeglass, phone } from '../../../../../tests/browser/page.ts';
import { advanceTo, command, isReady, state } from '../../../../../tests/browser/steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

async function addSlide(page: Page, name: string, notes: string): Promise<void> {
  await page.getByRole('button', { name: 'Add the current view' }).click();
  await expect.poll(() => page.locator('input:focus').getAttribute('aria-label')).toBe('Slide title');
  await page.keyboard.insertText(name);
  await page.getByRole('textbox', { name: 'Your notes' }).fill(notes);
}

test('five slides are made beside the stage and shown with PageDown alone, with their notes in a second window', async () => {
  const { page, context, complaints } = await kubeglass.open({ reducedMotion: true, first: true }, '#start=shop');
  await isReady(page);
  await command(page, { type: 'pause' });
  await page.getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: 'Make slides' }).click();
  const slides = page.getByRole('region', { name: 'Slides' });
  await addSlide(page, 'The shop is open', 'Who has bought here?');
  await page.getByRole('group', { name: 'node-2', exact: true }).focus();
  await page.keyboard.press('Enter');
  await page.getByRole('complementary', { name: 'Inspector' }).waitFor();
  await addSlide(page, 'What is a machine?', 'Not the pods');
  await command(page, { type: 'fault', fault: 'power-off', target: 'node-2' });
  await advanceTo(page, 60_000);
  await addSlide(page, 'Who notices first?', 'Let them vote');
  await page.getByRole('textbox', { name: 'Answer choices' }).fill('The scheduler\n* The node controller');
  await advanceTo(page, 110_000);
  await addSlide(page, 'The end', 'Homework');
  await page.getByRole('checkbox', { name: /Hide the stage/ }).check();
  await addSlide(page, 'Too early', 'To be moved');
  await page.getByRole('button', { name: 'Move up' }).click();
  await page.getByRole('button', { name: 'Move up' }).click();
  await expect
    .poll(() => slides.getByRole('listitem').locator('.slides__name span').allInnerTexts())
    .toEqual(['The shop is open', 'What is a machine?', 'Too early', 'Who notices first?', 'The end']);
  expect(await findings(page)).toEqual([]);

  await slides.getByRole('button', { name: 'Present', exact: true }).click();
  const [notes] = await Promise.all([
    context.waitForEvent('page'),
    page.getByRole('button', { name: 'Notes in a second window' }).click(),
  ]);
  const told = notes.getByRole('region', { name: 'Slide' });
  const shows = async (place: number, title: string, said: string): Promise<void> => {
    await page
      .getByRole('region', { name: `Slide ${place} of 5` })
      .getByRole('heading', { name: title })
      .waitFor();
    await told.getByText(said).waitFor();
  };
  await shows(1, 'The shop is open', 'Who has bought here?');
  await told.getByText('What is a machine?').waitFor();
  await page.bringToFront();
  await page.keyboard.press('PageDown');
  await shows(2, 'What is a machine?', 'Not the pods');
  await page.getByRole('complementary', { name: 'Inspector' }).getByText('node-2').first().waitFor();
  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageDown');
  await shows(4, 'Who notices first?', 'Let them vote');
  await expect.poll(async () => (await state(page)).playheadMs).toBe(60_000);
  const correct = page.getByRole('listitem').filter({ has: page.getByRole('img', { name: 'Correct', exact: true }) });
  expect(await correct.count()).toBe(0);
  await page.keyboard.press('PageDown');
  await correct.getByText('The node controller').waitFor();

  // What is tried out between two slides does not keep the next one from coming.
  await command(page, { type: 'kubectl', line: 'kubectl delete deployment cart' });
  await shows(4, 'Who notices first?', 'Let them vote');
  await page.keyboard.press('PageDown');
  await shows(5, 'The end', 'Homework');
  const cover = page.getByRole('button', { name: 'Show the stage' });
  await cover.waitFor();
  await page.keyboard.press('PageDown');
  await cover.waitFor({ state: 'detached' });
  await expect.poll(async () => (await state(page)).virtualTimeMs).toBe(110_000);
  expect(complaints).toEqual([]);
}, 240_000);

test('while presenting one thing stands beside the stage, and Escape closes what is on top', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true, first: true }, '#start=shop');
  await isReady(page);
  await page.keyboard.press('f');
  const bar = page.getByRole('region', { name: 'Presenting' });
  await bar.waitFor();
  await page.keyboard.press('`');
  const terminal = page.getByRole('textbox', { name: 'Terminal' });
  await terminal.waitFor();
  await page.keyboard.press('q');
  await page.keyboard.press('Escape');
  await terminal.waitFor({ state: 'detached' });
  await page.keyboard.press('q');
  const code = page.getByRole('region', { name: 'QR code for the link' });
  await code.waitFor();
  await page.keyboard.press('Escape');
  await code.waitFor({ state: 'detached' });
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog', { name: 'Command palette' }).waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('dialog', { name: 'Command palette' }).waitFor({ state: 'detached' });
  await bar.waitFor();
  await page.keyboard.press('Escape');
  await bar.waitFor({ state: 'detached' });
  expect(complaints).toEqual([]);
}, 240_000);

test('a question of a slide is answered on telephones, by letter and colour', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true, first: true }, '#start=shop');
  await isReady(page);
  await command(page, { type: 'pause' });
  await page.getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: 'Make slides' }).click();
  await addSlide(page, 'Who notices first?', '');
  await page.getByRole('textbox', { name: 'Answer choices' }).fill('The scheduler\n* The node controller');
  await page.getByRole('region', { name: 'Slides' }).getByRole('button', { name: 'Present', exact: true }).click();
  await page.getByRole('region', { name: 'Slide 1 of 1' }).waitFor();
  await page.getByRole('button', { name: 'QR code' }).click();
  const code = page.getByRole('region', { name: 'QR code for the link' });
  await code.getByText(/hold up your phone/).waitFor();
  const address = new URL((await code.getByRole('link').getAttribute('href'))!);

  const phone = await kubeglass.browser.newPage({ viewport: { width: 390, height: 844 }, locale: 'ko-KR' });
  await phone.goto(address.href);
  await phone.getByRole('heading', { name: 'Who notices first?' }).waitFor();
  expect(await findings(phone)).toEqual([]);
  await phone.getByRole('button', { name: 'The node controller' }).click();
  await phone.getByText('B', { exact: true }).waitFor();
  expect(await findings(phone)).toEqual([]);
  await phone.getByRole('button', { name: '다른 답 고르기' }).click();
  await phone.getByRole('button', { name: 'The scheduler' }).waitFor();
  await phone.goto('about:blank');
  await phone.goto(address.href.slice(0, -9));
  await phone.getByRole('heading', { name: '링크의 일부가 빠졌습니다' }).waitFor();
  await phone.close();
  expect(complaints).toEqual([]);
}, 240_000);

test('at home the slides are walked on a telephone: what one points at does not stand before their buttons', async () => {
  const { page } = await kubeglass.open({ reducedMotion: true, first: true }, '#start=shop');
  await isReady(page);
  await command(page, { type: 'pause' });
  await page.getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: 'Make slides' }).click();
  await addSlide(page, 'The shop is open', '');
  await page.getByRole('group', { name: 'node-2', exact: true }).focus();
  await page.keyboard.press('Enter');
  await page.getByRole('complementary', { name: 'Inspector' }).waitFor();
  await addSlide(page, 'What is a machine?', '');
  await page.getByRole('region', { name: 'Slides' }).getByRole('button', { name: 'The shop is open' }).click();
  await page.getByRole('button', { name: 'Share', exact: true }).first().click();
  const link = page.getByRole('textbox', { name: 'Share' });
  await expect.poll(() => link.inputValue()).toContain('#slide=1&');
  const { hash } = new URL(await link.inputValue());

  const home = await kubeglass.open({ size: phone, touch: true, reducedMotion: true, first: true }, hash);
  const slide = (place: number) => home.page.getByRole('region', { name: `Slide ${place} of 2` });
  await slide(1).getByRole('button', { name: 'Next' }).tap({ timeout: 90_000 });
  await slide(2).getByRole('heading', { name: 'What is a machine?' }).waitFor();
  await slide(2).getByRole('button', { name: 'Back' }).tap();
  await slide(1).waitFor();
  expect(home.complaints).toEqual([]);
}, 240_000);

test('a lesson becomes slides with one press: a sentence each, with its message on the way', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true, first: true }, '#start=shop');
  await isReady(page);
  await page.getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: 'Make slides' }).click();
  await page.getByRole('button', { name: 'Insert a lesson or story' }).click();
  await page.getByRole('menuitem', { name: builtInLesson(FIRST_LESSON).text.title, exact: true }).click();
  const slides = page.getByRole('region', { name: 'Slides' });
  const moments: number[] = [];
  for (const name of ['etcd stores the change', 'The scheduler picks', 'The kubelet starts the pod']) {
    await slides.getByRole('button', { name }).click({ timeout: 120_000 });
    await page
      .getByRole('region', { name: /^Slide / })
      .getByRole('heading', { name })
      .waitFor();
    moments.push((await state(page)).virtualTimeMs);
  }
  // Each at an instant of its own, in the order in which it is told.
  expect(moments).toEqual([...new Set(moments)].sort((a, b) => a - b));
  expect(complaints).toEqual([]);
}, 240_000);
