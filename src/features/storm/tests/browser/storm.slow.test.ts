import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { advanceTo, isReady } from '../../../../../tests/browser/steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

test("a day's storm is prepared and played, and its result is copied", async () => {
  const { page, context, complaints } = await kubeglass.open({ reducedMotion: true }, '#storm=2026-12-22');
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await isReady(page);
  await page.getByText('The storm starts in 10 minutes.').first().waitFor();
  // The Storm button scrolls past the lessons to the storm's card.
  await page.getByRole('tab', { name: 'Learn' }).click();
  await page.getByRole('button', { name: 'Storm', exact: true }).click();
  const card = page.getByRole('region', { name: 'Storm of the day' });
  await expect.poll(async () => (await card.boundingBox())!.y).toBeLessThan(600);
  await page.getByRole('tab', { name: 'Learn' }).click();

  await page.getByRole('button', { name: 'Prepare the shop' }).click();
  for (let replicas = 2; replicas < 10; replicas++)
    await page.getByRole('slider', { name: 'Replicas' }).press('ArrowRight');
  await page.getByRole('checkbox', { name: /^Spread the replicas/ }).check();
  await page.getByText('8.5 coins per minute').waitFor();
  expect(await findings(page)).toEqual([]);
  await page.getByRole('button', { name: 'Apply' }).click();
  await page.getByRole('button', { name: 'Start the storm' }).click();
  await page.getByText('Minute 1 of 10').waitFor();
  await page.getByRole('combobox', { name: 'Tempo' }).getByText('5×').waitFor();
  await advanceTo(page, 1_245_000);
  const result = page.getByRole('region', { name: 'Storm', exact: true });
  await result.getByRole('heading', { name: /^The storm is over: \d+ coins\.$/ }).waitFor();
  await result.getByText('Good score').waitFor({ timeout: 120_000 });
  expect(await findings(page)).toEqual([]);
  await result.getByRole('button', { name: 'Copy the result' }).click();
  await result.getByRole('button', { name: 'Copied' }).waitFor();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  expect(copied).toMatch(/^Kubeglass · storm 2026-12-22\n(🟩|🟨|🟧|🟥){10} \d+ coins\nhttp:\S+#\S+$/u);

  // The copied link replays the storm to the same result.
  const coins = (await result.getByRole('heading').textContent())!;
  const other = await kubeglass.open({ reducedMotion: true }, new URL(copied.split('\n')[2]!).hash);
  await other.page.getByRole('heading', { name: coins }).waitFor({ timeout: 120_000 });
  expect(complaints).toEqual([]);
}, 300_000);
