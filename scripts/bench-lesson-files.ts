import type { Browser } from 'playwright-core';

/** The paths that a first visit requests for the first step of a short lesson, apart from the offline cache. */
export async function lessonFiles(browser: Browser, address: string): Promise<string[]> {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  const paths = new Set<string>();
  context.on('request', (request) => {
    if (request.url().startsWith(address)) paths.add(request.url().slice(address.length));
  });
  try {
    const page = await context.newPage();
    await page.goto(`${address}?lang=en#lesson=pod-dies`);
    await page
      .getByRole('button', { name: /^shop-/ })
      .first()
      .waitFor();
    await page.waitForLoadState('networkidle');
    await page.waitForTimeout(3_000);
  } finally {
    await context.close();
  }
  return [...paths];
}
