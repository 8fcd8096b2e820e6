import { existsSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { RealClient } from './kubectl/client.ts';
import { missingRequirement } from './kubectl/requirements.ts';
import { KubectlRunner } from './kubectl/runner.ts';
import { ServedCluster } from './kubectl/served-cluster.ts';
import { pageResult } from './page-result.ts';
import { PageRunner } from './page-runner.ts';

/** The loop delays the watch, as a busy machine would. In real time, the watch would miss the ConfigMap. */
const page = `# nodes: 1

$ (for ((i = 0; i < 200000; i++)); do :; done; timeout 1 kubectl get configmaps --watch-only -o name; echo $?) & sleep 0.05; kubectl create configmap late >/dev/null; wait
----
configmap/late
124
`;

describe('a page gives the same result when a command starts late', () => {
  test.skipIf(!existsSync('/bin/bash'))('with the built-in kubectl', async () => {
    const runner = new PageRunner(import.meta.dirname);
    onTestFinished(() => runner.close());
    expect(pageResult('late', await runner.page(page))).toEqual({ name: 'late' });
  });

  test.skipIf(missingRequirement(true) !== undefined)('with a real kubectl', async () => {
    const cluster = await ServedCluster.create();
    const client = new RealClient(cluster);
    const runner = new KubectlRunner(client, import.meta.dirname);
    onTestFinished(async () => {
      runner.close();
      client.close();
      await cluster.close();
    });
    expect(pageResult('late', await runner.page(page))).toEqual({ name: 'late' });
  });
});
