import type { Page } from 'playwright-core';

/** What the guide shows. A missing part is empty, or 0. */
export interface Guide {
  readonly title: string;
  /** The number of the step or slide, from 1. */
  readonly place: number;
  readonly total: number;
  /** The label of the footer's forward button, if it's enabled. */
  readonly next: string;
  readonly text: string;
}

export const readGuide = (page: Page): Promise<Guide> =>
  page.evaluate(() => {
    const textOf = (selector: string): string => document.querySelector(selector)?.textContent.trim() ?? '';
    // Languages put the two numbers in different orders.
    const [place = 0, total = 0] = (textOf('.guide__count').match(/\d+/g) ?? []).map(Number).sort((a, b) => a - b);
    const text = document.querySelector<HTMLElement>('.guide__body')?.innerText.replace(/\s+/g, ' ') ?? '';
    return {
      title: textOf('.guide__title'),
      place,
      total,
      next: textOf('.guide__next[aria-disabled="false"], .status__footer > .button--primary'),
      text,
    };
  });

/** Presses the forward button only if it has this label, because a wait can end at any moment. */
export const pressIfShown = (page: Page, label: string): Promise<void> =>
  page.evaluate((wanted) => {
    const button = document.querySelector<HTMLElement>('.guide__next, .status__footer > .button--primary');
    if (button?.textContent === wanted) button.click();
  }, label);

/** Matches a text with any values in its placeholders. */
export const patternOf = (text: string): RegExp =>
  new RegExp(text.replace(/[.()?]/g, '\\$&').replace(/\{\{\w+\}\}\S*/g, '.+'));

/** Waits for a button in the guide, and clicks it. The label may have placeholders. */
export const pressButton = (page: Page, label: string): Promise<void> =>
  page
    .locator('.guide__document')
    .getByRole('button', { name: patternOf(label) })
    .click();

const TIMEOUT_MS = 120_000;

/** Polls the guide until `isReached` is true. Rejects after two minutes, naming `what` it waited for. */
export async function waitForGuide(
  page: Page,
  what: string,
  isReached: (guide: Guide) => boolean | Promise<boolean>,
): Promise<Guide> {
  const deadlineAtMs = Date.now() + TIMEOUT_MS;
  while (Date.now() < deadlineAtMs) {
    const guide = await readGuide(page);
    if (await isReached(guide)) return guide;
    await page.waitForTimeout(100);
  }
  throw new Error(`Waited ${TIMEOUT_MS / 1_000} s for ${what}.`);
}
