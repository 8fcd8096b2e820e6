import { expect, onTestFinished, test } from 'vitest';
import { openCluster } from '../../../../tests/harness/cluster-tab.ts';
import { openTab } from '../../../../tests/harness/tab.ts';
import { activityAt, refusingStage } from '../decisions/activity.ts';
import { lastWrite } from '../decisions/last-write.ts';
import { backendsOf } from '../traffic/backends.ts';
import { namedLayers, neededLayers, type Layers } from '../layers/layers.ts';
import { arrange } from './arrange.ts';
import { listedWorkloads } from './workloads.ts';

async function open() {
  const tab = await openTab();
  onTestFinished(() => tab.close());
  const cluster = openCluster(tab);
  await cluster.kubectl('create deployment web --image=nginx:1.27 --replicas=3');
  await cluster.wait(40);
  return { ...cluster, store: tab.store, world: tab.store.world, now: () => tab.store.playback.getState().nowUs };
}

test('the counts of every kind equal what kubectl get prints, also when rewound', async () => {
  const { kubectl, apply, wait, world, store, now } = await open();
  const template = (name: string, more = '') =>
    `template: {metadata: {labels: {app: ${name}}}, spec: {${more}containers: [{name: c, image: nginx}]}}`;
  await apply(`---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 2, serviceName: db, selector: {matchLabels: {app: db}}, ${template('db')}}}
---
{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: logs}, spec: {selector: {matchLabels: {app: logs}}, ${template('logs')}}}`);
  await kubectl('create job once --image=busybox -- true');
  await kubectl('create deployment broken --image=nginx:nope --replicas=2');
  await kubectl('set image deployment/web nginx=nginx:nope');
  await wait(60);
  const column = async (kind: string, pick: (cells: string[]) => string) =>
    (await kubectl(`get ${kind} --no-headers`))
      .trim()
      .split('\n')
      .map((row) => row.split(/ +/))
      .map((cells) => `${cells[0]} ${pick(cells)}`);
  const printed = [
    ...(await column('deployments', (cells) => cells[1]!)),
    ...(await column('statefulsets', (cells) => cells[1]!)),
    ...(await column('daemonsets', (cells) => `${cells[3]}/${cells[1]}`)),
    ...(await column('jobs', (cells) => cells[2]!)),
    ...(await column('replicasets', (cells) => `${cells[3]}/${cells[1]}`)),
  ].sort();
  const shown = () =>
    listedWorkloads(world)
      .flatMap((workload) => (workload.kind === 'Deployment' ? [workload, ...workload.sets] : [workload]))
      .map(({ name, ready, desired }) => `${name} ${ready}/${desired}`)
      .sort();
  expect(shown()).toEqual(printed);
  expect(printed).toEqual(expect.arrayContaining(['web 3/3', 'broken 0/2', 'db 2/2', 'logs 3/3', 'once 1/1']));
  const then = now();
  await kubectl('delete deployment web broken');
  await wait(10);
  expect(shown()).not.toEqual(printed);
  store.seek(then);
  expect(shown()).toEqual(printed);
});

test('a deleted pod is replaced, and each component reports its decision', async () => {
  const { kubectl, wait, world, store, now } = await open();
  const pods = () => listedWorkloads(world)[0]!.sets[0]!.pods;
  const [victim] = pods();
  await kubectl(`delete ${victim!.key.replace('/default', '')} --wait=false`);
  await wait(0.2);
  const replacement = pods().at(-1)!;
  expect(pods().map(({ key }) => key)).not.toContain(victim!.key);
  const { controller, scheduler } = activityAt(store.marks, now());
  expect(controller).toMatchObject({
    method: 'replicaset.created-pod',
    about: replacement.key,
    params: { desired: 3, actual: 2 },
  });
  expect(scheduler).toMatchObject({
    about: replacement.key,
    params: { node: world.object(replacement.key)!.object['spec'].nodeName as string },
  });
  expect(lastWrite(world, scheduler!.atUs)).toEqual({ key: replacement.key, type: 'updated', field: 'spec.nodeName' });
  await wait(30);
  expect(activityAt(store.marks, now()).kubelets.size).toBe(0);
  expect(lastWrite(world, now())).toBeUndefined();
});

test("a crash loop shows the kubelet's back-off on the pod's node", async () => {
  const { kubectl, wait, world, store, now } = await open();
  await kubectl('run crash --image=busybox -- false');
  await wait(50);
  const node = world.object('pods/default/crash')!.object['spec'].nodeName as string;
  const { kubelets } = activityAt(store.marks, now());
  expect([...kubelets].map(([name, { method }]) => [name, method])).toEqual([[node, 'kubelet.back-off']]);
  expect(listedWorkloads(world).at(-1)!.sets[0]!.pods[0]!.state).toBe('failing');
});

test('the API server names the stage that refused a request', async () => {
  const { kubectl, store, now } = await open();
  const stageOf = async (line: string) => {
    await kubectl(line);
    const { refusal } = activityAt(store.marks, now());
    return refusal && refusingStage(refusal);
  };
  expect(await stageOf('get pods --as=nobody')).toBe('authorization');
  expect(await stageOf('run web --image=nginx -n missing')).toBe('admission');
  expect(await stageOf('create service clusterip Bad --tcp=80')).toBe('validation');
  expect(await stageOf('create namespace default')).toBe('store');
  expect(await stageOf('get pods')).toBeUndefined();
});

