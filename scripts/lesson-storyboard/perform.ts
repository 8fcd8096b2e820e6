import type { Page } from 'playwright-core';
import { TERMINAL } from '../../src/app/state/commands/transcripts.ts';
import { commandOf, describeAction } from '../../src/features/lesson/logic/actions.ts';
import type { Action } from '../../src/features/lesson/logic/schema.ts';
import { durationUs } from '../../src/features/lesson/logic/values.ts';
import { advanceTo, command, state } from '../../tests/browser/steps.ts';
import { waitForGuide } from './guide.ts';

/** Performs a solution in order. Rejects if an action doesn't end. */
export async function perform(page: Page, actions: readonly Action[]): Promise<void> {
  for (const [index, action] of actions.entries()) {
    // A Run button opens the terminal as it does for a learner, but doesn't report when its command has ended.
    if (index === actions.length - 1 && (await pressRun(page, action))) return;
    if (typeof action === 'object' && 'sleep' in action) await sleep(page, durationUs(action.sleep) / 1_000);
    else await run(page, action);
  }
}

/** Returns false if the step has no Run button for this action. */
async function pressRun(page: Page, action: Action): Promise<boolean> {
  for (const button of await page.locator('.guide__command button:visible').all()) {
    if ((await button.getAttribute('aria-description')) !== describeAction(action)) continue;
    await button.click();
    return true;
  }
  return false;
}

async function sleep(page: Page, durationMs: number): Promise<void> {
  await advanceTo(page, (await state(page)).nowMs + durationMs);
  await command(page, { type: 'play' });
}

async function run(page: Page, action: Action): Promise<void> {
  let hasEnded = false;
  await Promise.all([
    command(page, commandOf(action, TERMINAL)!).finally(() => (hasEnded = true)),
    waitForGuide(page, `"${describeAction(action)}" to end`, () => hasEnded),
  ]);
}
