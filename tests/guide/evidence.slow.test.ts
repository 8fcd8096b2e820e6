import { expect, onTestFinished, test } from 'vitest';
import { openShop, statusOf } from '../harness/status.ts';

async function open() {
  const cluster = await openShop();
  onTestFinished(() => cluster.close());
  await cluster.wait(30);
  /** The leading problem, half a minute after these kubectl commands. */
  const after = async (...lines: string[]) => {
    for (const line of lines) await cluster.kubectl(line);
    await cluster.wait(30);
    return (await statusOf(cluster.store)).problems[0];
  };
  return { ...cluster, after };
}

const TYPO = "set image deploy/shop '*=nginx:1.277'";

test('after image typos, the old pods keep serving, and the undo goes back to them', async () => {
  const { after } = await open();
  const first = await after(TYPO);
  expect(first).toMatchObject({ undo: 'kubectl rollout undo deployment/shop', lesson: 'deployment' });
  expect(first!.text).toMatch(/`nginx:1.277`\. The rollout is stuck, but the old pods keep serving requests\.$/);
  expect(first!.detail).toMatch(/^Failed to pull.*not found$/);
  const second = await after("set image deploy/shop '*=nginx:1.288'");
  expect(second!.undo).toBe('kubectl rollout undo deployment/shop --to-revision=1');
  expect(await after(second!.undo!)).toBeUndefined();
});

test.each([
  ['resources', /keep serving/, ['set resources deploy/shop --requests=cpu=64 --limits=cpu=64']],
  ['admission', /keep serving/, ['set serviceaccount deploy/shop missing']],
  [
    'image',
    /no old pods are left/,
    [`patch deploy shop --type=merge -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'`, TYPO],
  ],
])('a rollout that is stuck on %s says %s, and can be undone', async (cause, says, lines) => {
  const { after } = await open();
  const problem = await after(...lines);
  expect(problem).toMatchObject({ cause, text: expect.stringMatching(says) });
  expect(await after(problem!.undo!)).toBeUndefined();
});

test.each(['StatefulSet', 'DaemonSet'])('the old pods of a %s without traffic are only called Ready', async (kind) => {
  const { after, run } = await open();
  const labels = { app: 'db' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'db', image: 'nginx:1.27' }] } };
  const spec = { selector: { matchLabels: labels }, template, ...(kind === 'StatefulSet' && { replicas: 3 }) };
  await run({
    type: 'apply',
    manifest: JSON.stringify({ apiVersion: 'apps/v1', kind, metadata: { name: 'db' }, spec }),
  });
  await after();
  const problem = await after(`set image ${kind}/db db=nginx:1.277`);
  expect(problem!.text).toContain('2 old pods are still Ready');
  expect(await after(problem!.undo!, 'delete pod db-2 --ignore-not-found')).toBeUndefined();
});

test('a first revision and a finished rollout have nothing to undo', async () => {
  const { after } = await open();
  expect(await after('create deployment new --image=nginx:1.277')).toMatchObject({ cause: 'image', undo: undefined });
  await after('delete deployment new', 'rollout restart deploy/shop');
  await after();
  const pending = await after('cordon node-1 node-2 node-3', 'scale deploy/shop --replicas=4');
  expect(pending).toMatchObject({ cause: 'cordon', undo: undefined });
});

test('stale rules are explained only while a Service without endpoints answers', async () => {
  const { after, run } = await open();
  const target = ['node-1', 'node-2', 'node-3'];
  await run({ type: 'fault', fault: 'cut', target });
  expect((await after())!.text).not.toContain('old rules');
  expect((await after())!.text).toMatch(/no ready endpoints, yet its requests succeed.*old rules/);
  await run({ type: 'fault', fault: 'power-off', target });
  expect((await after())!.text).not.toContain('old rules');
});

test.each([
  ['echo starting; echo no database; echo; exit 1', 'no database'],
  ['echo starting; sleep 12; printf unfinished; exit 1', 'unfinished'],
  ['echo Error: no config; echo "  at main"; exit 1', 'Error: no config'],
  ['exit 1', ''],
  [`echo ${'x'.repeat(300)}; exit 1`, `${'x'.repeat(200)}…`],
])('a crash has the last line that its container logged (%#)', async (script, logLine) => {
  const { after } = await open();
  const problem = await after(`run app --image=busybox:1.36 -- sh -c '${script}'`);
  expect(problem).toMatchObject({ logLine, lesson: 'pod-dies' });
});

test("a crash loop's bookmark knows which kubelet is waiting", async () => {
  const { after, store } = await open();
  await after('run app --image=busybox:1.36 -- false');
  const { bookmarks } = store.playback.getState();
  expect(bookmarks.find(({ key }) => key === 'kubelet.back-off')?.actor).toMatch(/^node-\d\/kubelet$/);
});
