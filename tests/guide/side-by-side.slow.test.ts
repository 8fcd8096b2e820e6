// What the guide says when one thing happens while another is under way.
import { expect, onTestFinished, test } from 'vitest';
import { usersSentence } from '../../src/app/guide/status/steps/waits.ts';
import { skipAction } from '../../src/app/guide/status/steps/on-stage.ts';
import { messagesOf } from '../../src/app/i18n/index.ts';
import { faultsFor } from '../../src/app/kit/faults/index.ts';
import { lastAction } from '../../src/app/state/queries/actions.ts';
import type { FaultType } from '../../src/protocol/index.ts';
import { openShop, statusOf } from '../harness/status.ts';
import { replayed } from '../harness/wait.ts';

async function open() {
  const cluster = await openShop();
  onTestFinished(() => cluster.close());
  const { store, run, until } = cluster;
  return {
    ...cluster,
    fault: (fault: FaultType, target: string, more = {}) => run({ type: 'fault', fault, target, ...more }),
    finish: async (work: Promise<void>) => {
      let isDone = false;
      void work.then(() => (isDone = true));
      await until(() => isDone);
    },
    status: () => statusOf(store),
    podOn: (node: string) =>
      store.world.podsByNode
        .keys(node)
        .find((key) => key.includes('/shop-'))!
        .split('/')[2]!,
  };
}

test('every wait that the status can offer to skip has a countdown', () => {
  const { storm: _, stabilization: __, ...skipped } = messagesOf('notices')!.skipped;
  expect(Object.keys(messagesOf('status')!.waits).sort()).toEqual(Object.keys(skipped).sort());
});

test("an outage's countdown is a sentence below another action's headline", async () => {
  const { fault, status, wait } = await open();
  await fault('crash', 'control-plane/kube-apiserver');
  await fault('fill-disk', 'node-1');
  await wait(2);
  expect(skipAction((await status()).facts, 'en')?.description).toBe('kube-apiserver will restart in 8 seconds.');
});

test("cutting the control plane's machine from its own API server is no outage, and isn't offered", async () => {
  const { fault, status, wait, kubectl } = await open();
  expect(faultsFor('cut', { kind: 'object', key: 'nodes/control-plane' })).toEqual([]);
  await fault('cut', 'control-plane');
  await wait(20);
  expect(await kubectl('create configmap still-works')).toContain('created');
  expect((await status()).facts.outage).toBeUndefined();
  await fault('cut', 'control-plane/etcd');
  await wait(1);
  expect((await status()).facts.outage?.component).toBe('etcd');
});

test("the control plane's loss of power is told as its outage", async () => {
  const { fault, status, wait } = await open();
  await fault('power-off', 'control-plane');
  await wait(5);
  expect((await status()).headline).toMatchObject({
    eyebrow: 'You powered off control-plane',
    title: 'The control plane is off, but pods keep running.',
  });
});

test('a link that was only slow brings no node back', async () => {
  const { fault, store, wait } = await open();
  const kindAfter = async (type: FaultType, more = {}) => {
    await fault(type, 'node-2', more);
    await wait(2);
    await fault('heal', 'node-2');
    await wait(2);
    return lastAction(store.world)!.kind;
  };
  expect(await kindAfter('slow', { extraMs: 500 })).toBe('fault');
  expect(await kindAfter('cut')).toBe('node-repair');
});

test.each(['pod', 'node'])("there is no countdown to a pod's eviction once the %s is deleted", async (deleted) => {
  const { fault, status, wait, kubectl, podOn } = await open();
  await fault('power-off', 'node-2');
  await wait(70);
  expect((await status()).facts.wait?.[1]).toBe('eviction');
  await kubectl(`delete ${deleted} ${deleted === 'pod' ? podOn('node-2') : 'node-2'} --wait=false`);
  await wait(1);
  const { facts, problems } = await status();
  expect(facts.wait?.[1]).not.toBe('eviction');
  expect(problems.map(({ cause }) => cause)).not.toContain('notReady');
});

test("a pod on a NotReady node isn't said to fail its readiness probe", async () => {
  const { fault, status, wait, run } = await open();
  await fault('stop', 'node-2/kubelet');
  await wait(60);
  await run({ type: 'traffic', service: 'shop', requestsPerSecond: 600 });
  await wait(6);
  expect((await status()).document.sentences).toContain('1 pod gets no requests, because its node is NotReady.');
});

test("a stopped container runtime isn't blamed on the network plugin", async () => {
  const { fault, status, wait, kubectl } = await open();
  await fault('stop', 'node-2/containerd');
  await kubectl(`run solo --image=nginx --overrides='{"spec":{"nodeName":"node-2"}}'`);
  await wait(22);
  await fault('start', 'node-2/containerd');
  await wait(0.1);
  expect(await kubectl('get events')).toContain('Failed to create pod sandbox');
  expect((await status()).problems.map(({ cause }) => cause)).toEqual(['notReady']);
});

test("a node's full disk isn't put down to a process that crashed there", async () => {
  const { fault, status, wait } = await open();
  await fault('fill-disk', 'node-1');
  await wait(1);
  await fault('crash', 'node-1/kube-proxy');
  // The restart takes ten seconds, and its result waits for the requests that time out.
  await wait(22);
  const { title, otherProblems } = (await status()).status;
  expect(title).toBe('kube-proxy (node-1) was working again after 10 seconds.');
  expect(otherProblems.map(({ summary }) => summary)).toContain('node-1 is low on disk space.');
});

