import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Locator, Page } from 'playwright-core';
import { findings } from './accessibility.ts';
import { Kubeglass } from './page.ts';
import { command, isReady, shifts, state } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

async function drag(page: Page, from: Locator, onto: { readonly x: number; readonly y: number }): Promise<void> {
  const box = (await from.boundingBox())!;
  await page.mouse.move(box.x + 30, box.y + 12);
  await page.mouse.down();
  await page.mouse.move(onto.x, onto.y, { steps: 5 });
  await page.mouse.up();
}

async function middle(of: Locator): Promise<{ readonly x: number; readonly y: number }> {
  const box = (await of.boundingBox())!;
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

const thing = (page: Page, name: string) => page.getByRole('tabpanel').getByRole('button', { name, exact: true });

async function dragsDeployment(page: Page): Promise<void> {
  await page.getByRole('tab', { name: 'Build' }).click();
  // A drop outside the stage cancels the drag.
  await drag(page, thing(page, 'Deployment'), { x: 600, y: 20 });
  await drag(page, thing(page, 'Deployment'), await middle(page.getByRole('group', { name: 'node-1', exact: true })));
  await page.getByRole('button', { name: /Back to the guide/ }).click();
  await page
    .locator('.guide__cause')
    .filter({ hasText: /^kubectl create deployment web --image=nginx:1.27 --replicas=3$/ })
    .waitFor();
  await page.getByRole('tab', { name: 'Build' }).click();
  // Three of web and two of CoreDNS.
  await expect.poll(async () => (await state(page)).pods).toBe(5);
}

async function dragsFaults(page: Page): Promise<void> {
  await command(page, { type: 'pause' });
  const { stateHash } = await state(page);
  await page.getByText('More faults').click();
  const before = await thing(page, 'Cut a network link').boundingBox();
  await drag(
    page,
    thing(page, 'Freeze a component'),
    await middle(page.getByRole('group', { name: 'node-2', exact: true })),
  );
  await page.getByText('“Freeze a component” only works on a running component').waitFor();
  // The clock is paused, so any effect would change the hash.
  expect((await state(page)).stateHash).toBe(stateHash);
  expect(await page.getByText(/^Froze /).count()).toBe(0);
  await command(page, { type: 'play' });
  await drag(
    page,
    thing(page, 'Power off a node'),
    await middle(page.getByRole('group', { name: 'node-2', exact: true })),
  );
  await page.getByRole('group', { name: 'node-2 (powered off)' }).waitFor();
  const notices = page.getByRole('region', { name: 'Notices' });
  // A wire is a target too.
  const bay = (await page.getByRole('group', { name: 'node-1', exact: true }).boundingBox())!;
  const wire = await middle(page.locator('[data-wire^="node-1"] .wire__reach').first());
  // The list stays as it was while something is broken.
  expect(await thing(page, 'Cut a network link').boundingBox()).toEqual(before);
  await drag(page, thing(page, 'Cut a network link'), { x: wire.x, y: bay.y - 20 });
  await notices.getByText('Cut a network link of node-1.').waitFor();
  await drag(page, thing(page, 'Repair'), await middle(page.getByRole('group', { name: 'node-1', exact: true })));
  await notices.getByText('Restored a network link of node-1.').waitFor();
}

test('faults and workloads are dragged from the rail onto the stage, and the open rail shifts nothing', async () => {
  const { page, complaints } = await kubeglass.open();
  await isReady(page);
  await page.getByRole('tab', { name: 'Break' }).click();
  await thing(page, 'Power off a node').waitFor();
  expect(await findings(page)).toEqual([]);
  expect(await shifts(page)).toEqual([]);
  await command(page, { type: 'speed', speed: 20 });
  await dragsFaults(page);
  await dragsDeployment(page);
  expect(complaints).toEqual([]);
});
