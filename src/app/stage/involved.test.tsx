import { act, render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openStore } from '../../../tests/harness/component.ts';
import { quietShop } from '../../../tests/harness/quiet-shop.ts';
import { InvolvedContext, useInvolved } from './involved.ts';
import type { Lost } from './nodes/PodButton.tsx';
import { PodField } from './nodes/PodField.tsx';

async function openShop() {
  const { store } = await openStore({ first: quietShop });
  store.settings.getState().change({ motion: 'reduced' });
  return store;
}

function Pods({ nodes, lost = false }: { readonly nodes: readonly string[]; readonly lost?: Lost }) {
  const involved = useInvolved();
  return (
    <InvolvedContext value={involved}>
      <output>{involved.join(' ')}</output>
      {nodes.map((node) => (
        <PodField key={node} node={node} width={240} height={120} lost={lost} />
      ))}
    </InvolvedContext>
  );
}

test('named pods are outlined, and only unrelated pods fade during a replay', async () => {
  const store = await openShop();
  render(<Pods nodes={['node-1', 'node-2', 'node-3']} />);
  const show = (...shown: string[]) => act(() => store.highlight.setState({ shown }));
  const pods = (name: RegExp) => screen.getAllByRole('button', { name });
  show('pod/cart-*', 'kubelet/node-2');
  for (const pod of pods(/^cart-/)) expect(pod).toHaveClass('is-named');
  expect(screen.getByRole('status')).toHaveTextContent('node-2/kubelet');
  show('deploy/shop');
  const [message] = store.messages.between(0, Infinity);
  act(() => store.storyPlayer.show({ message: message!, untilUs: 0, subjects: [] }));
  for (const pod of pods(/^shop-/)) expect(pod).not.toHaveClass('is-faded');
  for (const pod of pods(/^cart-/)) expect(pod).toHaveClass('is-faded');
  expect(screen.getByRole('status')).toHaveTextContent(/control-plane\/etcd .* nodes\/node-1/);
});

test('a pod that still runs on a lost node looks different from one on a node without power', async () => {
  await openShop();
  const draw = (lost: Lost) => render(<Pods nodes={['node-1']} lost={lost} />).container;
  expect(draw('unreachable').querySelector('.pod')).toHaveClass('pod--running');
  expect(draw('dead').querySelector('.pod')).not.toHaveClass('pod--running');
});
