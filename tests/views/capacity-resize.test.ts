import { afterAll, expect, test } from 'vitest';
import { changeLanguage } from '../../src/app/i18n/index.ts';
import { readCapacity, type Choices } from '../../src/app/views/capacity/facts.ts';
import { capacityFigure } from '../../src/app/views/capacity/layout.ts';
import { canResizeInPlace, inPlaceCommand, resizeCommand } from '../../src/app/views/capacity/resize.ts';
import { capacityTexts } from '../../src/app/views/capacity/text/index.ts';
import { verdictOf } from '../../src/app/views/capacity/verdict.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { workers } from '../../src/protocol/scenarios/topology.ts';
import { fitEverywhere, itemsOf, textsOf } from '../harness/drawing.ts';
import { startCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await capacityTexts.load();
const { store, apply, kubectl, run, wait, close } = await startCluster(
  workers({ count: 2, cpu: '4', kubernetesVersion: '1.35' }),
);
afterAll(close);

const WEB = 'pods/default/web';
const read = (subject: string, choices?: Choices) =>
  readCapacity({ ...snapshotOf(store), subjects: [subject] }, choices);

/** Resizes the pod as the view's button does, and returns what the picture then says about it. */
async function resizeTo(millicores: number): Promise<string[]> {
  expect(await run(inPlaceCommand(store.world.object(WEB)!, 'cpu', millicores))).toMatchObject({ exitCode: 0 });
  await wait(4);
  return itemsOf(fitEverywhere(capacityFigure(store.world, read(WEB))), 'thing')
    .filter(({ name }) => name === 'Resize of web')
    .flatMap(({ children }) => textsOf({ items: children }));
}

for (const name of ['web', 'other'])
  await apply(
    `---\n{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {nodeName: node-1, containers: [{name: a, image: nginx, resources: {limits: {cpu: 1, memory: 1Gi}}}]}}`,
  );
await wait(20);

test('a Guaranteed pod grows in place, with its limit', async () => {
  expect(canResizeInPlace(store.world.object(WEB)!, 'cpu')).toBe(true);
  expect(await resizeTo(2_000)).toEqual([]);
  expect(read(WEB).bins[0]!.requested).toBe(3_000);
  expect(await kubectl('kubectl exec web -- cat /sys/fs/cgroup/cpu.max')).toContain('200000 100000');
});

test("a deferred resize counts toward the node's requests, and an infeasible one doesn't", async () => {
  expect(await resizeTo(3_500)).toEqual(['Resize deferred', 'web 2 → 3.5']);
  expect(read(WEB).bins[0]!.requested).toBe(4_500);
  expect(read(WEB).bins[0]!.blocks.map(({ request }) => request)).toEqual([1_000, 2_000]);
  const facts = read(WEB);
  expect(verdictOf(facts, facts.bins[0]!)!.reason).toBe('Needs 3.5, only 3 free');
  expect(await resizeTo(5_000)).toEqual(['Resize infeasible', 'web 2 → 5']);
  expect(read(WEB).bins[0]!.requested).toBe(3_000);
  expect(await resizeTo(1_000)).toEqual([]);
});

test('a trial and a resize change a pod-level request', async () => {
  await apply(`---
apiVersion: apps/v1
kind: Deployment
metadata: {name: render}
spec:
  selector: {matchLabels: {app: render}}
  template:
    metadata: {labels: {app: render}}
    spec: {resources: {requests: {cpu: 5}}, containers: [{name: a, image: nginx}]}`);
  await wait(3);
  const subject = () => read('deployments/default/render').subject!;
  expect(subject().request).toBe(5_000);
  const fits = (choices?: Choices) => {
    const facts = read('deployments/default/render', choices);
    return facts.bins.map((bin) => verdictOf(facts, bin)!.fits);
  };
  expect(fits()).toEqual([false, false]);
  expect(fits({ trial: 3_000 })).toEqual([false, true]);
  expect(await run(resizeCommand(subject().pod, 'cpu', 3_000)!)).toMatchObject({ exitCode: 0 });
  await wait(20);
  expect(read(WEB).bins.map(({ requested }) => requested)).toEqual([2_000, 3_000]);
});
