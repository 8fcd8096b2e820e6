import type { Page } from 'playwright-core';

/** Selects More > Manual, and returns the tab that opens. */
export async function openManual(page: Page): Promise<Page> {
  const opened = page.context().waitForEvent('page');
  await page.getByRole('banner').getByRole('button', { name: 'More', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Manual' }).click();
  const manual = await opened;
  await manual.getByRole('heading', { name: 'Kubeglass manual' }).waitFor();
  return manual;
}
