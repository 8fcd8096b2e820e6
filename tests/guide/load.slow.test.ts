import { expect, onTestFinished, test } from 'vitest';
import { usersSummary } from '../../src/app/stage/traffic/users-summary.ts';
import { loadOf } from '../../src/app/state/queries/traffic.ts';
import { openShop, statusOf } from '../harness/status.ts';

async function openWith(rate: number) {
  const cluster = await openShop();
  onTestFinished(() => cluster.close());
  const { store } = cluster;
  const send = (requestsPerSecond: number) => cluster.run({ type: 'traffic', service: 'shop', requestsPerSecond });
  /** Everything that the guide says in this time. It never blames anything but the load. */
  const follow = async (seconds: number, step = 2): Promise<string> => {
    const said = [];
    for (let passed = 0; passed < seconds; passed += step) {
      await cluster.wait(step);
      const { headline, document, footer, status } = await statusOf(store);
      const subject = headline.topic === 'action' ? status.action!.kind : headline.topic;
      expect(subject, JSON.stringify(headline)).toMatch(/^(load|autoscale)$/);
      said.push(JSON.stringify([headline, document.sentences, footer.primary, footer.quiet]));
    }
    return said.join();
  };
  const loads = () => store.world.ownPods.keys('').flatMap((pod) => loadOf(store.world, pod) ?? []);
  const summary = () => usersSummary(store.tallies.between(0, Infinity), store.playback.getState().nowUs, rate).text;
  expect(loads()).toEqual([]);
  await send(rate);
  return { ...cluster, send, follow, loads, summary };
}

test("a batch of requests isn't a queue", async () => {
  const { follow, loads } = await openWith(280);
  expect(await follow(20)).not.toContain("can't keep up");
  expect(loads().map(({ waiting }) => waiting)).toEqual([0, 0, 0]);
  for (const { millicores } of loads()) expect(millicores / ((280 / 3) * 5.5)).toBeCloseTo(1, 0.6);
});

test('an overload is slow, then times out, and leaves no queue behind', async () => {
  const { follow, loads, summary, send, kubectl } = await openWith(400);
  expect(await follow(8)).toMatch(/The load rose to 400.*Three pods can't keep up.*Scale to 6 replicas/);
  expect(summary()).toMatch(/^Slow: /);
  await follow(30);
  expect(summary()).toMatch(/^1 in [56] times out$/);
  expect(loads().map(({ isThrottled, waiting }) => isThrottled && waiting > 100)).toEqual([true, true, true]);
  await kubectl('scale deployment/shop --replicas=6');
  const recovery = await follow(30, 1);
  expect(recovery).not.toContain("Six pods can't");
  expect(recovery).toMatch(/shop caught up after.*6 Ready pods.*requests failed/);
  await send(0);
  expect(await follow(10)).toContain('The requests to shop stopped');
  expect(loads()).toEqual([]);
});

test('the guide follows an autoscaler to its maximum, to Pending pods and back down', async () => {
  const { follow, send, kubectl } = await openWith(600);
  await kubectl('autoscale deployment shop --min=3 --max=4 --cpu-percent=10');
  expect(await follow(120)).toMatch(/asked for 4 pods.*at its maximum of 4.*Raise the maximum to 8/);
  await kubectl(`patch hpa shop -p '{"spec":{"maxReplicas":24}}'`);
  expect(await follow(120)).toMatch(/pods are Pending/);
  await send(0);
  expect(await follow(400, 10)).toMatch(/waits 5 minutes.*scaled down to 3/);
});

test('many small pods are overloaded too, though each gets a batch only now and then', async () => {
  const { follow, kubectl, send, wait } = await openWith(12);
  await kubectl('set resources deployment/shop --requests=cpu=100m,memory=64Mi --limits=cpu=100m');
  await kubectl('scale deployment/shop --replicas=20');
  await wait(60);
  await send(600);
  expect(await follow(40)).toContain("20 pods can't keep up");
});

test("a failing call isn't blamed on the load", async () => {
  const { store, follow, kubectl, wait } = await openWith(400);
  await follow(20);
  await kubectl('scale deployment/cart --replicas=0');
  await wait(20);
  expect((await statusOf(store)).headline.topic).toBe('problem');
});

test("a recovery doesn't say that the response time is rising", async () => {
  const { store, kubectl, wait } = await openWith(400);
  await wait(10);
  await kubectl('scale deployment/shop --replicas=6');
  const said = [];
  for (let second = 0; second < 15; second++) {
    await wait(1);
    const [english, korean] = [(await statusOf(store)).headline, (await statusOf(store, 'ko')).headline];
    if (english.title === 'shop is catching up.') said.push(`${english.text} ${korean.text}`);
  }
  expect(said.join()).toMatch(/still takes .* instead of the usual.*응답 시간은 아직/);
  expect(said.join()).not.toMatch(/now takes|늘었습니다/);
});
