import { render, screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { givenBefore, shop, type FaultType } from '../../../protocol/index.ts';
import { conditionOf } from '../../../read-cluster/objects.ts';
import type { Language } from '../../i18n/index.ts';
import type { World } from '../../state/index.ts';
import { StageText } from './StageText.tsx';

/** Runs a fault in the demo cluster, and shows the text view once the condition is true. */
async function showAfter(
  fault: FaultType,
  target: string,
  holds: (world: World) => boolean,
  language: Language = 'en',
) {
  const { store, until } = await openStore({ language, first: shop, givenBefore });
  store.clock({ type: 'speed', speed: fault === 'cut' ? 100 : 1 });
  store.clock({ type: 'play' });
  void store.actAndNotify({ type: 'fault', fault, target }, fault);
  await until(() => holds(store.world));
  render(<StageText onClose={() => {}} />);
}

const isOff = (world: World): boolean => world.get('machines', 'node-2')?.powered === false;
const heading = (node: string) => screen.getByRole('heading', { name: new RegExp(`^${node} `) });
const firstPodOn = (node: string) =>
  within(screen.getByRole('list', { name: `Pods on ${node}` })).getAllByRole('listitem')[0];

test('a powered-off node and its pods are still believed to be Ready', async () => {
  await showAfter('power-off', 'node-2', isOff);
  expect(heading('node-2')).toHaveTextContent('Really: powered off. Kubernetes believes: Ready.');
  expect(firstPodOn('node-2')).toHaveTextContent(
    'Really: not running, because its node is powered off. Kubernetes believes: Running and Ready.',
  );
  expect(heading('node-1')).toHaveTextContent(/^node-1 Ready$/);
  expect(firstPodOn('node-1')).not.toHaveTextContent('Really');
});

test('a partitioned node is on, but is believed to be NotReady', async () => {
  await showAfter(
    'cut',
    'node-2',
    (world) => conditionOf(world.object('nodes/node-2')!, 'Ready')?.status === 'Unknown',
  );
  expect(heading('node-2')).toHaveTextContent(
    "Really: on, but it can't reach the API server. Kubernetes believes: NotReady (status Unknown).",
  );
  expect(firstPodOn('node-2')).toHaveTextContent("Really: its node is on, but can't report its status.");
});

test('a frozen scheduler is still believed to be the leader', async () => {
  const id = 'control-plane/kube-scheduler';
  await showAfter('freeze', id, (world) => world.get('actors', id)?.state === 'frozen');
  expect(screen.getByRole('button', { name: 'kube-scheduler' }).closest('li')).toHaveTextContent(
    "Really: frozen. Kubernetes believes: it's still the leader",
  );
});

test('the comparison is in Korean', async () => {
  await showAfter('power-off', 'node-2', isOff, 'ko');
  expect(heading('node-2')).toHaveTextContent('실제: 전원 꺼짐. 쿠버네티스 판단: Ready.');
});
