import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp, phone, type App } from '../../../../tests/harness/app.tsx';
import { card, select } from '../../../../tests/harness/app/select.ts';
import { click, find, inspector, isRemoved, press, region, shows } from '../../../../tests/harness/app/find.ts';
import { openTerminal, terminalShows, typeKeys } from '../../../../tests/harness/app/terminal.ts';

const openShop = (size?: typeof phone): Promise<App> => openApp({ first: true, hash: '', ...(size && { size }) });
/** Waits until the story has loaded and shows this position. */
const storyAt = (position: string): Promise<HTMLElement> => select('[aria-label=Story]', position);
const says = (text: string | RegExp): Promise<void> =>
  waitFor(
    () =>
      void expect(
        within(document.querySelector<HTMLElement>('[aria-label=Story]')!).getByRole('heading'),
      ).toHaveTextContent(text),
  );

async function isFaded(name: string, expected: boolean): Promise<void> {
  const group = await card(name);
  await waitFor(() => expect(group.closest('.is-faded') !== null, `${name} is faded`).toBe(expected));
}

async function pressKeys(app: App, key: string, times: number): Promise<void> {
  for (let count = 0; count < times; count++) await app.user.keyboard(`{${key}}`);
}

async function openFromLearn(title: string): Promise<void> {
  await click('tab', 'Learn');
  await click('button', new RegExp(`^${title}`), await region('Stories'));
}

test('the story of a pod steps forward and back, and leaving it returns to the present', async () => {
  const app = await openShop();
  await app.user.click(within(await region('Stage')).getAllByRole('button', { name: /^shop-/ })[0]!);
  await press('Tell its story', await inspector());
  const story = await storyAt('1 of 9');
  await says('kube-controller-manager requests a new pod.');
  await isFaded('kube-controller-manager', false);
  await isFaded('kube-scheduler', true);
  expect((await app.state()).playheadMs).toBeLessThan(10_000);

  for (let count = 0; count < 3; count++) await press('Next', story);
  await says(/^The scheduler compares the nodes and chooses node-\d\.$/);
  await isFaded('kube-scheduler', false);
  await press(/^Why node-\d\? See the scores/, story);
  const scores = await screen.findByRole('dialog');
  await within(scores).findByRole('table');
  await app.user.click(within(scores).getAllByRole('button', { name: 'Close' }).at(-1)!);
  await isRemoved(scores);

  await pressKeys(app, 'PageDown', 9);
  await shows('9 of 9', story);
  await app.user.keyboard('{ArrowLeft}');
  await press('Back', story);
  await shows('7 of 9', story);
  await says('The kubelet tells containerd to start the container.');

  await app.user.keyboard('{Escape}');
  await isRemoved(story);
  expect((await app.state()).playheadMs).toBeNull();
});

test("on a phone, a pod's inspector opens its story", async () => {
  const app = await openShop(phone);
  await app.user.click(within(await region('Stage')).getAllByRole('button', { name: /^shop-/ })[0]!);
  await press('Tell its story', await inspector());
  const story = await storyAt('1 of 9');
  await press('Next', story);
  await says('The pod is stored in etcd, with no node yet.');
  await press(/^Leave the story/, story);
  await isRemoved(story);
});

test('Learn opens the story of a node failure on its own cluster', async () => {
  const app = await openShop();
  await openFromLearn('What happens when a node fails');
  const story = await storyAt('1 of 8');
  await says('node-2 sends its last heartbeat.');
  await isFaded('node-2', false);
  await press('Next', story);
  await says('After 50 s without a heartbeat, the status of node-2 becomes Unknown.');
  await pressKeys(app, 'ArrowRight', 6);
  await says(/^The kubelet on node-[13] reports that shop-\S+ is Ready\.$/);
});

test('the story of a leader election asks its question only once', async () => {
  const app = await openShop();
  await openFromLearn('How leader election works');
  const story = await storyAt('1 of 6');
  await says('kube-scheduler on control-plane-3 renews the leader Lease one last time.');
  await app.user.keyboard('{ArrowRight}');
  await click('radio', 'When the Lease expires', await find('group', 'When will a standby take over?', story));
  await press('Check', story);
  await shows('Correct: When the Lease expires', story);
  await says(/^control-plane-2 checks the Lease/);
  await app.user.keyboard('{ArrowRight}');
  await says(/^control-plane-2 acquires the Lease and becomes the leader\.$/);
  await pressKeys(app, 'ArrowLeft', 2);
  await shows('2 of 6', story);
  expect(within(story).queryByRole('group', { name: 'When will a standby take over?' })).toBeNull();
});

test("a Service's story follows a request for it", async () => {
  const app = await openShop();
  fireEvent.click(await card('Service shop'));
  await press('Tell its story', await inspector());
  const story = await storyAt('1 of');
  await says(/^A user's request for shop arrives at node-\d\.$/);
  await app.user.keyboard('{PageDown}');
  await shows('2 of', story);
  await isFaded('kube-apiserver', true);
});

/** Starts a pod `web` and a Service `api` with a pod behind it, then follows a request from `web` to the host. */
async function followRequest(host: string, size?: typeof phone): Promise<{ app: App; story: HTMLElement }> {
  const app = await openApp(size && { size });
  await openTerminal(app);
  await typeKeys('k create deployment api --image=nginx; k expose deployment api --port=80; k run web --image=nginx\n');
  await typeKeys('k wait pod --all --for=condition=Ready -A\n');
  await terminalShows(/pod\/web condition met[^]*\$\s*$/);
  await typeKeys(`kubectl exec web -- curl http://${host}\n`);
  await app.user.click(await select('button', 'Follow this request'));
  const story = await storyAt('1 of');
  return { app, story };
}

/** Steps to the end of a story. Returns the pods that the request visited on the way. */
async function stepToEnd(app: App, story: HTMLElement): Promise<string[]> {
  const next = await find('button', 'Next', story);
  const visited: string[] = [];
  while (!next.matches(':disabled, [aria-disabled="true"]')) {
    await app.user.click(next);
    await app.wait(50);
    visited.push(...[...document.querySelectorAll('.pod--visited')].map((pod) => pod.getAttribute('aria-label')!));
  }
  return visited;
}

test('a request from the terminal is followed to its pod and back', async () => {
  const { app, story } = await followRequest('api');
  await says(/^web looks up the address of api: 10\./);
  await app.user.keyboard('{PageDown}');
  await shows('The request leaves web through eth0.', story);
  await waitFor(() => expect(document.querySelector('.pod--visited')).toHaveAttribute('aria-label', 'web'));
  await app.user.keyboard('{PageDown}');
  await shows(/The matching kube-proxy rule: -A KUBE-SVC-\S+ .*"default\/api -> 10\./, story);
  expect(await stepToEnd(app, story)).toContainEqual(expect.stringMatching(/^api-/));
  await says(/^web gets the response after /);
  await app.user.keyboard('{Escape}');

  // The pod's inspector lists the request too.
  await press('web', await region('Stage'));
  await press(/^Follow the request for api:80/, await inspector());
  await storyAt('1 of');
});

test('on a phone, the story of a failed request replaces the terminal until it is left', async () => {
  const { app, story } = await followRequest('nobody', phone);
  expect(screen.queryByRole('textbox', { name: 'Terminal', hidden: false })).toBeNull();
  await stepToEnd(app, story);
  await says(/^The DNS server can't resolve nobody\.$/);
  await press(/^Leave the story/, story);
  await screen.findByRole('textbox', { name: 'Terminal', hidden: false });
});
