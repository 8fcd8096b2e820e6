// Runs axe on the inspector, the panels and the dialogs. What they say is tested in tests/page.
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { BOX } from '../../src/app/views/explore/box-size.ts';
import { bigDeployment, webAndHugePod } from '../harness/scenario-manifests.ts';
import { findings } from './accessibility.ts';
import { desktop, Kubeglass, phone } from './page.ts';
import { advanceTo, command, isReady, nodesAre, state } from './steps.ts';
import { switchView } from './switch-view.ts';

let kubeglass: Kubeglass;
beforeAll(async () => void (kubeglass = await Kubeglass.launch({ framedBy: 'https://course.example' })));
afterAll(() => kubeglass.close());

const card = (page: Page, name: string) => page.getByRole('group', { name, exact: true });
const inspector = (page: Page) => page.getByRole('complementary', { name: 'Inspector' });
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first().click();
const openTab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true }).first().click();
const advanceBy = async (page: Page, ms: number) => advanceTo(page, (await state(page)).nowMs + ms);

/** Runs a command and then the cluster, without waiting in real time. */
const run = (page: Page, what: object, ms = 1_000) => Promise.all([command(page, what), advanceBy(page, ms)]);

async function advanceUntil(page: Page, shown: Locator): Promise<void> {
  await expect.poll(async () => (await advanceBy(page, 15_000), shown.first().isVisible())).toBe(true);
}

/** Waits for the view and checks the whole page. A finding doesn't keep the later views from being checked. */
async function check(page: Page, view: string, shown: Locator): Promise<void> {
  await shown.first().waitFor();
  expect.soft(await findings(page), view).toEqual([]);
}

async function openInside(page: Page, component: Locator, tab = 'Inside'): Promise<void> {
  await component.press('Space');
  await openTab(page, tab);
}

async function unfold(page: Page, text: string): Promise<Locator> {
  const fold = page.locator('.inside__fold').filter({ hasText: text }).first();
  await fold.locator('summary').click();
  return fold;
}

test('the demo shop: metrics, requests, an Ingress, a Gateway, the key map and the embed code', async () => {
  const { page, complaints } = await kubeglass.open({}, '#start=shop');
  await isReady(page);
  await run(page, { type: 'kubectl', line: 'expose deployment shop --name=web --port=80' }, 5_000);
  await openTab(page, 'Metrics');
  await check(page, 'Metrics', page.getByRole('img', { name: /^default\/shop-/ }));
  await openTab(page, 'Requests');
  await page.getByRole('searchbox', { name: 'Filter requests' }).fill('create services');
  const row = page.getByRole('row', { name: /create services default\/web 201/ });
  await row.getByRole('button').click();
  await inspector(page).getByRole('heading', { name: 'web' }).waitFor();
  await check(page, 'Requests', page.getByRole('complementary', { name: 'What caused this request' }));
  await press(page, 'Close the panel');

  for (const [tool, text] of [
    ['Ingress', 'A controller of the class “nginx” handles it.'],
    ['Gateway', 'The Gateway “door” has accepted it.'],
  ]) {
    await openTab(page, 'Build');
    await press(page, tool);
    await advanceUntil(page, inspector(page).getByText(text));
    await check(page, tool, inspector(page));
  }

  await page.locator('body').press('?');
  await check(page, 'the key map', page.getByRole('dialog', { name: 'Keyboard' }));
  await page.keyboard.press('Escape');
  await press(page, 'Share');
  await page.getByText('Embed in a web page').click();
  await check(page, 'the embed code', page.getByRole('textbox', { name: 'HTML for your page' }));
  expect(complaints).toEqual([]);
});

