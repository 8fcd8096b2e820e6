import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { faultTools } from '../../src/app/kit/faults/menus.ts';
import { isReady } from '../../src/read-cluster/objects.ts';
import { openShop, statusOf } from '../harness/status.ts';
import { possibleFaults } from '../../src/app/kit/faults/index.ts';
import { buildAction, offeredBuildActions, type BuildActionId } from '../../src/app/shell/rail/build-actions.ts';
import { names } from '../../src/app/shell/rail/build-targets.ts';
import { effectOf } from '../../src/app/shell/rail/fault-effect.ts';
import type { TestCluster } from '../harness/random-cluster.ts';

async function open(): Promise<TestCluster> {
  const cluster = await openShop();
  onTestFinished(() => cluster.close());
  return cluster;
}

/** Resolves to the errors of the item's commands. */
async function build(cluster: TestCluster, id: BuildActionId): Promise<string> {
  const { command, before = [] } = buildAction(id)!;
  let errors = '';
  for (const one of [...before.map((line) => ({ type: 'kubectl', line }) as const), command]) {
    const { exitCode, stderr } = await cluster.run(one);
    if (exitCode !== 0) errors += stderr;
  }
  return errors;
}

const orders: readonly (readonly BuildActionId[])[] = [
  [
    'service',
    'traffic',
    'ingress',
    'gateway',
    'networkpolicy',
    'service',
    'deployment',
    'statefulset',
    'pod',
    'job',
    'cronjob',
    'node',
    'autoscaler',
    'traffic',
  ],
  [
    'networkpolicy',
    'deployment',
    'gateway',
    'service',
    'service',
    'traffic',
    'traffic',
    'ingress',
    'ingress',
    'gateway',
  ],
];

test.each(orders)('every Build default works on the demo shop, starting with %s', async (...ids) => {
  const cluster = await open();
  const { store } = cluster;
  for (const id of ids) {
    expect(await build(cluster, id)).toBe('');
    await cluster.wait(8);
    expect((await statusOf(store)).problems, id).toEqual([]);
  }
  // The controllers take longer to become Ready.
  await cluster.wait(10);
  for (const service of ['ingress-nginx/ingress-nginx-controller', 'nginx-gateway/nginx-gateway'])
    await cluster.run({ type: 'traffic', service, host: 'shop.example', requestsPerSecond: 20 });
  await cluster.wait(11);
  const { facts } = await statusOf(store);
  expect(facts.pods.ready).toBe(facts.pods.total);
  const tallies = store.tallies.between(0, facts.nowUs);
  expect(tallies.filter(({ failed }) => failed > 0)).toEqual([]);
  expect(tallies.map(({ service }) => service)).toContain('nginx-gateway/nginx-gateway');
  expect(await cluster.kubectl('get service cart')).toContain('6379/TCP');
});

test('the orders above use every item of the Build panel', async () => {
  expect(orders[0]).toEqual(expect.arrayContaining([...offeredBuildActions()]));
});

test("the Break panel says what will happen to each target, and doesn't offer what can't happen", async () => {
  const cluster = await open();
  const effects = (tool: 'hang-container' | 'cut', name: RegExp) =>
    possibleFaults(tool)
      .filter(({ target }) => name.test(target))
      .map(effectOf);
  expect(effects('hang-container', /cart/)).toEqual(Array(2).fill('No probes, so the pod stays Ready'));
  expect(effects('cut', /containerd/)).toEqual([]);
  await cluster.kubectl('run broken --image=nginx:no-such-tag');
  await cluster.wait(3);
  expect(effects('hang-container', /broken/)).toEqual([]);
});

test.each([2])(
  'after random menu actions, the status never says that all is well in trouble (seed %i)',
  async (seed) => {
    const cluster = await open();
    const { store } = cluster;
    const { world } = store;
    const plan = await fc.sample(fc.noBias(fc.tuple(fc.nat(2), fc.nat(999), fc.nat(999), fc.constantFrom(2, 5, 14))), {
      seed,
      numRuns: 14,
    });
    const pick = <T>(all: readonly T[], at: number): T | undefined => all[at % all.length];
    for (const [menu, item, target, seconds] of plan) {
      const fault =
        pick(possibleFaults(menu === 1 ? pick(faultTools(), item)! : 'repair'), target) ??
        pick(possibleFaults('hang-container'), target);
      // A Deployment takes only one autoscaler.
      const isAllAutoscaled = names('horizontalpodautoscalers').length === names('deployments').length;
      const items = offeredBuildActions().filter((id) => id !== 'autoscaler' || !isAllAutoscaled);
      if (menu === 0) await build(cluster, pick(items, item)!);
      else if (fault) expect((await cluster.run({ type: 'fault', ...fault })).stderr).toBe('');
      await cluster.wait(seconds);
      const { facts, headline, problems } = await statusOf(store);
      const said = `${JSON.stringify(fault)}: ${headline.title}`;
      const isFailing = store.tallies.between(facts.nowUs - 1_000_000, facts.nowUs).some(({ failed }) => failed > 0);
      const isStuck = [...world.ownPods.keys(''), ...world.pendingPods.keys('')].some(
        (key) => !isReady(world.object(key)!),
      );
      if (isFailing) expect(headline.topic, said).toMatch(/problem|action/);
      if (isFailing || isStuck || facts.outage) expect(headline.title, said).not.toMatch(/^All \d+ pods are Ready/);
      expect(
        problems.map(({ cause }) => cause),
        said,
      ).not.toContain('unknown');
    }
  },
);
