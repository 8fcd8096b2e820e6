import { expect, onTestFinished, test } from 'vitest';
import { RealClient } from './client.ts';
import { missingRequirement } from './requirements.ts';
import { ServedCluster } from './served-cluster.ts';

/** These use the machine's clock, an informer, and one goroutine for each pod. */
const commands = [
  'create deployment web --image=nginx:1.27 --replicas=4',
  'wait deployment/web --for=condition=Available',
  'rollout restart deployment/web',
  'rollout status deployment/web',
  'wait deployment/web --for=condition=Available',
  'drain node-0 --ignore-daemonsets',
];

/** Returns the pods and the virtual time at the end. */
async function runCommands(cluster: ServedCluster): Promise<{ pods: string; endMs: number }> {
  const client = new RealClient(cluster);
  onTestFinished(() => client.close());
  const kubectl = async (line: string): Promise<string> => {
    const { exitCode, stdout, stderr } = await client.run({ program: 'kubectl', args: line.split(' ') });
    expect(exitCode, stderr).toBe(0);
    return stdout;
  };
  await client.begin(3);
  for (const line of commands) await kubectl(line);
  return { pods: await kubectl('get pods -o yaml'), endMs: await cluster.nowMs() };
}

test.skipIf(missingRequirement(true) !== undefined)(
  'a real kubectl leaves the cluster in the same state in every run',
  { timeout: 180_000 },
  async () => {
    const cluster = await ServedCluster.create();
    onTestFinished(() => cluster.close());
    const first = await runCommands(cluster);
    expect(first.pods).toContain('kubectl.kubernetes.io/restartedAt: "2025-01-01T');
    expect(await runCommands(cluster)).toEqual(first);
  },
);
