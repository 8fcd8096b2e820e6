import { afterAll, beforeAll, expect, test } from 'vitest';
import { sixNodes } from '../../../../../tests/harness/dumps.ts';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { textUnder } from '../../../../../tests/browser/text-sizes.ts';

const patiently = { timeout: 120_000 };

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

test('a dump is drilled, an outage opens on the stage, and a change is tried and applied', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true, first: true }, '');
  const button = (name: string) => page.getByRole('button', { name, exact: true }).first();
  await button('Try your own YAML').click();
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button('Choose files').click()]);
  await chooser.setFiles({ name: 'full.yaml', mimeType: 'text/yaml', buffer: Buffer.from(sixNodes('full.yaml').text) });
  await button('Import and run failure drill').click(patiently);

  const drill = page.getByRole('dialog', { name: 'Failure drill' });
  await drill.getByRole('heading', { name: /Services have an outage in at least one failure/ }).waitFor(patiently);
  await drill.getByText(/never finishes: PodDisruptionBudget checkout/).waitFor();
  expect(await findings(page)).toEqual([]);
  expect(await textUnder(page, 12, '.drill')).toEqual([]);

  const zone = drill.getByRole('row', { name: /Zone loses power east-1a/ });
  await zone.getByRole('button', { name: /Outage Doesn't recover/ }).click();
  await page.getByRole('region', { name: 'Failure drill' }).getByText('Zone east-1a loses power').waitFor(patiently);
  await page.getByRole('complementary', { name: 'Inspector' }).getByRole('heading', { name: 'checkout' }).waitFor();
  await button('Power on east-1a').waitFor();
  await button('Back to the report').click();

  await drill.getByRole('tab', { name: /Causes and fixes/ }).click();
  expect(await findings(page)).toEqual([]);
  const card = drill.getByRole('article').filter({ hasText: 'Deployment tickets/checkout has only one replica' });
  await card.getByRole('button', { name: 'Try this change' }).click();
  await drill.getByText(/^Results that changed: /).waitFor(patiently);
  await drill.getByRole('row', { name: /tickets\/checkout Better Zone east-1a loses power Outage/ }).waitFor();
  expect(await findings(page)).toEqual([]);
  await button('Apply to the simulation').click();
  await drill.getByText(/^Your simulated cluster now has the change/).waitFor(patiently);
  await button('Close').click();
  await button('Run failure drill').waitFor();
  await button('Power off east-1a').waitFor();
  expect(complaints).toEqual([]);
}, 400_000);
