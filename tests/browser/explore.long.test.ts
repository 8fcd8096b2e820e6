import { afterAll, beforeAll, expect, test } from 'vitest';
import { BOX } from '../../src/app/views/explore/box-size.ts';
import { findings } from './accessibility.ts';
import { Kubeglass } from './page.ts';
import { command, isReady } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

const MANIFEST = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec: { replicas: 3, selector: { matchLabels: { app: web } }, template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: c, image: 'nginx:1.27' }] } } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80 }] }
`;

test('what was applied shows up as a graph; a box opens in the inspector; a bad filter says what to write', async () => {
  const { page, complaints } = await kubeglass.open();
  await isReady(page);
  // Nobody hears of wires by the ids of their ends.
  expect(await page.getByRole('img', { name: /^Edge from/ }).count()).toBe(0);
  await page.getByRole('tab', { name: 'Explore' }).click();
  const explore = page.getByRole('region', { name: 'Explore' });
  await command(page, { type: 'speed', speed: 20 });
  await command(page, { type: 'apply', manifest: MANIFEST });
  const box = (name: string | RegExp) => explore.getByRole('group', { name });
  await expect.poll(() => box(/^pods web-/).count(), { timeout: 20_000 }).toBe(3);
  // The graph opens at full size instead of shrinking to fit.
  await expect.poll(async () => Math.round((await box('deployments web').boundingBox())!.width)).toBe(BOX.width);
  // One owner line each, and the service's selector reaches every pod.
  await expect.poll(() => explore.locator('.react-flow__edge.relation--selector').count()).toBe(3);
  expect(await explore.locator('.react-flow__edge.relation--owner').count()).toBe(4);
  expect(await explore.getByRole('img', { name: /^services web → pods web-/ }).count()).toBe(3);
  // What the cluster brought along waits behind one switch, and the filters with it.
  expect(await box('services kubernetes').count()).toBe(0);
  await explore.getByRole('switch', { name: 'Show everything' }).click();
  await box('services kubernetes').waitFor();
  await box('deployments web').focus();
  await page.keyboard.press('Enter');
  await page.getByRole('complementary', { name: 'Inspector' }).getByRole('heading', { name: 'web' }).waitFor();
  await explore.getByRole('button', { name: 'Related objects only' }).click();
  await expect.poll(() => box('services kubernetes').count()).toBe(0);
  await explore.getByRole('button', { name: 'selects' }).click();
  await expect.poll(() => explore.locator('.react-flow__edge.relation--selector').count()).toBe(0);
  await explore.getByRole('searchbox', { name: 'Labels' }).fill('a=b=c');
  await explore.getByRole('alert').getByText("This label selector isn't valid").waitFor();
  expect(complaints).toEqual([]);
});

test.each(['light', 'dark'] as const)('axe finds nothing, on a phone, in Korean (%s)', async (theme) => {
  const { page, complaints } = await kubeglass.open({ size: { width: 390, height: 844 }, language: 'ko', theme });
  await isReady(page);
  await page.getByRole('tab', { name: '탐색' }).click();
  await page.getByRole('switch', { name: '모두 보기' }).click();
  await page.getByRole('region', { name: '탐색' }).getByRole('group', { name: 'nodes node-1' }).waitFor();
  expect(await findings(page)).toEqual([]);
  expect(complaints).toEqual([]);
});
