// Times an action inside the page, so that the delay of Playwright's calls doesn't count. Times are Unix times.
import type { JSHandle, Page } from 'playwright-core';

export interface ActionTimes {
  /** When the user clicked, or else when the watch began. */
  startAtMs: number;
  /** When the guide first showed the action's result. */
  resultAtMs?: number;
  /** Since when the guide has shown the same steps, one of which is blocked. */
  blockedAtMs?: number | undefined;
}

/** Follows the next action through the guide's list "What happened". */
export const watchAction = (page: Page): Promise<JSHandle<ActionTimes>> =>
  page.evaluateHandle(() => {
    const times: ActionTimes = { startAtMs: Date.now() };
    addEventListener('click', () => (times.startAtMs = Date.now()), { capture: true, once: true });
    // Each action gets a list of its own.
    const earlier = document.querySelector('.account__steps');
    let stepCount = 0;
    const timer = setInterval(() => {
      const list = document.querySelector('.account__steps');
      if (!list || list === earlier) return;
      const { length } = list.querySelectorAll('li');
      const isBlocked = length === stepCount && list.querySelector('[data-state=blocked]') !== null;
      times.blockedAtMs = isBlocked ? (times.blockedAtMs ?? Date.now()) : undefined;
      stepCount = length;
      if (list.hasAttribute('data-growing')) return;
      times.resultAtMs = Date.now();
      clearInterval(timer);
    }, 50);
    return times;
  });

export interface Ending {
  readonly reason: 'result' | 'blocked' | 'limit';
  readonly startAtMs: number;
  /** How long after its start the action had its result, was blocked, or reached the limit. */
  readonly afterMs: number;
}

/** An action counts as blocked once its steps haven't changed for this long. */
const BLOCKED_MS = 2_000;

export async function waitForEnding(page: Page, watch: JSHandle<ActionTimes>, limitMs: number): Promise<Ending> {
  for (;;) {
    const { startAtMs, resultAtMs, blockedAtMs = Infinity } = await watch.jsonValue();
    if (resultAtMs !== undefined) return { reason: 'result', startAtMs, afterMs: resultAtMs - startAtMs };
    if (Date.now() > blockedAtMs + BLOCKED_MS)
      return { reason: 'blocked', startAtMs, afterMs: blockedAtMs - startAtMs };
    if (Date.now() > startAtMs + limitMs) return { reason: 'limit', startAtMs, afterMs: limitMs };
    await page.waitForTimeout(250);
  }
}
