import { afterAll, expect, test, vi } from 'vitest';
import { changeLanguage, loadTexts, translate } from '../../src/app/i18n/index.ts';
import { changeChoices } from '../../src/app/shell/palette/change-choices.ts';
import { createFinder } from '../../src/app/shell/palette/find.ts';
import { buildChoices } from '../../src/app/shell/palette/object-choices.ts';
import { buildAction } from '../../src/app/shell/rail/build-actions.ts';
import { changeItems, type ChangeItem } from '../../src/app/kit/changes/items.ts';
import { streamsOf, USERS } from '../../src/app/kit/changes/load.ts';
import { runScale } from '../../src/app/kit/changes/scale.ts';
import { workers } from '../../src/protocol/scenarios/topology.ts';
import { startCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await loadTexts();
const { store, kubectl, run, wait, until, close } = await startCluster(workers({ count: 3 }));
afterAll(close);
await kubectl('create namespace team');
await kubectl('create deployment web -n team --image=nginx --replicas=3');
await kubectl('expose deployment web -n team --port=80');
await kubectl('expose deployment web -n team --port=80 --name=direct --cluster-ip=None');
await wait(40);

const [WEB, SERVICE] = ['deployments/team/web', 'services/team/web'];
const itemsOf = (key: string): readonly ChangeItem[] => changeItems(key, translate('actions'));
const offered = (key: string): string[] => itemsOf(key).flatMap(({ label, disabled }) => (disabled ? [] : label));
const lastNotice = () => store.notices.getState().notices.at(-1)!;

async function choose(key: string, label: string): Promise<void> {
  itemsOf(key)
    .find((item) => item.label === label)!
    .onSelect();
  for (let step = 0; step < 8; step++) await wait(5);
}

test('Build and the palette find their targets in another namespace', () => {
  expect(buildAction('traffic')?.command).toEqual({ type: 'traffic', service: 'team/web', requestsPerSecond: 20 });
  expect(buildAction('autoscaler')?.line).toBe(
    'kubectl autoscale deployment/web -n team --min=3 --max=10 --cpu-percent=50',
  );
  const find = createFinder([
    ...changeChoices(translate('actions')),
    ...buildChoices(translate('palette'), translate('rail')),
  ]);
  expect(['load', 'autoscale', 'remove node', 'add traffic'].map((query) => find(query)[0]!.choices[0]!.label)).toEqual(
    ['Send traffic: team/web', 'Autoscale: team/web', 'Remove node: node-1', 'Add traffic'],
  );
});

test("a student in a class can't change the load, remove a node or install metrics-server", () => {
  store.playback.setState({ isLocked: true });
  expect([SERVICE, 'nodes/node-1'].flatMap(offered)).toEqual([]);
  expect(buildAction('autoscaler', { kind: 'object', key: WEB })?.before).toEqual([]);
  store.playback.setState({ isLocked: false });
});

test('Roll back needs an earlier revision', async () => {
  expect(offered(WEB)).toEqual(['Autoscale', 'Release a new version', 'Restart']);
  await choose(WEB, 'Restart');
  expect(offered(WEB)).toContain('Roll back');
  await choose(WEB, 'Roll back');
  expect(await kubectl('rollout history deployment/web -n team')).toMatch(/^2 .*\n3 /m);
});

test('Autoscale installs metrics-server, offers a CPU request, and warns about scaling by hand', async () => {
  await choose(WEB, 'Autoscale');
  expect(store.notices.getState().notices.map(({ key }) => key)).toEqual([
    'actions:notice.installedAndAutoscaled',
    'actions:notice.noRequest',
  ]);
  lastNotice().action!.run();
  for (const seconds of [1, 120]) await wait(seconds);
  expect(await kubectl('get hpa -n team')).toMatch(/cpu: \d+%\/50% +3 +10/);
  void runScale(WEB, 4, 'kubectl scale deployment/web -n team --replicas=4');
  for (const seconds of [1, 1]) await wait(seconds);
  await vi.waitFor(() => expect(lastNotice().key).toBe('actions:notice.overridden'));
  await choose(WEB, 'Stop autoscaling');
  expect(offered(WEB)).toContain('Autoscale');
});

test('a change of load keeps the path and the host, and a headless Service says why it takes none', async () => {
  expect(itemsOf('services/team/direct')).toMatchObject([
    { disabled: true, description: expect.stringContaining('headless') },
  ]);
  await run({ type: 'traffic', service: 'team/web', path: '/a', host: 'web.example', requestsPerSecond: 3 });
  await wait(2);
  await choose(USERS, 'More load');
  expect(streamsOf(USERS)).toMatchObject([{ path: '/a', host: 'web.example', requestsPerSecond: 6 }]);
  await choose(SERVICE, 'Stop traffic');
  expect(offered(USERS)).toEqual(['Send traffic']);
});

test('Remove node is one undo step', async () => {
  await choose('nodes/node-1', 'Remove node');
  expect(store.world.get('machines', 'node-1') ?? store.world.object('nodes/node-1')).toBeUndefined();
  void store.branches.undo();
  await until(() => store.playback.getState().undone.length > 0);
  await wait(1);
  expect(await kubectl('get node node-1')).toMatch(/node-1 +Ready /);
});

test('a failed drain keeps the node, and a node without power needs no drain', async () => {
  await kubectl(`run solo --image=nginx --overrides='{"spec":{"nodeName":"node-2"}}'`);
  await choose('nodes/node-2', 'Remove node');
  expect(lastNotice().tone).toBe('error');
  expect(store.world.object('nodes/node-2')).toBeDefined();
  await run({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await wait(1);
  await choose('nodes/node-2', 'Remove node');
  expect(store.world.get('machines', 'node-2')).toBeUndefined();
});
