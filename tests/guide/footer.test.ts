import { expect, onTestFinished, test } from 'vitest';
import { livePresets, type SessionFile } from '../../src/protocol/index.ts';
import { quietShop } from '../harness/quiet-shop.ts';
import { openShop, statusOf } from '../harness/status.ts';

async function open(first?: SessionFile) {
  const cluster = await openShop(first);
  onTestFinished(() => cluster.close());
  const after = async (seconds: number, ...lines: string[]) => {
    for (const line of lines) await cluster.kubectl(line);
    await cluster.wait(seconds);
    return statusOf(cluster.store);
  };
  const fault = (type: 'power-off' | 'power-on' | 'stop', target: string) =>
    cluster.run({ type: 'fault', fault: type, target });
  return { ...cluster, after, fault };
}

test('the opening has one action and two links, and its result is short', async () => {
  const { after, fault } = await open();
  expect((await after(1)).document.footer).toMatchObject({
    primary: { label: 'Power off node-2' },
    links: [{ label: 'Start the course' }, { label: 'Try your own YAML' }],
  });
  await fault('power-off', 'node-2');
  const waiting = await after(20);
  expect(waiting.document.sentences[1]).toBe('Until then, the Service keeps sending users to the dead pod.');
  expect(waiting.times.at(-1)).toMatch(/^in 2\d s$/);
  // The step has the countdown, so the button doesn't repeat it.
  expect(waiting.footer.primary).toMatchObject({ label: 'Skip the wait', description: undefined });
  const { document, footer, steps, times } = await after(350);
  const labels = [footer.primary!.label, footer.quiet!.label];
  expect([...labels, footer.sign]).toEqual(['Rewind and get it to zero', 'Start the course', undefined]);
  const rows = steps.map((step, index) => `${index + 1} ${step} ${times[index] ?? ''}`);
  const text = [document.cause.text, document.headline, ...document.sentences, ...rows, ...labels].join(' ');
  expect(text.split(/\s+/).length).toBeLessThanOrEqual(90);
  const [, minutes, seconds] = /after (\d) minutes (\d+) seconds/.exec(text)!;
  expect(times.findLast(Boolean)).toBe(`${minutes}:${seconds}`);
});

test('a node that is cordoned or off is offered before a new one', async () => {
  const { after, fault } = await open(quietShop);
  const cordoned = await after(30, 'drain node-2 --ignore-daemonsets', 'scale deployment shop --replicas=16');
  expect(cordoned.footer.primary?.label).toBe('Uncordon node-2');
  expect(cordoned.document.sentences[1]).toBe('Scheduling is disabled on 1 node.');
  expect((await after(30, 'uncordon node-2', 'scale deployment shop --replicas=30')).footer.primary?.label).toBe(
    'Add a node',
  );
  await fault('power-off', 'node-3');
  await after(60);
  expect((await after(10, 'scale deployment shop --replicas=31')).footer.primary?.label).toBe('Power on node-3');
});

test('a node that is back, but still out of service, is named and offered', async () => {
  const { after } = await open(quietShop);
  const taint = 'taint node node-2 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute';
  const { footer, problems } = await after(60, taint, 'scale deployment shop --replicas=16');
  expect(problems[0].text).toContain('The `out-of-service` taint rules out 1 node until you remove it.');
  expect(footer.primary?.label).toBe('Remove the taint from node-2');
  footer.primary!.run!();
  await after(1);
  expect((await after(60)).problems).toEqual([]);
});

test('an uncordon hides no stuck rollout', async () => {
  const { after } = await open(quietShop);
  await after(20, 'cordon node-2', 'set image deployment/shop shop=nginx:oops');
  expect((await after(5, 'uncordon node-2')).footer.primary?.label).toBe('Roll back');
});

test('a bad release has one way to roll back, also among its details', async () => {
  const { after, store } = await open(quietShop);
  const { footer, document } = await after(20, 'set image deployment/shop shop=nginx:oops');
  expect([footer.primary?.label, footer.quiet?.label]).toEqual(['Roll back', 'Details']);
  expect(document.body).toHaveProperty('steps');
  const { body } = (await statusOf(store, 'en', { showsDetails: true })).document;
  const lines = (body && 'notice' in body ? body.notice : []).flatMap((one) =>
    one.kind === 'command' ? one.line : [],
  );
  expect(lines).toEqual([expect.stringMatching(/^kubectl describe pod/)]);
});

test('a second problem that fails requests has a sign, and the first has its fix', async () => {
  const { after, fault } = await open();
  const emptied = await after(15, 'scale deployment cart --replicas=0');
  expect(emptied.document.cause.text).toBe('You scaled cart to 0');
  expect([emptied.footer.primary?.label, emptied.footer.sign]).toEqual(['Scale cart back to 2', undefined]);
  await fault('power-off', 'node-2');
  expect((await after(15)).footer.sign).toEqual({ count: 1, isUrgent: true });
});

test('a stopped scheduler is the cause of a Pending pod, and not a second problem', async () => {
  const { after, fault } = await open(quietShop);
  await fault('stop', 'kube-scheduler');
  const { footer } = await after(3, 'scale deployment shop --replicas=4');
  expect([footer.primary?.label, footer.sign]).toEqual(['Start kube-scheduler', undefined]);
});

test("a node's repair is neither interrupted by its failure nor blamed for it", async () => {
  const { after, fault } = await open();
  await fault('power-off', 'node-2');
  await after(3);
  await fault('power-on', 'node-2');
  for (let second = 0; second < 25; second++) {
    const { footer, document } = await after(1);
    expect([second, footer.sign, document.cause.text]).toEqual([
      second,
      undefined,
      expect.stringMatching(/^You powered/),
    ]);
    expect(JSON.stringify([document.headline, document.sentences])).not.toMatch(/another problem|something else/);
  }
});

test('a deleted Service can be created again', async () => {
  const { after } = await open();
  const { primary } = (await after(10, 'delete service shop')).footer;
  expect(primary?.label).toBe('Create the Service shop again');
  primary!.run!();
  await after(0.1);
  expect((await after(20)).facts.users).toBe('served');
});

test('only another image is called a version, and only an undo a rollback', async () => {
  const { after } = await open(quietShop);
  const names: string[] = [];
  for (const line of [
    'set image deployment/shop shop=nginx:1.28',
    'set image deployment/shop shop=nginx:1.27',
    'set env deployment/shop COLOR=red',
    'rollout restart deployment/shop',
    'rollout undo deployment/shop',
  ])
    names.push((await after(30, `kubectl ${line}`)).document.cause.text);
  expect(names).toEqual([
    'You released a new version of shop',
    'You released an earlier version of shop',
    'You changed the pod template of shop',
    'You restarted the pods of shop',
    'You rolled shop back',
  ]);
});

test('an overload comes after the rules that spread its requests', async () => {
  const { after, run } = await open();
  await run({ type: 'traffic', service: 'shop', requestsPerSecond: 600 });
  const { steps, times } = await after(10);
  expect(steps.slice(1, 3)).toEqual(["kube-proxy's rules spread them over the pods", '3 pods reach their CPU limit']);
  expect(times[1]).toBeUndefined();
});

test('a leader that loses its Lease with an etcd member gets its reason', async () => {
  const { after, fault } = await open({ ...livePresets['live-ha'], seed: '1' });
  await fault('power-off', 'etcd-2');
  expect((await after(30)).document.sentences.join(' ')).toMatch(
    /lost its Lease, because its API server kept waiting for etcd-2/,
  );
});
