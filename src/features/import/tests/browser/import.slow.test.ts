import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { deployment, joined, service } from '../manifests.ts';
import { command, isReady, nodesAre } from '../../../../../tests/browser/steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => void (kubeglass = await Kubeglass.launch()));
afterAll(() => kubeglass.close());

const dump = fileURLToPath(new URL('../../../../../tests/fixtures/six-nodes/full.yaml.gz', import.meta.url));
const view = { first: true, reducedMotion: true, size: { width: 1280, height: 720 } };
const readEnv = { type: 'kubectl', line: 'get pods -A -o jsonpath={..env[*].value}' } as const;

test('a compressed dump opens as a legible copy with its environment values', async () => {
  const { page, complaints } = await kubeglass.open(view, '');
  await isReady(page);
  await page.getByRole('button', { name: 'Try your own YAML' }).click();
  const dialog = page.getByRole('dialog', { name: 'Import your app' });
  await page.locator('.own-yaml input[type=file]').first().setInputFiles(dump);
  await dialog.getByText('All 26 pods become Ready').waitFor();
  await dialog.getByText("can't be fully simulated").click();
  expect(await findings(page)).toEqual([]);
  await dialog.getByRole('button', { name: 'Import', exact: true }).click();
  await page.getByText('2 more pods run in').waitFor();
  const app = page.getByRole('figure', { name: 'App view' });
  await app.getByRole('group', { name: 'Deployment storefront' }).waitFor();
  await app.getByRole('group', { name: 'Service checkout' }).waitFor();
  expect(await findings(page)).toEqual([]);
  await page.getByRole('tab', { name: 'Cluster' }).click();
  await nodesAre(page, 6);
  const stage = page.getByRole('region', { name: 'Stage' });
  expect(await stage.locator('.pod [data-text=storefront]').count()).toBe(3);
  const hiddenHeight = await stage.locator('.desired-state').evaluate((list) => list.scrollHeight - list.clientHeight);
  expect(hiddenHeight).toBe(0);
  expect((await command(page, readEnv))!.stdout).toMatch(/^(?!.*hidden-)./);
  expect(complaints).toEqual([]);
});

test.each(['light', 'dark'] as const)(
  'a mistake is fixed by keyboard, and the editor is accessible (%s)',
  async (theme) => {
    const { page, complaints } = await kubeglass.open({ ...view, theme }, '');
    await isReady(page);
    await page.getByRole('button', { name: 'Try your own YAML' }).click();
    await page.getByRole('textbox', { name: 'Your YAML' }).waitFor();
    expect(await findings(page)).toEqual([]);
    await page.keyboard.insertText(joined(deployment('resources:\nrequests: {cpu: 1}'), service));
    const verdict = page.getByRole('region', { name: 'Verdict' });
    await verdict.getByText('Not tested').waitFor();
    await verdict.getByRole('button', { name: 'Move requests under resources' }).press('Enter');
    await verdict.getByRole('heading', { name: 'Your pod is Ready.' }).waitFor();
    expect(await findings(page)).toEqual([]);
    await page.keyboard.press('Control+z');
    await verdict.getByText('Tested on a copy').waitFor();
    await verdict.getByRole('button', { name: 'Line 18' }).press('Enter');
    expect(await findings(page)).toEqual([]);
    await page.keyboard.type('  ');
    await page.keyboard.press('Control+Enter');
    await verdict.getByRole('heading', { name: 'Your pod is Ready.' }).waitFor();
    expect(complaints).toEqual([]);
  },
);
