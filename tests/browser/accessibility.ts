import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { AxeResults } from 'axe-core';
import type { Page } from 'playwright-core';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** What axe objects to on the page as it stands, one line each: `rule: selector`. Evaluated over the debugger, so the page's policy stays in force. */
export async function findings(page: Page): Promise<string[]> {
  await page.evaluate(axe);
  // Halfway through a fade, text has less contrast than it ends up with.
  await page.evaluate(() => {
    const short = document
      .getAnimations()
      .filter((one) => one.playState === 'running' && Number(one.effect?.getComputedTiming().endTime) < 1_000);
    // Waiting for `finished` can take forever after a change of theme.
    for (const animation of short) animation.finish();
  });
  const results = await page.evaluate(() =>
    (globalThis as unknown as { axe: { run(): Promise<AxeResults> } }).axe.run(),
  );
  return results.violations.flatMap((violation) =>
    violation.nodes.map((node) => `${violation.id}: ${node.target.join(' ')}`),
  );
}
