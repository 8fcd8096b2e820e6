import { screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp, type App } from '../harness/app.tsx';
import { click, shows } from '../harness/app/find.ts';
import { card } from '../harness/app/select.ts';

const dnsPods = (): HTMLElement[] => screen.queryAllByRole('button', { name: /^coredns-/ });
const header = (): Element => document.querySelector('.control-plane__header')!;

async function power(app: App, fault: 'power-off' | 'power-on', ...targets: string[]): Promise<void> {
  for (const target of targets) await app.command({ type: 'fault', fault, target });
  await app.advanceBy(30_000);
}

/** Makes the shop look up its cart for every call, instead of keeping a connection. */
async function callByName(app: App): Promise<void> {
  await app.command({
    type: 'behavior',
    behaviors: [{ workload: 'default/shop', image: 'nginx', calls: ['cart:6379'] }],
  });
  await app.advanceBy(10_000);
}

test('the control plane has the header, the keys and the menu of a node, and says once that it is off', async () => {
  const app = await openApp({ first: true, hash: '' });
  const [plane, machine] = [await card('Control plane'), await card('control-plane')];
  expect(machine).toHaveTextContent(/Control plane\s*on a machine of its own\s*Ready$/);

  machine.focus();
  await app.user.keyboard('p');
  await shows('Powered off', machine);
  await app.advanceBy(30_000);
  expect(plane.textContent.match(/powered off/gi)).toHaveLength(1);
  expect(plane).not.toHaveTextContent(/Ready|Believed/);
  // The shop keeps its connection to the cart, so it doesn't need DNS.
  expect(dnsPods()).toEqual([]);

  await click('button', 'Control plane');
  expect(within(plane).queryByRole('group', { name: 'etcd' })).toBeNull();
  expect(machine).toHaveTextContent('Powered off');

  await app.user.pointer({ keys: '[MouseRight]', target: machine });
  await click('menuitem', /^Power on/);
  await waitFor(() => expect(machine).not.toHaveTextContent('Powered off'));
});

test("minikube's control plane shares the worker's machine, whose card has the status", async () => {
  await openApp({ hash: '#start=minikube' });
  await shows('Ready', await card('minikube'));
  expect(header()).toHaveTextContent(
    /^Control plane\s*shares the worker's machine\. Its components are the static pods below$/,
  );
});

test("a control plane that isn't a Node has no status", async () => {
  const app = await openApp();
  await shows('Ready', await card('control-plane'));
  await app.command({ type: 'play' });
  await app.command({ type: 'kubectl', line: 'delete node control-plane' });
  await waitFor(() => expect(header()).toHaveTextContent(/on a machine of its own$/));
  await app.user.click(header());
  await shows("This machine isn't registered as a Node");
});

test("CoreDNS's pods are on the control plane only while name lookups fail", async () => {
  const app = await openApp({ first: true, hash: '' });
  await callByName(app);
  expect(dnsPods()).toEqual([]);
  await power(app, 'power-off', 'control-plane');
  await waitFor(() => expect(dnsPods()).toHaveLength(2));
  for (const pod of dnsPods()) expect(header()).toContainElement(pod);
  await power(app, 'power-on', 'control-plane');
  await app.advanceBy(60_000);
  await waitFor(() => expect(dnsPods()).toEqual([]));
});

test('each of several machines says that it is off, and shows its own CoreDNS pods', async () => {
  const app = await openApp({ hash: '#start=live-ha@1.37' });
  const machines = ['control-plane', 'control-plane-2', 'control-plane-3'];
  await callByName(app);
  await power(app, 'power-off', ...machines);
  await waitFor(() => expect(dnsPods()).toHaveLength(2));
  for (const name of machines) {
    expect(await card(name)).toHaveTextContent(/off/);
    expect(await card(name)).not.toHaveTextContent('Ready');
  }
  for (const pod of dnsPods()) expect(pod.closest('.machine-card')).not.toBeNull();
});
