import { within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp, type App } from '../harness/app.tsx';
import { card } from '../harness/app/select.ts';
import { click, find, inspector, isRemoved, press, region, shows } from '../harness/app/find.ts';
import { nginxDeployment } from '../harness/manifests.ts';

async function openNginx(): Promise<App> {
  const app = await openApp();
  await app.command({ type: 'apply', manifest: nginxDeployment() });
  await app.advanceTo(60_000);
  return app;
}

const podOn = async (node: string): Promise<HTMLElement> => find('button', /^nginx-deployment-/, await card(node));

test('the keyboard inspects a node, powers it off and on, and deletes a pod', async () => {
  const app = await openNginx();
  const node = await card('node-3');
  const pressOn = (element: HTMLElement, key: string): Promise<void> => (element.focus(), app.user.keyboard(key));
  await pressOn(node, ' ');
  await find('heading', 'node-3', await inspector());
  await pressOn(node, 'p');
  const off = await card('node-3 (powered off)');
  await app.advanceTo(130_000);
  await click('tab', 'Why');
  await shows('node-3 has sent no heartbeat for 50 s', await inspector());
  await pressOn(node, 'p');
  await app.advanceTo(150_000);
  expect(off).not.toBeInTheDocument();

  const pod = await podOn('node-1');
  await pressOn(pod, '{Delete}');
  await app.command({ type: 'speed', speed: 60 });
  await app.command({ type: 'play' });
  await isRemoved(pod);
});

test('selected nodes are powered off together, and selected pods are deleted together', async () => {
  const app = await openNginx();
  for (const node of ['node-1', 'node-3']) {
    (await card(node)).focus();
    await app.user.keyboard('{Shift>}{Enter}{/Shift}');
  }
  const nodes = await region('Selection');
  expect(within(nodes).getByRole('status')).toHaveTextContent(/^2 nodes$/);
  await find('button', 'Cordon', nodes);
  await app.user.click(within(nodes).getAllByRole('button', { name: /power/i })[0]!);
  for (const node of ['node-1', 'node-3']) await card(`${node} (powered off)`);
  expect(document.body).not.toHaveTextContent('fault power-off');
  expect(nodes).not.toBeInTheDocument();

  (await podOn('node-2')).focus();
  await app.user.keyboard('{Shift>}{Enter}{/Shift}');
  const pods = await region('Selection');
  expect(within(pods).getByRole('status')).toHaveTextContent(/^1 pod$/);
  await press('Delete', pods);
  await shows(/kubectl delete pod nginx-deployment-\S+ --wait=false/);
});

test('T shows the stage as headings and lists, which lead to the inspector', async () => {
  const app = await openNginx();
  await app.user.keyboard('t');
  const text = await region('The stage as text');
  await find('heading', /node-2 Ready/, text);
  await shows('Running', await find('list', 'Pods on node-2', text));
  await press('kube-scheduler', text);
  await shows('kube-scheduler', await inspector());
  await press('Back to the stage', text);
  await card('node-2');
});