test('the Inside tab of each component, and Explore', async () => {
  const { page, complaints } = await kubeglass.open();
  await isReady(page);
  await run(page, { type: 'apply', manifest: webAndHugePod }, 30_000);
  await openInside(page, page.locator('[data-target="actor node-1/kube-proxy"]'));
  await check(page, 'kube-proxy', (await unfold(page, 'default/kubernetes')).getByText('-j DNAT'));
  await openInside(page, card(page, 'kube-scheduler'));
  await page.getByRole('combobox', { name: 'Decision for' }).click();
  await page
    .getByRole('option', { name: /web-.* → node-/ })
    .first()
    .click();
  await press(page, 'Scores by plugin …');
  await check(page, 'scores', page.getByRole('dialog', { name: /Nodes and plugins/ }));
  await page.keyboard.press('Escape');

  await switchView(page, { size: phone });
  // The control plane stays open on a phone, because one of its components is selected.
  for (const name of ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd']) {
    await openInside(page, card(page, name));
    await inspector(page).getByRole('heading', { name, exact: true }).first().waitFor();
    await check(page, name, page.locator('.inside'));
  }
  await inspector(page).getByRole('button', { name: 'Close' }).click();

  await switchView(page, { size: desktop });
  for (const [name, view] of [
    ['kube-apiserver', 'Control plane view'],
    ['node-1', 'Node view'],
  ]) {
    await card(page, name).press('Enter');
    await check(page, view, page.getByRole('figure', { name: view }).locator('.picture'));
    await inspector(page).getByRole('button', { name: 'Close' }).click();
    await openTab(page, 'Cluster');
  }
  // The graph opens at full size instead of shrinking to fit.
  await openTab(page, 'Explore');
  await expect.poll(async () => Math.round((await card(page, 'deployments web').boundingBox())!.width)).toBe(BOX.width);
  await switchView(page, { size: phone, language: 'ko' });
  await page.getByRole('switch', { name: '모두 보기' }).click();
  for (const theme of ['light', 'dark'] as const) {
    await switchView(page, { theme });
    await check(page, `Explore, ${theme}`, card(page, 'nodes node-1'));
  }
  // A node's card on a phone has no room for its components, but the text view lists them.
  await page.locator('body').press('t');
  const components = page.getByRole('list', { name: 'node-1의 컴포넌트' });
  await openInside(page, components.getByRole('button', { name: 'kubelet' }), '내부');
  await check(page, 'kubelet', (await unfold(page, 'web-')).getByText('nginx readiness: success'));
  expect(complaints).toEqual([]);
});

test('two futures side by side, and the list of bookmarks', async () => {
  const { page, complaints } = await kubeglass.open();
  await isReady(page);
  await run(page, { type: 'kubectl', line: 'create deployment web --image=nginx --replicas=3' }, 30_000);
  await run(page, { type: 'fault', fault: 'power-off', target: 'node-1' }, 70_000);
  await page.locator('body').press('Control+z');
  await page.getByText('Your last change was undone.').waitFor();
  await press(page, 'Bookmarks and futures');
  await page.getByRole('button', { name: 'Compare' }).click();
  await page.getByRole('region', { name: 'The other future' }).getByRole('group', { name: 'node-1' }).first().waitFor();
  await advanceBy(page, 60_000);
  await check(page, 'the comparison', page.getByRole('button', { name: /nodes\/node-1 power on \| off/ }));
  await press(page, 'Stop comparing');

  await switchView(page, { size: phone, theme: 'dark' });
  await page.locator('body').press('b');
  await page.getByRole('textbox', { name: 'Bookmark name' }).fill('all is well');
  await page.keyboard.press('Enter');
  await press(page, 'Tempo, rewind and undo');
  await press(page, 'Bookmarks and futures');
  await check(page, 'bookmarks', page.getByRole('button', { name: 'Delete: all is well' }));
  expect(complaints).toEqual([]);
});

test('other clusters: a cloud, three control planes, and bare machines before and after kubeadm', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true }, '#start=cloud');
  const openLink = (hash: string) => page.evaluate((value) => void (location.hash = value), hash);
  await isReady(page);
  await openTab(page, 'Break');
  await page.getByText('More faults').click();
  await page.getByRole('button', { name: 'Use up the quota' }).click();
  await press(page, 'machines');
  await run(page, { type: 'apply', manifest: bigDeployment }, 40_000);
  await card(page, 'cloud').dblclick();
  await check(page, 'the cloud', inspector(page).getByText('4 of 4'));
  await openTab(page, 'Break');

  await openLink('#start=ha');
  await nodesAre(page, 9);
  await command(page, { type: 'pause' });
  await check(page, 'three control planes', page.getByRole('img', { name: 'leader' }));

  await openLink('#start=bare');
  await check(page, 'bare machines', page.getByRole('region', { name: 'Stage' }).getByText('Not registered'));
  await page.locator('.guide__command', { hasText: '--control-plane-endpoint' }).getByRole('button').click();
  for (const text of ['kubectl apply -f examples/flannel.yaml', 'Join as a control plane node']) {
    const offer = page.getByRole('button').filter({ hasText: text });
    await advanceUntil(page, offer);
    await offer.click();
  }
  await advanceUntil(page, page.getByText("Two etcd members can't survive a failure."));
  await advanceUntil(page, card(page, 'load-balancer').getByText('Uses 2 of 2 API servers'));
  await check(page, 'two control planes', card(page, 'node-1/kube-scheduler'));
  expect(complaints).toEqual([]);
});
