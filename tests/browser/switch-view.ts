import type { Page } from 'playwright-core';
import type { View } from './page.ts';

/** Changes the window size, the theme or the language of an open page, which is much cheaper than loading another. */
export async function switchView(
  page: Page,
  { size, theme, language }: Partial<Pick<View, 'size' | 'theme' | 'language'>>,
): Promise<void> {
  if (size) await page.setViewportSize(size);
  if (theme) {
    await page.emulateMedia({ colorScheme: theme });
    await page.locator(`html[data-theme="${theme}"]`).waitFor();
  }
  if (language && (await page.locator('html').getAttribute('lang')) !== language) {
    await page.getByRole('button', { name: /^(Language|언어)$/, includeHidden: true }).dispatchEvent('click');
    await page
      .getByRole('button', { name: language === 'ko' ? '언어' : 'Language', exact: true, includeHidden: true })
      .waitFor({ state: 'attached' });
  }
  // The stage lays itself out in the frame after it was measured.
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
}
