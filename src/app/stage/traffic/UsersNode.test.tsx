import { cleanup, render } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openCluster } from '../../../../tests/harness/cluster-tab.ts';
import { openStore } from '../../../../tests/harness/component.ts';
import { UsersBar } from './UsersNode.tsx';

/** What the row says in a phone's, a projector's and a laptop's width. */
const rows = () =>
  [210, 520, 900].map((width) => {
    const row = render(
      <div role="group">
        <UsersBar width={width} height={34} />
      </div>,
    ).getByRole('group');
    const said = { name: row.querySelector('b')?.textContent, description: row.getAttribute('aria-description') };
    cleanup();
    return said;
  });

test('at any width, the users of a ClusterIP are inside the cluster', async () => {
  const { kubectl, run, wait } = openCluster(await openStore());
  await kubectl('create deployment web --image=nginx');
  await kubectl('expose deployment web --port=80 --name=private');
  await kubectl('expose deployment web --port=80 --name=public --type=NodePort');
  await wait(20);
  const namesAfter = async (service: string, requestsPerSecond: number) => {
    await run({ type: 'traffic', service, requestsPerSecond });
    await wait(3);
    return [...new Set(rows().map(({ name }) => name))];
  };
  expect(await namesAfter('private', 5)).toEqual(['Users in the cluster']);
  expect(await namesAfter('public', 5)).toEqual(['Users inside and outside']);
  expect(await namesAfter('private', 0)).toEqual(['Users']);
});

test("the description counts a whole minute's failures, however few bars fit", async () => {
  const { kubectl, run, wait } = openCluster(await openStore());
  await kubectl('create service clusterip empty --tcp=80');
  await run({ type: 'traffic', service: 'empty', requestsPerSecond: 5 });
  await wait(80);
  for (const { description } of rows()) expect(description).toContain(' 300 failed in the last minute');
});

test("a test's chart leaves out the requests from before it", async () => {
  const tab = await openStore();
  const { kubectl, run, wait } = openCluster(tab);
  await kubectl('create service clusterip empty --tcp=80');
  await run({ type: 'traffic', service: 'empty', requestsPerSecond: 5 });
  await wait(40);
  const bars = () => {
    const strip = render(<UsersBar width={900} height={34} />).getByRole('slider');
    const count = Number(strip.ariaValueMax) - Number(strip.ariaValueMin) + 1;
    cleanup();
    return count;
  };
  expect(bars()).toBeGreaterThan(30);
  const { nowUs } = tab.store.playback.getState();
  tab.store.highlight.setState({ period: { fromUs: nowUs - 5_000_000, toUs: nowUs } });
  expect(bars()).toBeLessThanOrEqual(5);
});
