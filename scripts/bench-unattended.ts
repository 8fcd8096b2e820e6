// What the demo shop costs while nobody touches it.
import type { Browser, Page } from 'playwright-core';
import type { Scripting } from '../src/app/scripting.ts';

declare const kubeglass: Scripting;

/** Long enough for the page to cache itself for offline use, and for the compilers to finish. */
const SETTLE_MS = 25_000;
const MEASURE_MS = 20_000;

/** The CPU seconds that all of the browser's processes have used. */
async function cpuSeconds(browser: Browser): Promise<number> {
  const debug = await browser.newBrowserCDPSession();
  const { processInfo } = await debug.send('SystemInfo.getProcessInfo');
  await debug.detach();
  return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

async function percentOfCore(browser: Browser, page: Page): Promise<number> {
  const before = await cpuSeconds(browser);
  await page.waitForTimeout(MEASURE_MS);
  return (((await cpuSeconds(browser)) - before) * 1_000 * 100) / MEASURE_MS;
}

/** The percentage of one core that the whole browser uses while the shop runs, and while it's paused. */
export async function measureUnattended(
  browser: Browser,
  address: string,
): Promise<{ running: number; paused: number }> {
  const page = await (await browser.newContext({ viewport: { width: 1440, height: 900 } })).newPage();
  await page.goto(address);
  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  await page.waitForTimeout(SETTLE_MS);
  const running = await percentOfCore(browser, page);
  await page.evaluate(() => kubeglass.command({ type: 'pause' }));
  await page.waitForTimeout(10_000);
  return { running, paused: await percentOfCore(browser, page) };
}
