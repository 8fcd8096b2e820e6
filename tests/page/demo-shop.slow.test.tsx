import { screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { store } from '../../src/app/state/index.ts';
import { openApp, type App } from '../harness/app.tsx';
import { captionShows, click, find, inspector as findInspector, press, region, shows } from '../harness/app/find.ts';
import { findEarlier, isNotOffered, offers } from '../harness/app/offers.ts';
import { card, select } from '../harness/app/select.ts';
import { openTerminal, terminalShows, typeKeys } from '../harness/app/terminal.ts';

const openShop = (): Promise<App> => openApp({ first: true, hash: '' });
const shopPods = () => document.querySelectorAll<HTMLElement>('button.pod[aria-label^="shop-"]');
const SKIP = 'Skip the wait';

test('the inspector explains a node, and a double-click opens its Inside tab', async () => {
  const app = await openShop();
  await app.user.click(await card('node-3'));
  const inspector = await findInspector();
  await within(inspector).findByRole('tab', { name: 'Overview', selected: true });
  for (const words of ['is a physical or virtual machine that runs', 'Without it', "It's healthy and runs"])
    await shows(words, inspector);
  await find('button', 'Power it off and see', inspector);
  await press(/^Close/, inspector);
  await waitFor(() => expect(inspector).not.toBeInTheDocument());

  await app.user.dblClick(within(await card('node-1')).getByTitle('node-1'));
  const inside = within(await findInspector());
  await inside.findByRole('tab', { name: 'Inside', selected: true });
  await inside.findAllByText('kubelet');
});

test('a selected pod highlights its siblings, and its causes can be followed from the first one', async () => {
  const app = await openShop();
  const expectRelated = (count: number) =>
    waitFor(() => expect(document.querySelectorAll('.pod.is-kin')).toHaveLength(count));
  await app.user.click(shopPods()[0]);
  await expectRelated(2);
  await press('Deployment shop', await find('list', 'Owners and dependents'));
  await expectRelated(3);

  // A shop pod's latest decision starts with its probe's timer. A cart pod's goes back to kubectl.
  await app.user.click(document.querySelector('button.pod[aria-label^="cart-"]')!);
  const inspector = await findInspector();
  await click('tab', 'Why', inspector);
  await app.user.click((await within(inspector).findAllByRole('button', { name: 'Follow on the stage' }))[0]);
  await screen.findByText(/^Step 1 of \d+$/);
  expect((await app.state()).virtualTimeMs).toBeLessThan(10_000);
  // Closing the panel ends the trace.
  await press('Close the panel');
  await click('tab', 'Causes');
  await shows('click a message on the stage');
  await press('Back to now');
  await press(/^Close/, inspector);
  expect(await find('status', 'Caption')).not.toHaveTextContent(/Apply|idle/);
});

test('the timeline zooms in to one millisecond and out again', async () => {
  const app = await openShop();
  const timeline = await find('slider', 'Timeline');
  const spanUs = () => Number(timeline.ariaValueMax) - Number(timeline.ariaValueMin);
  const wholeUs = spanUs();
  timeline.focus();
  await app.user.keyboard('+'.repeat(9));
  await waitFor(() => expect(spanUs()).toBe(1_000));
  await app.user.keyboard('-'.repeat(10));
  await waitFor(() => expect(spanUs()).toBeGreaterThanOrEqual(wholeUs));
});

test("the terminal's suggestion runs, and the tour starts at its first step on a cluster of its own", async () => {
  const app = await openShop();
  await app.command({ type: 'speed', speed: 10 });
  await click('tab', 'Terminal');
  await press(/kubectl get nodes/);
  await shows(/node-3\s+Ready/, await select('.xterm-rows'));

  expect(shopPods()).toHaveLength(3);
  await press('More');
  await click('menuitem', /^Take the tour/);
  await waitFor(() => expect(shopPods()).toHaveLength(0));
  await find('heading', /Create a Deployment/, await region('Lesson'));
});

test('when the node of the only replica fails, the status says that its Service has no pod left', async () => {
  const app = await openShop();
  await app.command({ type: 'speed', speed: 1 });
  await app.command({ type: 'kubectl', line: 'kubectl scale deployment shop --replicas=1' });
  // Until the other pods are deleted, any of them could be listed first.
  await app.advanceBy(35_000);
  await app.command({ type: 'play' });
  const { stdout } = (await app.command({
    type: 'kubectl',
    line: `kubectl get pods -l app=shop --field-selector=status.phase=Running -o jsonpath='{.items[0].spec.nodeName}'`,
  }))!;
  await app.command({ type: 'fault', fault: 'power-off', target: stdout });
  await app.advanceBy(70_000);
  await captionShows('The Service shop has no Ready pod left.');
});

test('the status follows a node that comes back, and no skip is offered that would pass over its return', async () => {
  const app = await openShop();
  await app.command({ type: 'pause' });
  await app.command({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await shows("Kubernetes hasn't noticed yet.");
  await app.advanceTo(120_000);
  await shows("node-2 is NotReady, but its pods aren't replaced yet.");
  await find('button', SKIP);
  await app.command({ type: 'fault', fault: 'power-on', target: 'node-2' });
  await shows("node-2 isn't up yet.");
  expect(await offers()).not.toContain(SKIP);
  await app.advanceTo(150_000);
  await shows(/The node kept .*evicted/);
  expect(await findEarlier('You powered off node-2')).toHaveAccessibleDescription(/^\d+ requests failed\.$/);
});

test('no skip is offered while a pod is starting', async () => {
  const app = await openShop();
  const run = async (line: string, untilMs: number): Promise<void> => {
    await app.command({ type: 'speed', speed: 1 });
    await app.command({ type: 'play' });
    await app.command({ type: 'kubectl', line });
    await app.advanceTo(untilMs);
  };
  await run('run deaf --image=busybox -- sleep 9999', 100_000);
  await run('delete pod deaf --grace-period=600 --wait=false', 105_000);
  await find('button', SKIP);
  await run('run new --image=httpd', 106_000);
  await isNotOffered(SKIP);
  await app.advanceTo(160_000);
  await find('button', SKIP);
});

test("a tutorial's first command offers an empty cluster, once", async () => {
  const app = await openShop();
  await openTerminal(app);
  await typeKeys('kubectl create deployment nginx --image=nginx\n');
  await press('Start an empty cluster');
  await press('Run it');
  await waitFor(() => expect(store().world.object('deployments/default/shop')).toBeUndefined());
  await terminalShows(/^~ \$ kubectl create deployment nginx/);
  await terminalShows(/deployment\.apps\/nginx created/);
  const deployments = await app.command({ type: 'kubectl', line: 'get deployments -o name' });
  expect(deployments?.stdout).toBe('deployment.apps/nginx\n');

  await app.reload('#start=shop');
  await openTerminal(app);
  await typeKeys('kubectl create deployment web --image=nginx\n');
  await terminalShows(/deployment\.apps\/web created/);
  expect(screen.queryByRole('button', { name: 'Start an empty cluster' })).toBeNull();
});
