import { freshSession, LATEST_VERSION, workers } from '../../src/protocol/index.ts';
import { openRun } from './session-run.ts';

/** One node with 4 CPUs, 8 GiB, DNS and metrics, and shorthands for running pods on it and reading their usage. */
export function openNode() {
  const topology = { ...workers({ count: 1, dns: true }), metrics: true, kubernetesVersion: LATEST_VERSION };
  const { cluster, answer, shell } = openRun(freshSession('1', topology), 30_000);
  const pod = (name: string, containers: object[], spec = {}) => {
    const named = containers.map((container, at) => ({ name: `c${at}`, ...container }));
    const manifest = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, labels: { name } },
      spec: { containers: named, ...spec },
    };
    const { exitCode, stderr } = answer({ type: 'apply', manifest: JSON.stringify(manifest) });
    if (exitCode !== 0) throw new Error(stderr);
  };
  /** The millicores and MiB of the first pod that `kubectl top pod` lists. */
  const top = (args: string) => {
    const [, cpu, memory] = shell(`kubectl top pod --no-headers ${args}`)
      .split(/\s+/)
      .map((cell) => parseInt(cell));
    return { cpu: cpu!, memory: memory! };
  };
  const status = (name: string) => JSON.parse(shell(`kubectl get pod ${name} -o json`)).status.containerStatuses[0];
  return { cluster, answer, shell, pod, top, status, wait: (seconds: number) => cluster.advance(seconds * 1_000_000) };
}