test("requests that another action fails aren't put down to a harmless one alone", async () => {
  const { status, wait, kubectl, store } = await open();
  await kubectl('create job hello --image=busybox -- sleep 5');
  const { id } = (await wait(0.1), lastAction(store.world)!);
  await kubectl('delete pods -l app=cart --wait=false');
  await wait(30);
  expect((await statusOf(store, 'en', { action: id })).headline.text).toMatch(/failed in all, while something else/);
  expect((await status()).problems).toEqual([]);
});

test('a failed command is forgotten after one that works, and when its future is left', async () => {
  const { status, wait, store, kubectl, finish } = await open();
  const hasFailedAfter = async (line: string) => {
    store.type(`${line}\n`);
    await wait(1);
    await wait(0.1);
    return (await status()).facts.commandFailed;
  };
  await kubectl('scale deployment shop --replicas=4');
  expect(await hasFailedAfter('kubectl get nonsense')).toBe(true);
  expect(await hasFailedAfter('pwd')).toBe(false);
  expect(await hasFailedAfter('kubectl get nonsense')).toBe(true);
  await finish(replayed(store.branches.undo()));
  expect(store.transcript.getState().failedUs).toBe(-1);
});

test("the opening isn't shown for a shop that was rewound into its setup", async () => {
  const { status, wait, store, finish } = await open();
  await wait(1);
  expect((await status()).headline.topic).toBe('opening');
  await finish(replayed(store.branches.replayTo(store.session.file.commands[0]!.atUs + 100_000)));
  await wait(0.01);
  expect((await status()).headline.topic).not.toBe('opening');
});

test("Undo doesn't go back into a lesson's setup", async () => {
  const { store, kubectl, finish } = await open();
  await kubectl('scale deployment shop --replicas=4');
  const { seed, commands } = store.session.file;
  store.lesson.setState({ id: 'lesson', prepared: { seed, commands: commands.length } });
  store.countCommands();
  await finish(replayed(store.branches.undo()));
  expect(store.session.file.commands).toHaveLength(commands.length);
});

test("a node failure isn't blamed alone for the requests to a Service that was deleted meanwhile", async () => {
  const { fault, wait, kubectl, store } = await open();
  await fault('power-off', 'node-2');
  await wait(60);
  const { id } = lastAction(store.world)!;
  await kubectl('delete service shop');
  await wait(30);
  await fault('power-on', 'node-2');
  await wait(30);
  const { headline, document } = await statusOf(store, 'en', { action: id });
  expect(`${headline.title} ${document.sentences.join(' ')}`).toMatch(/failed in all\..*includes another problem/);
});

test('a deletion that waits for a dead node names its Terminating pod, and ends when that is gone', async () => {
  const { fault, wait, kubectl, store, status } = await open();
  await fault('power-off', 'node-2');
  await wait(60);
  await kubectl('delete deployment shop --wait=false');
  await wait(20);
  const { id } = lastAction(store.world)!;
  expect((await status()).problems[0]!.text).toContain('every pod with the labels `app=shop` is terminating');
  await kubectl('delete service shop');
  await wait(40);
  await fault('power-on', 'node-2');
  await wait(30);
  expect((await statusOf(store, 'en', { action: id })).headline.title).toMatch(/^3 pods were gone after 1 minute/);
});

test('an overload with a dead node counts the pods that run, and says "most" when the stage does', async () => {
  const { fault, wait, run, status } = await open();
  await fault('power-off', 'node-2');
  await run({ type: 'traffic', service: 'shop', requestsPerSecond: 600 });
  await wait(25);
  const { status: chosen, facts } = await status();
  expect(chosen.load?.title).toBe("Two pods can't keep up.");
  expect(usersSentence(facts, 'en')).toBe('Most requests are failing.');
});

test("less load isn't told as the cause of an overload", async () => {
  const { wait, run, status } = await open();
  await run({ type: 'traffic', service: 'shop', requestsPerSecond: 600 });
  await wait(20);
  await run({ type: 'traffic', service: 'shop', requestsPerSecond: 0 });
  await wait(3);
  expect((await status()).steps.join(' ')).toMatch(/still can't keep up .* still get timeouts/);
});

test('without a container runtime, no kubelet is said to stop a pod', async () => {
  const { fault, wait, kubectl, status, podOn } = await open();
  await kubectl('cordon node-1');
  await fault('stop', 'node-1/containerd');
  await kubectl(`delete pod ${podOn('node-1')} --wait=false`);
  await wait(10);
  const { steps } = await status();
  expect(steps.join(' ')).not.toMatch(/kubelet on node-1 stops/);
  expect(steps.at(-1)).toMatch(/^Nothing confirms the end of shop-\w+ until the node's container runtime is back/);
});

test.each(['delete service shop', 'set selector service shop app=typo'])(
  "an endpoint that goes with `%s` isn't a step of its node's failure",
  async (line) => {
    const { fault, wait, kubectl, store } = await open();
    await fault('power-off', 'node-2');
    await wait(10);
    const { id } = lastAction(store.world)!;
    await kubectl(line);
    await wait(5);
    expect(store.world.get('actions', String(id))!.steps.map(({ kind }) => kind)).toEqual(['fault']);
    const unlisted = lastAction(store.world)!.steps.find(({ kind }) => kind === 'unlisted');
    expect(unlisted?.count).toBe(line.startsWith('delete') ? undefined : 3);
  },
);

test("the eviction of a pod that was deleted long before isn't news", async () => {
  const { fault, wait, kubectl, status } = await open();
  await fault('power-off', 'node-2');
  await wait(10);
  await kubectl('delete deployment shop --wait=false');
  await wait(360);
  expect((await status()).facts.news).toBeUndefined();
});
