// Whatever is dragged away from whichever app, the guide has steps and a result, and its reason and remedy are right.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { openOwnApp, type Tier } from '../harness/own-app.ts';
import { statusOf } from '../harness/status.ts';

const NAMES = ['web', 'api', 'db'];
const PROCESSES = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'];
const CASES = Number(process.env['CASES'] ?? 40);

const tier = fc.record({
  kind: fc.constantFrom('Deployment', 'Deployment', 'StatefulSet', 'StatefulSet', 'DaemonSet', 'Job', 'Pod'),
  replicas: fc.constantFrom(1, 1, 2, 3),
  disk: fc.constantFrom(undefined, undefined, 'standard', 'standard', 'local', 'emptyDir'),
  cpu: fc.constantFrom('50m', '50m', '900m'),
});
const scenario = fc.record({
  tiers: fc.array(tier, { minLength: 1, maxLength: 3 }),
  count: fc.integer({ min: 2, max: 5 }),
  zones: fc.constantFrom(['zone-a'], ['zone-a'], ['zone-a', 'zone-b']),
  lost: fc.oneof(
    { weight: 6, arbitrary: fc.shuffledSubarray([1, 2, 3, 4], { minLength: 1, maxLength: 3 }) },
    { weight: 1, arbitrary: fc.constantFrom('control-plane', ...PROCESSES.map((name) => `control-plane/${name}`)) },
  ),
  gapS: fc.constantFrom(1, 30, 400),
});

/** Pods that share a claim couldn't all start, which is another story. */
const workable = (one: Omit<Tier, 'name'>, at: number): Tier => ({
  ...one,
  name: NAMES[at]!,
  ...(/^(standard|local)$/.test(one.disk ?? '') &&
    one.kind !== 'StatefulSet' &&
    (one.kind === 'DaemonSet' ? { disk: undefined } : { replicas: 1 })),
});

/** What `kubectl get pods` shows when the headline is right. */
const EVIDENCE: readonly (readonly [RegExp, RegExp])[] = [
  [/can't be replaced yet|wasn't replaced|weren't replaced/, /Terminating/],
  [/can't get its disk/, /ContainerCreating/],
  [/can only run|No working node|still out of service/, /Terminating|Pending/],
  [/no room/, /Pending/],
];

/** Every node is lost, under a pod that nothing replaces. */
const EXAMPLES = (['Pod', 'DaemonSet'] as const).map((kind) => ({
  tiers: [{ kind }],
  count: 2,
  zones: ['zone-a'],
  lost: [1, 2],
  gapS: 30,
}));
const cases = [...EXAMPLES, ...(await fc.sample(scenario, { seed: 1, numRuns: CASES }))].map(
  (one, at) => [at, one] as const,
);

test.each(cases)(
  'generated app %i: %j',
  async (_, { tiers, count, zones, lost, gapS }) => {
    const { store, run, wait, kubectl } = await openOwnApp(tiers.map(workable), { count, zones });
    const targets = typeof lost === 'string' ? [lost] : [...new Set(lost.map((n) => `node-${((n - 1) % count) + 1}`))];
    async function look() {
      const status = await statusOf(store);
      const { cause, headline, sentences, body } = status.document;
      const steps = body && 'steps' in body ? body.steps : [];
      const said = [cause.text, headline, ...sentences, ...steps.map(({ text }) => text)].join('\n');
      expect(steps.length, said).toBeGreaterThan(0);
      expect(said).toMatch(/^You /);
      expect(said + JSON.stringify((await statusOf(store, 'ko')).document)).not.toMatch(
        /\{\{|undefined|NaN|stalls:|\b\w+\.(title|text|step)\b/,
      );
      return { ...status, said, last: steps.at(-1)! };
    }
    async function watch(seconds: number) {
      for (let passed = 0; passed < seconds; passed += 20) await wait(20).then(look);
      return look();
    }
    const wasServed = (await statusOf(store)).facts.users !== 'down';
    for (const target of targets) {
      await run({ type: 'fault', fault: target.includes('/') ? 'stop' : 'power-off', target });
      await wait(gapS);
    }
    let now = await watch(440);
    // Each remedy ends one cause: a confirmation for each node, its power or a new one, its taint, and a Deployment for each lone pod.
    for (let round = 0; round < 12; round++) {
      const { status, facts, footer, said, last, document } = now;
      const isStuck = !status.action!.result;
      if (isStuck) expect(last.state, said).toBe('blocked');
      if (!isStuck && !(wasServed && /down|failing/.test(facts.users))) return;
      const evidence = EVIDENCE.find(([headline]) => headline.test(document.headline))?.[1];
      if (evidence) expect(await kubectl('get pods'), said).toMatch(evidence);
      expect(footer.primary?.label, said).toMatch(
        /^(Confirm that|Add a node|Power on|Start|Remove the taint|Run \w+ in a Deployment)/,
      );
      footer.primary!.run!();
      now = await wait(1).then(() => watch(160));
    }
    expect.fail(`The remedies didn't end the outage:\n${now.said}`);
  },
  120_000,
);
