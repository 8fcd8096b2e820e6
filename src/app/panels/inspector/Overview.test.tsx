import { act, render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openCluster } from '../../../../tests/harness/cluster-tab.ts';
import { openStore } from '../../../../tests/harness/component.ts';
import { shop } from '../../../protocol/index.ts';
import { loadTexts } from '../../i18n/index.ts';
import { Overview } from './Overview.tsx';

/** Shows the overview of an object, or of one of the shop's pods. */
async function inspect(given?: string) {
  const tab = await openStore({ first: shop });
  const { store } = tab;
  await loadTexts();
  const cluster = openCluster(tab);
  await cluster.wait(60 - store.playback.getState().nowUs / 1_000_000);
  const key = given ?? store.world.readyPods.keys('').find((one) => one.startsWith('pods/default/shop-'))!;
  const { container } = render(<Overview target={{ kind: 'object', key }} />);
  const state = () => container.querySelector('.explain__now');
  return { ...cluster, store, state, pod: store.world.object(key)!.object };
}

test("an overloaded pod's overview has its CPU use, its queue and then its timeouts", async () => {
  const { run, wait, state } = await inspect();
  expect(state()).toHaveTextContent('is ready for requests');
  await run({ type: 'traffic', service: 'shop', requestsPerSecond: 580 });
  await wait(2);
  expect(state()).toHaveTextContent(
    /is overloaded: CPU at \d+% of its 600m limit \(1000m is one CPU\), \d+ requests are waiting [\w ]+\.$/,
  );
  expect(state()).not.toHaveClass('tone--ok');
  await wait(15);
  expect(state()).toHaveTextContent(/overloaded.* [\d,]+ requests to it timed out in the last 10 seconds\.$/);
});

test("a deleted pod's overview says that it is gone, without the details being opened", async () => {
  const { kubectl, wait, store, pod } = await inspect();
  act(() => store.settings.getState().change({ instruments: false }));
  await kubectl(`delete pod ${pod.metadata.name} --wait=false`);
  await wait(40);
  expect(screen.getByText(/^This pod is gone/)).toBeVisible();
});

test("a Service's overview counts its endpoints, which can lag behind the pods", async () => {
  const { run, kubectl, wait, state } = await inspect('services/default/shop');
  await run({ type: 'fault', fault: 'stop', target: 'control-plane/kube-controller-manager' });
  await kubectl('delete pods -l app=shop --wait=false');
  await wait(5);
  expect(state()).toHaveTextContent('It lists 3 ready endpoints, of which 0 can respond.');
  await kubectl('delete endpointslices -l kubernetes.io/service-name=shop');
  expect(state()).toHaveTextContent('because no Ready pod matches its selector');
  await kubectl('set selector service shop app=cart');
  expect(state()).toHaveTextContent("A Ready pod matches, but the EndpointSlice controller hasn't added it.");
});

test("a node isn't called healthy without its kubelet, or silent while the kubelet reports", async () => {
  const { run, wait, state } = await inspect('nodes/node-2');
  await run({ type: 'fault', fault: 'stop', target: 'node-2/kubelet' });
  await wait(1);
  expect(state()).toHaveTextContent("don't reach the control plane, but Kubernetes still shows it as Ready");
  await run({ type: 'fault', fault: 'start', target: 'node-2/kubelet' });
  await wait(5);
  expect(state()).toHaveTextContent("It's healthy");
  await run({ type: 'fault', fault: 'stop', target: 'node-2/containerd' });
  await wait(50);
  expect(state()).toHaveTextContent(/^It's NotReady: .*container runtime/);
});

test("a Service's overview knows of a node without power, and doesn't send the browser there", async () => {
  const { run, wait, state } = await inspect('services/default/shop');
  const address = async () => (await screen.findByText(/^[\d.]+:\d+$/)).textContent;
  const before = await address();
  expect(state()).toHaveTextContent('It has 3 ready endpoints.');
  await run({ type: 'fault', fault: 'power-off', target: ['node-1', 'node-2'] });
  await wait(1);
  expect(state()).toHaveTextContent('It lists 3 ready endpoints, of which 1 can respond.');
  expect(await address()).not.toBe(before);
});
