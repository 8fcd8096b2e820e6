// Measures how soon a first visit's drag works, for bench-browser.mjs.
import type { Browser } from 'playwright-core';

const ROUNDS = 5;

/** Runs in the page. Drags node-2 down as soon as it's drawn, and returns when it's shown as powered off, in ms. */
function dragAtOnce(): Promise<number> {
  const drag = (): void => {
    const names = [...document.querySelectorAll('#first-picture .node-card__name')];
    const name = names.find((one) => one.textContent === 'node-2' && one.getClientRects().length > 0);
    if (!name) return void requestAnimationFrame(drag);
    for (const [index, type] of ['pointerdown', 'pointermove', 'pointerup'].entries())
      name.dispatchEvent(new PointerEvent(type, { bubbles: true, isPrimary: true, clientY: 100 * index }));
  };
  requestAnimationFrame(drag);
  return new Promise((resolve) => {
    const timer = setInterval(() => {
      if (!document.querySelector('#root [aria-label="node-2 (powered off)"]')) return;
      clearInterval(timer);
      resolve(performance.now());
    }, 10);
  });
}

/** One visit with an empty cache: the ms from navigation until the earliest possible drag has taken effect. */
export async function timeFirstDrag(browser: Browser, address: string): Promise<number> {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
  try {
    const page = await context.newPage();
    await page.addInitScript(`globalThis.draggedAt = (${dragAtOnce.toString()})()`);
    await page.goto(address);
    return await page.evaluate<number>('draggedAt');
  } finally {
    await context.close();
  }
}

/** The median of five visits. */
export async function measureFirstDrag(browser: Browser, address: string): Promise<{ dragMs: number }> {
  const times: number[] = [];
  while (times.length < ROUNDS) times.push(await timeFirstDrag(browser, address));
  return { dragMs: times.sort((a, b) => a - b)[ROUNDS >> 1]! };
}
