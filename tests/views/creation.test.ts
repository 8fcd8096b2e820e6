import { afterAll, expect, test } from 'vitest';
import { changeLanguage } from '../../src/app/i18n/index.ts';
import { creationFigure } from '../../src/app/views/creation/draw.ts';
import { creationFacts } from '../../src/app/views/creation/facts.ts';
import { creationTexts } from '../../src/app/views/creation/text/index.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { workers } from '../../src/protocol/scenarios/topology.ts';
import { defectsOf, fitEverywhere, rooms, textsOf } from '../harness/drawing.ts';
import { startCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await creationTexts.load();
const { store, kubectl, run, wait, close } = await startCluster(workers({ count: 1 }));
afterAll(close);

const said = () => fitEverywhere(creationFigure(snapshotOf(store))!).sentences;
const numbers = () =>
  creationFacts(snapshotOf(store))
    .steps.map(({ number }) => number)
    .join('');

async function create(line: string): Promise<void> {
  await kubectl(`kubectl ${line}`);
  await wait(15);
}

test('a node has a started container before etcd says so', async () => {
  await create('run hello --image=nginx:1.27');
  expect(numbers()).toBe('123456789');
  expect(said()).toContain('kubectl: pod/hello created');
  store.seek(creationFacts(snapshotOf(store)).steps[7]!.message.sentUs);
  expect(numbers()).toBe('1234567');
  expect(said()).toEqual(
    expect.arrayContaining(['etcd, Pod hello, phase: Pending', 'node-1, hello: Container started']),
  );
  store.toPresent();
});

test("a small projector's narrow stage still has words for each arrow", () => {
  const room = { ...rooms.projector, width: 520, height: 500 };
  const drawing = fitEverywhere(creationFigure(snapshotOf(store))!, room);
  expect(defectsOf(drawing, room)).toEqual([]);
  expect(textsOf(drawing).join(' ')).toMatch(/1 Create the pod 2 Store the pod .* 9 Store its status/);
});

test.each([
  ['a missing image', 'typo --image=nginx:no-such-tag', '123456'],
  ['no node that suits it', `picky --image=nginx --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'`, '123'],
  ['its own nodeName', `placed --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-1"}}'`, '126789'],
])('a pod with %s has only the steps that happened', async (_, options, steps) => {
  await create(`run ${options}`);
  expect(numbers()).toBe(steps);
});

test("a pod doesn't get the steps of an earlier one with its name", async () => {
  await kubectl('kubectl delete pod hello');
  await create('run hello --image=nginx:no-such-tag');
  expect(numbers()).toBe('123456');
});

test("a controller's pod waits for a stopped kubelet, which then finds it in a list", async () => {
  await run({ type: 'fault', fault: 'stop', target: 'node-1/kubelet' });
  await create('create deployment late --image=nginx:1.27');
  expect(numbers()).toBe('12345');
  expect(said()).toContain('kubelet (node-1): Watch closed');
  expect(said()).toContain('1. kube-controller-manager sends the pod to the API server.');
  await run({ type: 'fault', fault: 'start', target: 'node-1/kubelet' });
  await wait(20);
  expect(numbers()).toBe('123456789');
  expect(said()).toContain('6. kubelet asks for the list of pods, and finds it.');
  expect(said()).not.toContain('kubelet (node-1): Watch closed');
});
