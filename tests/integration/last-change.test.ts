import { afterAll, expect, test } from 'vitest';
import { candidateOf } from '../../src/app/views/capacity/candidate.ts';
import { desiredFacts } from '../../src/app/views/stored-state/desired-facts.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { subjectOf as workloadOf } from '../../src/app/views/history/subject.ts';
import { subjectService } from '../../src/app/views/network/services.ts';
import { subjectOf as podOf } from '../../src/app/views/pod/subject.ts';
import { givenBefore, shop } from '../../src/protocol/index.ts';
import { openTab } from '../harness/tab.ts';
import { replayed } from '../harness/wait.ts';

const { store, until, close } = await openTab({ givenBefore });
afterAll(close);
store.start(shop);
await until(() => store.world.object('deployments/default/shop') !== undefined);

async function type(...lines: readonly string[]): Promise<void> {
  for (const line of lines) {
    const { length } = store.session.file.commands;
    store.type(`${line}\n`);
    await until(() => store.session.file.commands.length > length);
    const toUs = store.playback.getState().nowUs + 5_000_000;
    store.clock({ type: 'advance', toUs });
    await until(() => store.playback.getState().nowUs >= toUs);
  }
}

/** Returns the command that was undone, or else the notice's key. */
async function undo(): Promise<string> {
  let isOver = false;
  void replayed(store.branches.undo()).then(() => (isOver = true));
  await until(() => isOver);
  const { code, key } = store.notices.getState().notices.findLast((notice) => notice.key.includes('undo'))!;
  return code ?? key;
}

test("the demo's setup isn't the user's change", async () => {
  expect(snapshotOf(store).changed).toEqual([]);
  await type('kubectl get pods');
  expect(snapshotOf(store).changed).toEqual([]);
  expect(await undo()).toBe('nothing-to-undo');
});

test('Undo skips reads, mistakes and writes that changed nothing', async () => {
  const scale = 'kubectl scale deployment shop --replicas=5';
  await type(scale, scale, 'kubectl -n default get pods | grep shop', 'kubectl delete pod nope', 'kubctl get', '');
  expect(await undo()).toBe(scale);
  expect(store.world.object('deployments/default/shop')!.object.spec.replicas).toBe(3);
});

test.each([
  'kubectl get pods > pods.txt',
  'kubectl get pods; touch file',
  'kubectl get pods -o name | xargs kubectl delete --wait=false',
  'kubectl exec deploy/shop -- touch /tmp/file',
  'kubectl config set-context --current --namespace=other',
  'kubectl expose deployment shop --name=second --port=80',
  'kubectl cordon node-1',
  'kubectl delete service shop',
])('Undo stops at %s', async (line) => {
  await type(line, 'ls');
  expect(await undo()).toBe(line);
});

test('the views open on what the user last changed, not on the first or the newest', async () => {
  await type('kubectl create deployment web --image=nginx', 'kubectl expose deployment web --port=80');
  await type('kubectl create deployment zoo --image=nginx', 'kubectl label deployment web a=b', 'kubectl get pods');
  const snapshot = snapshotOf(store);
  expect(snapshot.changed).toEqual(['deployments/default/web']);
  for (const record of [workloadOf(snapshot), podOf(snapshot), candidateOf(snapshot)?.pod])
    expect(record?.object.metadata.name).toMatch(/^web/);
  expect(desiredFacts(snapshot)?.key).toBe('deployments/default/web');
  expect(subjectService(snapshot)).toBe('services/default/web');
  await type('kubectl delete pod -l app=zoo');
  expect(desiredFacts(snapshotOf(store))?.key).toBe('deployments/default/zoo');
});

test("a Deployment's Pod view leaves a failing pod for the one with the user's new template", async () => {
  await type('kubectl create deployment late --image=busybox:1.36 -- false');
  store.navigate({ subject: 'deployments/default/late' });
  const old = `pods/default/${podOf(snapshotOf(store))!.object.metadata.name}`;
  await type(`kubectl patch deployment late -p '{"spec":{"template":{"spec":{"nodeSelector":{"a":"b"}}}}}'`);
  expect(store.world.object(old)).toBeDefined();
  expect(podOf(snapshotOf(store), old)!.object.spec.nodeSelector).toEqual({ a: 'b' });
});
