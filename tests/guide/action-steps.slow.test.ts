import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { faultTools } from '../../src/app/kit/faults/menus.ts';
import { actionName } from '../../src/app/kit/steps/names.ts';
import { stepsOf } from '../../src/app/guide/status/steps/waits.ts';
import { wordsOfAction } from '../../src/app/guide/status/choose.ts';
import { possibleFaults } from '../../src/app/kit/faults/index.ts';
import { minikubeCluster, workers, type Topology } from '../../src/protocol/scenarios/topology.ts';
import { startCluster } from '../harness/random-cluster.ts';
import { statusOf } from '../harness/status.ts';

const topologies: Readonly<Record<string, Topology>> = {
  plain: workers({ count: 3, storage: true, metrics: true }),
  cloud: workers({ count: 3, cloud: true, dns: true }),
  replicated: workers({ count: 3, replicas: 3 }),
  minikube: minikubeCluster,
  large: workers({ count: 70, hollow: true }),
};

const template = (name: string) => ({
  selector: { matchLabels: { app: name } },
  template: { metadata: { labels: { app: name } }, spec: { containers: [{ name, image: 'nginx:1.27' }] } },
});
const manifestOf = (kind: string, name: string): string =>
  JSON.stringify({ apiVersion: 'apps/v1', kind, metadata: { name }, spec: template(name) });

/** `POD`, `NODE` and `N` are filled in. Many of them fail or change nothing, as a user's do. */
const LINES = [
  'create deployment web --image=nginx:1.27 --replicas=N',
  'scale deployment web --replicas=N',
  'scale statefulset db --replicas=N',
  'set image deployment/web nginx=nginx:1.28',
  'set image deployment/web nginx=nginx:oops',
  'rollout undo deployment/web',
  'rollout restart statefulset/db',
  'rollout restart daemonset/agent',
  'rollout pause deployment/web',
  'rollout resume deployment/web',
  'delete deployment web --wait=false',
  'delete replicasets --all --cascade=orphan --wait=false',
  'delete pod POD --wait=false',
  'delete pod POD --force --grace-period=0',
  'delete pods --all --wait=false',
  'delete jobs --all --wait=false',
  'label pod POD app-',
  'run onceN --image=busybox --restart=Never -- true',
  'run badN --image=busybox -- false',
  'create job jobN --image=busybox -- sleep N',
  'expose deployment web --port=80 --name=lb --type=LoadBalancer',
  'delete service lb --wait=false',
  'autoscale deployment web --min=2 --max=5 --cpu-percent=50',
  'delete hpa web',
  'drain NODE --ignore-daemonsets --force --timeout=2s',
  'uncordon NODE',
  'taint node NODE broken=yes:NoExecute',
  'taint node NODE broken-',
  'delete node NODE --wait=false',
];

const SEEDS = 2;
const runs = Object.keys(topologies).flatMap((name) =>
  Array.from({ length: SEEDS }, (_, seed) => [name, seed] as const),
);

test.each(runs)(
  'random actions in the %s cluster have whole sentences and final results (seed %i)',
  async (name, seed) => {
    const cluster = await startCluster(topologies[name]);
    onTestFinished(() => cluster.close());
    const { store } = cluster;
    await cluster.wait(60);
    await cluster.kubectl('create deployment web --image=nginx:1.27 --replicas=3');
    await cluster.kubectl('expose deployment web --port=80');
    await cluster.apply(manifestOf('StatefulSet', 'db'));
    if (name !== 'large') await cluster.apply(manifestOf('DaemonSet', 'agent'));
    const pick = <T>(all: readonly T[], at: number): T | undefined => all[at % all.length];
    const named = (prefix: string, at: number): string =>
      pick(
        [...store.world.tables.objects.keys()].filter((key) => key.startsWith(prefix)),
        at,
      )?.slice(prefix.length) ?? 'none';
    const move = fc.tuple(fc.nat(9), fc.nat(999), fc.nat(999), fc.constantFrom(0.003, 0.3, 2, 12, 70, 330));
    const results = new Map<number, string>();
    for (const [kind, which, target, seconds] of await fc.sample(fc.noBias(move), { seed, numRuns: 30 })) {
      const fault = pick(possibleFaults(kind === 0 ? pick(faultTools(), which)! : 'repair'), target);
      const line = pick(LINES, which)!
        .replace('POD', named('pods/default/', target))
        .replace('NODE', named('nodes/', target))
        .replace(/N\b/g, String(target % 5));
      if (kind < 3 && fault) void store.act({ type: 'fault', ...fault });
      else if (kind === 3) void store.act({ type: 'traffic', service: 'web', requestsPerSecond: target % 30 });
      else void store.act({ type: 'kubectl', line }).catch(() => undefined);
      await cluster.wait(0.001);
      await cluster.wait(seconds);
      const { facts, headline } = await statusOf(store);
      expect(headline.title).not.toBe('');
      for (const action of facts.actions)
        for (const language of ['en', 'ko'] as const) {
          const steps = stepsOf(action, facts, { language }).map(({ text }) => text);
          const said = [
            actionName(action, { language }),
            ...Object.values(wordsOfAction(action, facts, language)),
            ...steps,
          ].join('\n');
          expect(said).not.toMatch(
            /\{\{|undefined|NaN|\([가를는와으]\)|\b(step|stored|wait|blocked|name|fault)\.\w|\S  \S|\*\*\*\*| \./,
          );
          expect(steps.length, said).toBeLessThanOrEqual(7);
          if (action.closedUs === undefined || language === 'ko') continue;
          expect(said).toBe(results.get(action.id) ?? said);
          results.set(action.id, said);
        }
    }
    expect(results.size).toBeGreaterThan(3);
  },
);
