import { afterAll, beforeAll, expect, test } from 'vitest';
import { nginxDeployment } from '../harness/manifests.ts';
import { findings } from './accessibility.ts';
import { desktop, Kubeglass, phone } from './page.ts';
import { advanceTo, command, isReady } from './steps.ts';
import { switchView } from './switch-view.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

const VIEWS = [
  { theme: 'light', language: 'en', size: desktop },
  { theme: 'dark', language: 'ko', size: desktop },
  { theme: 'light', language: 'ko', size: phone },
  { theme: 'dark', language: 'en', size: phone },
] as const;

/** Runs in the page. */
const fitsWindow = (): boolean =>
  document.documentElement.scrollWidth <= innerWidth && document.documentElement.scrollHeight <= innerHeight + 1;

test('a failed node and its inspector pass axe in both themes and languages, on a desktop and a phone', async () => {
  const { page, complaints } = await kubeglass.open();
  await isReady(page);
  await command(page, { type: 'apply', manifest: nginxDeployment() });
  await advanceTo(page, 60_000);
  await command(page, { type: 'fault', fault: 'power-off', target: 'node-2' });
  await advanceTo(page, 150_000);
  for (const view of VIEWS) {
    await switchView(page, view);
    expect(await findings(page), JSON.stringify(view)).toEqual([]);
  }
  await page.getByRole('group', { name: 'node-2', exact: true }).press('Enter');
  for (const view of VIEWS.toReversed()) {
    await switchView(page, view);
    await page.getByRole('heading', { name: 'node-2', exact: true }).waitFor();
    expect(await findings(page), JSON.stringify(view)).toEqual([]);
    expect(await page.evaluate(fitsWindow), JSON.stringify(view)).toBe(true);
  }
  expect(complaints).toEqual([]);
}, 120_000);
