import type { BrowserContext, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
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

async function printsLightHandout(page: Page): Promise<void> {
  await page.evaluate(() => void (window.print = () => void (document.title = 'printed')));
  await page.getByRole('button', { name: 'Print or save' }).click();
  await page.getByRole('menuitem', { name: 'Print a handout' }).click();
  await page.getByRole('button', { name: 'Print', exact: true }).click();
  await page.waitForFunction(() => document.title === 'printed');

  await page.emulateMedia({ media: 'print' });
  expect(await page.getByRole('dialog').isVisible()).toBe(false);
  expect(await page.locator('.handout h2').first().isVisible()).toBe(true);
  const pictures = await page
    .locator('.handout img')
    .evaluateAll((images: HTMLImageElement[]) => images.map(({ src }) => decodeURIComponent(src)));
  expect(pictures.map((svg) => svg.includes('NotReady'))).toEqual([false, true]);
  for (const svg of pictures) expect(svg).toMatch(/<\/defs><rect [^>]*fill="(#fff|rgb\(255, ?255, ?255)/);
  await page.emulateMedia({ media: 'screen' });
  await page.getByRole('button', { name: 'Close', exact: true }).click();
  await page.locator('html[data-theme="dark"]').waitFor();
}

/** The second slide selects a node, whose inspector must not cover the slide's buttons. */
async function readsOnPhone(page: Page): Promise<void> {
  await page.getByRole('region', { name: 'Slides' }).getByRole('button', { name: 'The shop is open' }).click();
  await page.getByRole('button', { name: 'Share', exact: true }).first().click();
  const link = page.getByRole('textbox', { name: 'Share' });
  await expect.poll(() => link.inputValue()).toContain('#slide=1&');
  const { hash } = new URL(await link.inputValue());
  await page.keyboard.press('Escape');

  const home = await kubeglass.open({ size: phone, touch: true, reducedMotion: true, first: true }, hash);
  const slide = (place: number) => home.page.getByRole('region', { name: `Slide ${place} of 2` });
  await slide(1).getByRole('button', { name: 'Next' }).tap();
  await slide(2).getByRole('heading', { name: 'Who notices first?' }).waitFor();
  await slide(2).getByRole('button', { name: 'Back' }).tap();
  await slide(1).waitFor();
  expect(home.complaints).toEqual([]);
  await home.context.close();
}

async function presentsWithNotes(page: Page, context: BrowserContext): Promise<void> {
  const slides = page.getByRole('region', { name: 'Slides' });
  await slides.getByRole('button', { name: 'Present from the start' }).click();
  const [notes] = await Promise.all([
    context.waitForEvent('page'),
    page.getByRole('button', { name: 'Notes in a second window' }).click(),
  ]);
  const current = notes.getByRole('region', { name: 'Slide' });
  await current.getByText('Who has bought here?').waitFor();
  await current.getByText('Who notices first?', { exact: true }).waitFor();
  await page.bringToFront();
  await page.keyboard.press('PageDown');
  await page.getByRole('region', { name: 'Slide 2 of 2' }).waitFor();
  await current.getByText('Let them vote').waitFor();
  await notes.close();
}

async function answersOnPhone(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'QR code' }).click();
  const code = page.getByRole('region', { name: 'QR code for the link' });
  await code.getByText(/hold up your phone/).waitFor();
  const address = (await code.getByRole('link').getAttribute('href'))!;

  const student = await kubeglass.browser.newPage({ viewport: phone, locale: 'ko-KR' });
  await student.goto(address);
  await student.getByRole('heading', { name: 'Who notices first?' }).waitFor();
  expect(await findings(student)).toEqual([]);
  await student.getByRole('button', { name: 'The node controller' }).click();
  await student.getByText('B', { exact: true }).waitFor();
  expect(await findings(student)).toEqual([]);
  await student.getByRole('button', { name: '다른 답 고르기' }).click();
  await student.getByRole('button', { name: 'The scheduler' }).waitFor();
  await student.goto('about:blank');
  await student.goto(address.slice(0, -9));
  await student.getByRole('heading', { name: '링크의 일부가 빠졌습니다' }).waitFor();
  await student.close();
}

test('slides are made, printed in light colors, shared, presented with their notes and answered on a phone', async () => {
  const view = { reducedMotion: true, first: true, theme: 'dark' } as const;
  const { page, context, complaints } = await kubeglass.open(view, '#start=shop');
  await isReady(page);
  await command(page, { type: 'pause' });
  await page.getByRole('tab', { name: 'Teach' }).click();
  await page.getByText('Other slides').click();
  await page.getByRole('button', { name: 'Make slides' }).click();
  await addSlide(page, 'The shop is open', 'Who has bought here?');
  await command(page, { type: 'fault', fault: 'power-off', target: 'node-2' });
  await advanceTo(page, (await state(page)).nowMs + 70_000);
  await page.getByRole('group', { name: 'node-2', exact: true }).press('Space');
  await page.getByRole('complementary', { name: 'Inspector' }).waitFor();
  await addSlide(page, 'Who notices first?', 'Let them vote');
  await page.getByRole('textbox', { name: 'Answer choices' }).fill('The scheduler\n* The node controller');
  expect(await findings(page)).toEqual([]);
  await printsLightHandout(page);
  await readsOnPhone(page);
  await presentsWithNotes(page, context);
  await answersOnPhone(page);
  expect(complaints).toEqual([]);
});