test("a Service's backends are its endpoints, and requests fail only at the one on the dead node", async () => {
  const { kubectl, wait, world, store, now } = await open();
  await kubectl('expose deployment web --port=80');
  void store.act({ type: 'traffic', service: 'web', requestsPerSecond: 12 });
  await wait(5);
  const backends = () => backendsOf(world, 'services/default/web');
  const addresses = await kubectl('get endpoints web -o jsonpath={.subsets[0].addresses[*].ip}');
  expect(
    backends()
      .map(({ ip }) => ip)
      .sort(),
  ).toEqual(addresses.trim().split(' ').sort());
  void store.act({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await wait(35);
  const recent = store.tallies.between(now() - 10_000_000, now());
  const failing = new Set(
    recent.flatMap(({ targets = [] }) => targets.filter(({ failed }) => failed > 0).map(({ ip }) => ip)),
  );
  expect([...failing]).toEqual(
    backends()
      .filter(({ dead }) => dead)
      .map(({ ip }) => ip),
  );
  expect(failing.size).toBe(1);
  for (const { targets = [], answered } of recent)
    expect(targets.reduce((sum, target) => sum + target.answered, 0)).toBe(answered);
});

test('spare lines go to the selected workload first, and then to the failing one', async () => {
  const { kubectl, wait, world } = await open();
  for (const name of ['d', 'c', 'b'])
    await kubectl(`create deployment ${name} --image=nginx:${name === 'b' ? 'nope' : '1.27'}`);
  await wait(30);
  const workloads = listedWorkloads(world);
  const rows = (lines: number, layers: Layers, selected = '') => {
    const { details } = arrange(workloads, lines, {
      layers,
      isSelected: ({ name }) => name === selected,
      isNamed: () => false,
      attachments: () => [],
    });
    return workloads.map(({ name, key }) => `${name} ${details.get(key) ?? ''}`.trim());
  };
  expect(rows(10, {})).toEqual(['web', 'd', 'c', 'b']);
  expect(rows(5, { images: true })).toEqual(['web', 'd', 'c', 'b images']);
  expect(rows(3, { images: true }, 'c')).toEqual(['web', 'd', 'c sets', 'b']);
});

test('a Deployment that a custom resource owns is listed', async () => {
  const { kubectl, world } = await open();
  const owner = { apiVersion: 'example.com/v1', kind: 'Site', name: 'web', uid: '1', controller: true };
  await kubectl(`patch deployment web -p '${JSON.stringify({ metadata: { ownerReferences: [owner] } })}'`);
  expect(world.object('deployments/default/web')!.object.metadata.ownerReferences).toHaveLength(1);
  expect(listedWorkloads(world).map(({ key }) => key)).toEqual(['deployments/default/web']);
});

test('a layer is needed only while it explains something', async () => {
  const { kubectl, wait, world } = await open();
  const after = async (line: string, seconds: number) => {
    await kubectl(line);
    await wait(seconds);
    return neededLayers(world, listedWorkloads(world));
  };
  expect(await after('rollout restart deployment/web', 0.5)).toEqual({});
  expect(await after('set image deployment/web nginx=nginx:1.28', 0.5)).toEqual({ images: true, steadyVersions: [] });
  expect(await after('get pods', 60)).toEqual({});
  expect(await after('set image deployment/web nginx=nginx:nope', 20)).toEqual({
    images: true,
    steadyVersions: [],
    registry: true,
  });
  expect(await after('rollout undo deployment/web', 60)).toEqual({});
  expect(await after('set resources deployment/web --requests=memory=1Ti', 5)).toEqual({
    meters: true,
    lacksMemory: true,
  });
  expect(namedLayers(['deployment/web', 'rs/web-*', 'ip', 'usage'])).toEqual(['replicaSets', 'addresses', 'meters']);
});

test("the scheduler's card shows the decision about a story's pod, although others were scheduled after it", async () => {
  const { store, now } = await open();
  const bound = store.marks
    .between(0, now())
    .filter(({ method, about }) => method === 'kube-scheduler.bound' && about.startsWith('pods/default/web-'));
  const [first, last] = [bound[0]!, bound[2]!];
  expect(activityAt(store.marks, last.atUs).scheduler).toBe(last);
  expect(activityAt(store.marks, last.atUs, first.about).scheduler).toBe(first);
  expect(activityAt(store.marks, first.atUs, last.about).scheduler).toBeUndefined();
});

test('a refused eviction is shown until a retry succeeds', async () => {
  const { kubectl, wait, store, now } = await open();
  await kubectl('create pdb web --selector=app=web --min-available=3');
  await wait(1);
  void store.act({ type: 'kubectl', line: 'drain node-1 --ignore-daemonsets' });
  await wait(1);
  await kubectl('scale deployment web --replicas=4');
  await wait(7);
  const refusals = () => store.marks.lastBefore(now(), ({ params }) => params['code'] === 429);
  expect(activityAt(store.marks, refusals()!.atUs).refusal?.params['code']).toBe(429);
  await wait(15);
  expect(activityAt(store.marks, now()).refusal).toBeUndefined();
});
