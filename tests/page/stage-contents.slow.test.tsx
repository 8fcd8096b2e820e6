import { waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../harness/app.tsx';
import { find, press, region, shows } from '../harness/app/find.ts';
import { card, select } from '../harness/app/select.ts';

const all = (selector: string, scope: ParentNode = document) => [...scope.querySelectorAll<HTMLElement>(selector)];

test('the stage draws the pods that kubectl lists on their nodes, also in the past', async () => {
  const app = await openApp({ first: true, hash: '#start=shop' });
  const kubectl = (line: string) => app.command({ type: 'kubectl', line });
  await app.command({ type: 'speed', speed: 10 });
  await kubectl('create deployment broken --image=nginx:nope');
  await kubectl('create quota none --hard=pods=0');
  await kubectl('scale deployment shop --replicas=4');
  await app.advanceBy(30_000);
  await app.command({ type: 'play' });
  const columns = 'NODE:.spec.nodeName,NAME:.metadata.name,READY:.status.containerStatuses[0].ready';
  const listed = (await kubectl(`get pods --no-headers -o custom-columns=${columns}`))!.stdout
    .trim()
    .split('\n')
    .map((row) => row.trim().replace(/ +/g, ' '))
    .sort();
  await app.command({ type: 'pause' });
  const { nowMs } = await app.state();
  const drawn = () =>
    all('.node-card .pod:not(.pod--gone)')
      .map((pod) => `${pod.closest('[role=group]')!.ariaLabel} ${pod.ariaLabel} ${pod.matches('.tone--ok')}`)
      .sort();
  const expectListedPods = async (): Promise<void> => {
    await waitFor(() => expect(drawn()).toEqual(listed));
    const shop = await find('group', 'Deployment shop', await card('Control plane'));
    expect(shop).toHaveAttribute('aria-description', '3 of 4 ready');
    expect(all('.slot--missing', shop)).toHaveLength(1);
    await waitFor(() => expect(all('[data-endpoint]')).toHaveLength(3));
  };
  await expectListedPods();
  await app.command({ type: 'play' });
  await kubectl('scale deployment shop --replicas=0');
  await app.advanceBy(40_000);
  await select('.request-failure');
  // The Deployment's card is throttled, so it follows at once only after a pause.
  await app.wait(1_000);
  await app.command({ type: 'seek', virtualTimeMs: nowMs - 1 });
  await expectListedPods();
});

test("each node shows the scheduler's verdict on a pod that fits nowhere", async () => {
  const app = await openApp({ first: true, hash: '#start=shop' });
  const manifest =
    '---\n{apiVersion: v1, kind: Pod, metadata: {name: big}, spec: {containers: [{name: c, image: nginx, resources: {requests: {cpu: 3950m}}}]}}';
  await app.command({ type: 'speed', speed: 10 });
  await app.command({ type: 'apply', manifest });
  await app.advanceBy(3_000);
  await shows('No node fits', await card('kube-scheduler'));
  const verdicts = () => all('.node-label').filter((label) => label.textContent.includes('Filtered: Insufficient cpu'));
  await waitFor(() => expect(verdicts()).toHaveLength(3));
  expect(all('.bars__row--overflows')).toHaveLength(3);
  for (const bars of all('.bars')) expect(bars).toHaveTextContent(/^CPU requested\d+→1\d\d%$/);
});

test('a node whose memory is full shows more than 90% and at most 100%', async () => {
  const app = await openApp();
  await app.command({ type: 'fault', fault: 'fill-memory', target: 'node-1' });
  await app.advanceTo(95_000);
  const node = await card('node-1');
  const percent = () => Number.parseInt(all('.bars__value', node).at(-1)!.textContent, 10);
  await waitFor(() => expect(percent()).toBeGreaterThan(90));
  expect(percent()).toBeLessThanOrEqual(100);
  expect(node).toHaveTextContent('Mem. used');
});

test('presenting works without the Fullscreen API, as on an iPhone', async () => {
  expect(document.documentElement).not.toHaveProperty('requestFullscreen');
  const app = await openApp();
  await press('Present');
  const bar = await region('Presenting');
  await app.user.click(within(bar).getByRole('button', { name: /Stop presenting/ }));
  await waitFor(() => expect(bar).not.toBeInTheDocument());
  await card('node-1');
  expect(document.querySelector('.shell')).not.toHaveClass('shell--present');
});
