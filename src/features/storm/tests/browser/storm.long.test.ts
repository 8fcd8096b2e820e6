import { afterAll, beforeAll, expect, test } from 'vitest';
import { linkTo } from '../../../../../scripts/session-link.mjs';
import { stormOf } from '../../logic/draw.ts';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { advanceTo, command, isReady } from '../../../../../tests/browser/steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

test('the storm of a day: prepared, held out, and its result copied with a link that replays it', async () => {
  const { page, context, complaints } = await kubeglass.open({ reducedMotion: true }, '#storm=2026-12-22');
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await isReady(page);
  await page.getByText('The storm starts in 10 minutes.').first().waitFor();
  await page.getByRole('button', { name: 'Prepare the shop' }).click();
  for (let copies = 2; copies < 10; copies++) await page.getByRole('slider', { name: 'Replicas' }).press('ArrowRight');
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

  // Whoever gets the link sees the same end.
  const coins = (await result.getByRole('heading').textContent())!;
  const other = await context.newPage();
  await other.goto(copied.split('\n')[2]!);
  await other.getByRole('heading', { name: coins }).waitFor({ timeout: 120_000 });
  expect(complaints).toEqual([]);
}, 300_000);

test('a link with milder weather than its day has is refused in a sentence, and does not run', async () => {
  const session = stormOf('2026-12-22');
  const topology = { ...session.topology, storm: { ...session.topology.storm!, events: [] } };
  const { page, complaints } = await kubeglass.open({ first: true }, linkTo({ ...session, topology }));
  await page.getByRole('alert').getByText("its nodes or failures don't match that day's storm").waitFor();
  await page.getByText('What happens when a server dies?').waitFor();
  // The true one is a press away, though twenty lessons stand before it.
  await page.getByRole('tab', { name: 'Learn' }).click();
  await page.getByRole('button', { name: 'Storm', exact: true }).click();
  const card = page.getByRole('region', { name: 'Storm of the day' });
  await expect.poll(async () => (await card.boundingBox())!.y, { timeout: 20_000 }).toBeLessThan(600);
  expect(complaints).toEqual([]);
});

test('a challenge accepts a real fix that is not its solution, but not a fake one', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true }, '#lesson=lost-label');
  const lesson = page.getByRole('region', { name: 'Lesson' });
  await lesson.getByRole('button', { name: 'Open the terminal' }).waitFor({ timeout: 60_000 });
  await command(page, { type: 'speed', speed: 10 });
  await command(page, { type: 'kubectl', line: 'kubectl run extra --image=nginx:1.27 --labels=app=store' });
  await lesson.getByRole('status').filter({ hasText: 'both pods of the Deployment' }).waitFor({ timeout: 60_000 });
  await command(page, {
    type: 'kubectl',
    line: `kubectl patch service shop -p '{"spec":{"selector":{"app":"shop"}}}'`,
  });
  await lesson.getByRole('heading').filter({ hasText: 'Why did the requests fail?' }).waitFor({ timeout: 60_000 });
  expect(complaints).toEqual([]);
}, 300_000);
