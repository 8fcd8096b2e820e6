import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from './accessibility.ts';
import { Kubeglass } from './page.ts';
import { advanceTo, command, isReady, state } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

test('the same machine dies under Docker Compose, a pushed script and Kubernetes', async () => {
  const { page, complaints } = await kubeglass.open({ first: true, reducedMotion: true }, '');
  await isReady(page);
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('Docker Compose');
  await page.getByRole('option', { name: 'Compare with Docker Compose and a pushed script' }).click();
  const ways = page.getByRole('region', { name: 'The same shop, three ways' });
  const way = (name: string) => ways.getByRole('article', { name });
  for (const name of ['Docker Compose', 'A pushed script', 'Kubernetes'])
    await way(name).getByText('12 requests a second, all answered').waitFor();
  await ways.getByRole('button', { name: 'Pull node-2 in all three' }).click();
  await ways.getByText('The same machine dies in all three.').waitFor();
  const { nowMs } = await state(page);
  await advanceTo(page, nowMs + 30_000);
  await way('Kubernetes')
    .getByText(/^Nobody yet/)
    .waitFor();
  await advanceTo(page, nowMs + 420_000);
  await way('Docker Compose').getByText('nobody gets an answer').waitFor();
  await way('A pushed script').getByText('every third request fails').waitFor();
  await way('Kubernetes').getByText('12 requests a second, all answered').waitFor();
  const lost = async (name: string): Promise<number> =>
    parseInt(
      (
        await way(name)
          .getByText(/requests lost/)
          .innerText()
      ).replace(',', ''),
      10,
    );
  expect(await lost('Kubernetes')).toBeGreaterThan(0);
  expect(await lost('A pushed script')).toBeGreaterThan(5 * (await lost('Kubernetes')));
  expect(await lost('Docker Compose')).toBeGreaterThan(2 * (await lost('A pushed script')));
  expect(await findings(page)).toEqual([]);
  await command(page, { type: 'fault', fault: 'power-on', target: 'node-2' });
  await advanceTo(page, nowMs + 450_000);
  await way('Docker Compose').getByText('Docker started everything again.').waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('region', { name: 'Stage' }).waitFor();
  expect(complaints).toEqual([]);
});

test('who tries to lose fewer is told how, and what came of it', async () => {
  const { page, complaints } = await kubeglass.open({ first: true, reducedMotion: true }, '');
  await isReady(page);
  const pull = async (): Promise<void> => {
    await command(page, { type: 'fault', fault: 'power-off', target: 'node-2' });
    const { nowMs } = await state(page);
    // In steps, so that the page sees each.
    for (const seconds of [20, 70, 420]) await advanceTo(page, nowMs + seconds * 1_000);
  };
  const caption = page.getByRole('status', { name: 'Caption' });
  const end = page.getByRole('region', { name: 'All is well again.' });
  await pull();
  await end.getByText(/^\d+ requests got no answer/).waitFor();
  await end.getByText(/the scheduler chose node-[13], and the kubelet/).waitFor();
  // Not the seven minutes after which the page has looked.
  await end.getByText(/^After (5 min \d+ s|6 min( \d s)?) as many copies/).waitFor();
  await end.getByRole('button', { name: 'Play it again' }).waitFor();
  await end.getByRole('button', { name: 'Try to lose fewer' }).click();
  await caption.getByText(/^Last time \d+ requests got no answer\. Can you lose none\?$/).waitFor();
  const drained = command(page, { type: 'kubectl', line: 'drain node-2 --ignore-daemonsets --delete-emptydir-data' });
  await advanceTo(page, (await state(page)).nowMs + 40_000);
  await drained;
  await pull();
  await end.getByRole('heading', { name: 'You lost none.' }).waitFor();
  await end.getByText('Its pods had left in time').waitFor();
  await command(page, { type: 'fault', fault: 'power-on', target: 'node-2' });
  await advanceTo(page, (await state(page)).nowMs + 15_000);
  await caption.getByText('node-2 is back, and empty.').waitFor();
  expect(complaints).toEqual([]);
});
