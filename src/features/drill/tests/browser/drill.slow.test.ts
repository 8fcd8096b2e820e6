import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { textUnder } from '../../../../../tests/browser/text-sizes.ts';

const patiently = { timeout: 120_000 };

const deployment = (name: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: main, image: "registry.example/${name}:1"}]}
`;
const manifests = ['checkout', 'mailer', 'redis', 'search', 'web'].map(deployment).join('---\n');

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

test('an app is drilled, an outage plays on the stage and survives a reload, and a tested change is applied', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true, first: true }, '');
  const button = (name: string) => page.getByRole('button', { name, exact: true }).first();
  await button('Try your own YAML').click();
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button('Choose files').click()]);
  await chooser.setFiles({ name: 'app.yaml', mimeType: 'text/yaml', buffer: Buffer.from(manifests) });
  await button('Run failure drill').click(patiently);

  const drill = page.getByRole('region', { name: 'Failure drill' });
  await drill.getByRole('button', { name: 'Save as Markdown' }).waitFor({ timeout: 240_000 });
  await drill.getByRole('heading', { name: /workloads have an outage/ }).waitFor();
  expect(await findings(page)).toEqual([]);
  expect(await textUnder(page, 12, '.guide')).toEqual([]);

  await drill
    .getByRole('button', { name: /^checkout .*loses power.*tested fix/ })
    .first()
    .click();
  await drill.getByRole('heading', { name: /no pods left/ }).waitFor(patiently);
  await page.getByRole('tab', { name: 'App', selected: true }).waitFor();
  await page.reload();
  await drill.getByRole('heading', { name: /no pods left/ }).waitFor(patiently);

  const card = drill.getByRole('article').filter({ hasText: 'kubectl patch deployment checkout' });
  await card.getByText('Show the change').click();
  await card.getByText(/^kubectl patch deployment checkout/).waitFor();
  expect(await findings(page)).toEqual([]);
  await card.getByRole('button', { name: 'Apply to the simulation' }).click();
  await drill.getByText(/^This report is out of date/).waitFor(patiently);
  await button('Close the drill').click();
  await button('Run failure drill').waitFor();
  await button('Power off zone-a').waitFor();
  expect(complaints).toEqual([]);
}, 400_000);
