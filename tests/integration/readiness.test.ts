import { expect, test } from 'vitest';
import { workers } from '../../src/protocol/index.ts';
import { Cluster } from '../../src/simulation/cluster/cluster.ts';
import type { KubeObject } from '../../src/simulation/apimachinery/meta.ts';

const manifest = `apiVersion: v1
kind: Pod
metadata: {name: web}
spec: {containers: [{name: c, image: "nginx:1.27", readinessProbe: {httpGet: {path: /, port: 80}}}]}
`;

test('a pod with a readiness probe is seen running and not ready first, also where programs start at once', () => {
  const cluster = Cluster.create({ seed: 'readiness', topology: { ...workers({ count: 1 }), hollow: true } });
  cluster.runUntil(30_000_000);
  const seen: string[] = [];
  cluster.onCommit(({ kv }) => {
    const { status } = (kv.value ?? {}) as KubeObject;
    const ready = (status?.conditions ?? []).find((one: { type: string }) => one.type === 'Ready')?.status;
    if (kv.key === '/registry/pods/default/web' && ready) seen.push(`${status.phase} ${ready}`);
  });
  cluster.execute({ type: 'apply', manifest });
  cluster.runUntil(45_000_000);
  expect(seen).toEqual(['Pending False', 'Running False', 'Running True']);
});
