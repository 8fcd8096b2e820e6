import { fireEvent, render, screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openStore } from '../harness/component.ts';
import { shop, type SimulationCommand } from '../../src/protocol/index.ts';
import { Status } from '../../src/app/guide/status/Status.tsx';
import { translate } from '../../src/app/i18n/index.ts';
import { actionChoices } from '../../src/app/shell/palette/actions.ts';
import type { PageActions } from '../../src/app/shell/palette/choice.ts';
import { comparedFailure } from '../../src/app/state/queries/comparable.ts';
import { canComparePlatforms } from '../../src/app/state/index.ts';
import { PlatformComparison } from '../../src/app/views/platforms/PlatformComparison.tsx';

const S = 1_000_000;
const ignore = (): void => {};
const kubectl = (line: string): SimulationCommand => ({ type: 'kubectl', line: `kubectl ${line}` });
const traffic = (requestsPerSecond: number): SimulationCommand => ({
  type: 'traffic',
  service: 'shop',
  requestsPerSecond,
});
const fault = (type: 'power-off' | 'power-on' | 'shutdown' | 'freeze', target = 'node-2'): SimulationCommand => ({
  type: 'fault',
  fault: type,
  target,
});
const powerOff = fault('power-off');

/** Opens the demo shop after these commands, which run 30 seconds apart. */
async function open(commands: readonly SimulationCommand[], waitSeconds = 30) {
  const { store, until } = await openStore();
  const entries = commands.map((command, index) => ({ atUs: (50 + 30 * index) * S, command }));
  const playheadUs = (entries.at(-1)?.atUs ?? 20 * S) + waitSeconds * S;
  store.session.start({ ...shop, commands: [...shop.commands, ...entries], playheadUs }, { paused: true });
  await until(() => store.playback.getState().nowUs >= playheadUs && store.world.ownPods.count('') > 0);
  return store;
}

const isInPalette = (): boolean =>
  actionChoices(translate('palette'), { panels: [] } as unknown as PageActions).some(({ id }) => id === 'action ways');

test.for<[string, readonly SimulationCommand[]]>([
  ['nothing has happened', []],
  ['a node lost power', [powerOff]],
  ['the node came back', [powerOff, fault('power-on')]],
  ['the user only looked', [powerOff, kubectl('get pods')]],
  ['the shop was changed before the failure', [kubectl('scale deployment shop --replicas=6'), traffic(20), powerOff]],
])('the comparison is offered when %s', async ([, commands]) => {
  const store = await open(commands);
  expect(comparedFailure(store)).toMatchObject({ machine: 'node-2' });
  expect([canComparePlatforms(store), isInPalette()]).toEqual([true, true]);
});

test.for<[string, readonly SimulationCommand[], string]>([
  ['there is no traffic', [traffic(0)], 'noTraffic'],
  ['a node was shut down gracefully', [fault('shutdown')], 'otherFault'],
  ['a link is cut', [{ type: 'fault', fault: 'cut', target: 'node-2', peer: 'kube-apiserver' }], 'otherFault'],
  ['a kubelet is frozen', [fault('freeze', 'node-2/kubelet')], 'otherFault'],
  ['two nodes are off', [powerOff, fault('power-off', 'node-1')], 'otherFault'],
  ['the control plane is off', [fault('power-off', 'control-plane')], 'otherFault'],
  ['the node was drained first', [kubectl('drain node-2 --ignore-daemonsets'), powerOff], 'idleNode'],
  ['the shop was scaled afterward', [powerOff, kubectl('scale deployment shop --replicas=6')], 'changed'],
  ['the traffic changed afterward', [powerOff, traffic(24)], 'changed'],
  ['the shop was already failing', [kubectl('scale deployment shop --replicas=0'), powerOff], 'unhealthy'],
  ['an HPA sets the replicas', [kubectl('autoscale deployment shop --min=3 --max=5')], 'autoscaling'],
])("the comparison isn't offered when %s", async ([, commands, reason]) => {
  const store = await open(commands);
  expect(comparedFailure(store)).toBe(reason);
  expect([canComparePlatforms(store), isInPalette()]).toEqual([false, false]);
});

test('the machine that is offered has a replica under Kubernetes and under the script', async () => {
  await open([kubectl('scale deployment shop --replicas=1')], 90);
  render(<PlatformComparison onClose={ignore} />);
  const [machine] = /node-\d/.exec(screen.getByRole('button', { name: /^Power off/ }).textContent)!;
  for (const name of ['A deploy script', 'Kubernetes'])
    expect(within(screen.getByRole('article', { name })).getByText(machine).parentElement).toHaveTextContent('shop');
});

test.for([
  ['power-off', 1],
  ['shutdown', 0],
] as const)('the ending after %s has %i menu items that open the comparison', async ([type, count]) => {
  await open([fault(type)], 370);
  render(<Status presenting={false} exploring={false} />);
  fireEvent.keyDown(await screen.findByRole('button', { name: 'Other actions' }), { key: 'Enter' });
  expect(await screen.findByRole('menuitem', { name: 'Be the control plane' })).toBeInTheDocument();
  expect(screen.queryAllByRole('menuitem', { name: 'Compare without Kubernetes' })).toHaveLength(count);
});
