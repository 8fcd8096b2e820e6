import { expect, onTestFinished, test } from 'vitest';
import { workers, type FaultType } from '../../src/protocol/index.ts';
import { quietShop } from '../harness/quiet-shop.ts';
import { startCluster, type TestCluster } from '../harness/random-cluster.ts';
import { openShop, statusOf } from '../harness/status.ts';

const LASTING = /won't be (replaced|scheduled)|(대체|스케줄링)되지 않습니다/;

async function open(opening: Promise<TestCluster> = openShop(quietShop)) {
  const cluster = await opening;
  onTestFinished(() => cluster.close());
  const fault = (type: FaultType, target: string | string[]) => cluster.run({ type: 'fault', fault: type, target });
  /** Every headline and problem in this time, in both languages. */
  const follow = async (seconds: number): Promise<string> => {
    const said = [];
    for (let passed = 0; passed < seconds; passed++) {
      await cluster.wait(1);
      for (const language of ['en', 'ko'] as const) {
        const { headline, problems } = await statusOf(cluster.store, language);
        said.push(headline.title, ...problems.map(({ summary }) => summary));
      }
    }
    return said.join('\n');
  };
  return { ...cluster, fault, follow, headline: async () => (await statusOf(cluster.store)).headline };
}

test.each(['kube-controller-manager', 'kube-scheduler'])(
  'after its repair, %s only waits for its Lease, and the result says so',
  async (component) => {
    const { fault, follow, headline } = await open();
    await fault('stop', component);
    expect(await follow(5)).toMatch(LASTING);
    await fault('start', component);
    expect(await follow(20)).not.toMatch(LASTING);
    expect(await headline()).toMatchObject({
      title: `${component} was working again after 15 seconds.`,
      text: "The new process had to wait for the previous leader's Lease to expire.",
    });
  },
);

test('after a long outage of etcd, the leaders return later than etcd does', async () => {
  const { fault, follow, headline, wait, store } = await open();
  await fault('stop', 'etcd');
  await wait(30);
  await fault('start', 'etcd');
  expect(await follow(5)).not.toMatch(LASTING);
  expect((await statusOf(store)).steps.join()).not.toMatch(/(manager|scheduler) becomes the leader/);
  expect(await follow(15)).not.toMatch(LASTING);
  const { title, text } = await headline();
  expect(title).toMatch(/^etcd was working again after 0\.\d seconds\.$/);
  expect(text).toMatch(/waited for their Leases, and were back at work after 1\d seconds/);
});

test('a standby takes over from a leader, also when another instance is already down', async () => {
  const { fault, follow, store } = await open(startCluster(workers({ count: 2, replicas: 3 })));
  const lease = store.world.object('leases/kube-system/kube-controller-manager')!;
  const [leader] = String(lease.object['spec'].holderIdentity).split('_');
  const standby = leader === 'control-plane' ? 'control-plane-2' : 'control-plane';
  await fault('stop', [`${standby}/kube-controller-manager`, 'node-1/kubelet']);
  await fault('stop', `${leader}/kube-controller-manager`);
  const said = await follow(20);
  expect(said).toContain('Pod replacement is paused until there is a leader.');
  expect(said).not.toMatch(LASTING);
  const { id } = (await statusOf(store)).facts.actions.at(-1)!;
  expect((await statusOf(store, 'en', { action: id })).headline.title).toMatch(/took over/);
});

test("a pod that stayed an endpoint through an outage isn't awaited as a new one", async () => {
  const { fault, wait, store } = await open();
  await fault('stop', 'etcd');
  await wait(5);
  await fault('power-off', 'node-2');
  await wait(25);
  await fault('start', 'etcd');
  await fault('power-on', 'node-2');
  await wait(60);
  expect((await statusOf(store)).facts.actions.flatMap((action) => action.wait ?? [])).toEqual([]);
});
