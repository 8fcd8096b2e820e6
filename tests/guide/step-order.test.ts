import { expect, onTestFinished, test } from 'vitest';
import { listedSteps } from '../../src/app/kit/steps/steps.ts';
import { actionsOf } from '../../src/app/state/queries/actions.ts';
import { openShop, statusOf } from '../harness/status.ts';

const workload = (kind: string, name: string, replicas: number): string =>
  JSON.stringify({
    apiVersion: 'apps/v1',
    kind,
    metadata: { name },
    spec: {
      ...(kind !== 'DaemonSet' && { replicas }),
      selector: { matchLabels: { app: name } },
      template: { metadata: { labels: { app: name } }, spec: { containers: [{ name, image: 'nginx:1.27' }] } },
      ...(kind === 'StatefulSet' && {
        volumeClaimTemplates: [
          {
            metadata: { name: 'data' },
            spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
          },
        ],
      }),
    },
  });

const tiers = [workload('Deployment', 'web', 2), workload('Deployment', 'api', 2), workload('StatefulSet', 'db', 1)];

test.each([
  ['three tiers', tiers],
  ['three tiers and a DaemonSet', [...tiers, workload('DaemonSet', 'logs', 0)]],
])('no step counts a pod that a later step creates: %s', async (_, manifests) => {
  const cluster = await openShop();
  onTestFinished(() => cluster.close());
  await cluster.apply(manifests.join('\n---\n'));
  for (const seconds of [0.01, 0.1, 1, 5, 40]) {
    await cluster.wait(seconds);
    const steps = listedSteps(actionsOf(cluster.store.world).at(-1)!);
    for (const [at, { objects, atUs }] of steps.entries()) {
      const later = steps.slice(at + 1).flatMap((step) => (step.kind === 'created' ? step.objects : []));
      expect(objects.filter((key) => later.includes(key))).toEqual([]);
      expect(atUs).toBeGreaterThanOrEqual(steps[at - 1]?.atUs ?? 0);
    }
  }
  expect((await statusOf(cluster.store)).steps.join('\n')).toMatch(/creates db-0\n[^]*Scheduler assigns \d pods/);
});
