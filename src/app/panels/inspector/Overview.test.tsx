import { act, render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openCluster } from '../../../../tests/harness/cluster-tab.ts';
import { openStore } from '../../../../tests/harness/component.ts';
import { shop } from '../../../protocol/index.ts';
import { loadTexts } from '../../i18n/index.ts';
import { Overview } from './Overview.tsx';

/** Shows the overview of one of the shop's pods. */
async function inspectPod() {
  const tab = await openStore();
  const { store } = tab;
  await loadTexts();
  store.start(shop);
  await tab.until(() => store.playback.getState().seed === shop.seed && store.world.tables.machines.size > 0);
  const cluster = openCluster(tab);
  await cluster.wait(60 - store.playback.getState().nowUs / 1_000_000);
  const key = store.world.readyPods.keys('').find((one) => one.startsWith('pods/default/shop-'))!;
  const { container } = render(<Overview target={{ kind: 'object', key }} />);
  const state = () => container.querySelector('.explain__now');
  return { ...cluster, store, state, pod: store.world.object(key)!.object };
}

test("an overloaded pod's overview has its CPU use, its queue and then its timeouts", async () => {
  const { run, wait, state } = await inspectPod();
  expect(state()).toHaveTextContent('is ready for requests');
  await run({ type: 'traffic', service: 'shop', requestsPerSecond: 580 });
  await wait(2);
  expect(state()).toHaveTextContent(/is overloaded: CPU at \d+% of its 600m limit, \d+ requests are waiting [\w ]+\.$/);
  expect(state()).not.toHaveClass('tone--ok');
  await wait(15);
  expect(state()).toHaveTextContent(/overloaded.* [\d,]+ requests to it timed out in the last 10 seconds\.$/);
});

test("a deleted pod's overview says that it is gone, without the details being opened", async () => {
  const { kubectl, wait, store, pod } = await inspectPod();
  act(() => store.settings.getState().change({ instruments: false }));
  await kubectl(`delete pod ${pod.metadata.name} --wait=false`);
  await wait(40);
  expect(screen.getByText(/^This pod is gone/)).toBeVisible();
});
