import { afterAll, expect, test } from 'vitest';
import { changeLanguage } from '../../src/app/i18n/index.ts';
import { readCapacity } from '../../src/app/views/capacity/facts.ts';
import { capacityFigure } from '../../src/app/views/capacity/layout.ts';
import { capacityTexts } from '../../src/app/views/capacity/text/index.ts';
import { verdictOf } from '../../src/app/views/capacity/verdict.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { workers } from '../../src/protocol/scenarios/topology.ts';
import { fitEverywhere, textsOf } from '../harness/drawing.ts';
import { startCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await capacityTexts.load();
const { store, apply, kubectl, wait, close } = await startCluster(
  workers({ count: 2, cpu: '4', kubernetesVersion: '1.35' }),
);
afterAll(close);

const start = (name: string) =>
  apply(
    `---\n{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: a, image: busybox, command: [sleep, '999'], resources: {requests: {cpu: 3}}}]}}`,
  );

test("a preemption shows the scheduler's real victim and node, and the pods' priorities", async () => {
  for (const name of ['a', 'b']) await start(name);
  await wait(20);
  await kubectl('create priorityclass high --value=9 --global-default');
  await start('new');
  await wait(3);
  const facts = readCapacity({ ...snapshotOf(store), shown: ['priority'] });
  const chosen = facts.bins.filter((bin) => verdictOf(facts, bin)!.headline === 'Preempts');
  expect(chosen.map(({ blocks }) => blocks[0]!.pod.pod!.status)).toEqual(['Terminating']);
  const texts = textsOf(fitEverywhere(capacityFigure(store.world, facts)));
  expect(texts).toContain('by new');
  expect(texts.filter((text) => /^(Preempted|priority)/.test(text)).sort()).toEqual([
    'Preempted',
    'priority 0',
    'priority 0',
    'priority 9',
  ]);
});

test('with `memory`, a pod that requests none is as large as what it uses', async () => {
  // While a pod is Pending, the picture shows requests.
  await wait(45);
  const facts = readCapacity({ ...snapshotOf(store), shown: ['memory'] });
  const [block] = facts.bins[0]!.blocks;
  expect(facts.isInUse).toBe(true);
  expect(readCapacity({ ...snapshotOf(store), shown: ['memory', 'requests'] })).toMatchObject({
    resource: 'memory',
    isInUse: false,
  });
  expect(store.world.get('readings', `pods/default/${block!.pod.object.metadata.name}/a`)).toMatchObject({
    memoryBytes: block!.request,
  });
});

test("a pod that a question offers doesn't turn the memory in use into the scheduler's verdicts", () => {
  store.highlight.setState({ shown: ['memory', 'qos', 'pod/new'], offered: ['pod/new'] });
  const facts = readCapacity(snapshotOf(store));
  expect(facts).toMatchObject({ isInUse: true, namesRequests: true });
  store.highlight.setState({ offered: [] });
  expect(readCapacity(snapshotOf(store)).isInUse).toBe(false);
});

test('several preemptors are numbered in order, each with its own victim', async () => {
  await kubectl('delete priorityclass high');
  await kubectl('create priorityclass higher --value=20 --global-default');
  for (const name of ['z', 'x']) {
    await start(name);
    await wait(2);
  }
  const facts = readCapacity({ ...snapshotOf(store), shown: ['priority'] });
  const texts = textsOf(fitEverywhere(capacityFigure(store.world, facts)));
  expect(texts.filter((text) => / [xz]$|\?$/.test(text)).sort()).toEqual(['1. z', '2. x', 'by x', 'by z']);
});
