import type { Locator, Page } from 'playwright-core';

export const lesson = (page: Page): Locator => page.getByRole('region', { name: 'Lesson' });
export const press = (page: Page, name: string): Promise<void> => lesson(page).getByRole('button', { name }).click();
export const says = (page: Page, text: string | RegExp): Promise<void> =>
  // Matches the text and not the accessible name, because glossary terms in the heading are buttons.
  lesson(page).getByRole('heading').filter({ hasText: text }).waitFor({ timeout: 60_000 });

/** Skips the rest of a wait, as a user can. Resolves when the step with this heading is shown. */
export async function skipTo(page: Page, text: string | RegExp): Promise<void> {
  const heading = lesson(page).getByRole('heading').filter({ hasText: text });
  const skip = lesson(page).getByRole('button', { name: 'Skip ahead' });
  await heading.or(skip).first().waitFor({ timeout: 60_000 });
  // The wait may end at any moment, and then the same button is Next.
  await skip.evaluateAll((buttons) => (buttons[0] as HTMLElement | undefined)?.click());
  await says(page, text);
}
