import { describe, expect, it } from 'vitest';
import { timingFields, workers } from '../../../protocol/index.ts';
import { defaultControllerManagerConfig } from '../../components/kube-controller-manager/options.ts';
import { defaultConfig } from '../../components/kubelet/options.ts';
import { defaultNetworkOptions } from '../../engine/index.ts';
import { Cluster } from '../cluster.ts';
import {
  controllerManagerSettings,
  electionSettings,
  kubeletSettings,
  networkSettings,
  schedulerSettings,
} from './settings.ts';

const SECOND_US = 1_000_000;
const usual = Object.fromEntries(Object.entries(timingFields).map(([name, { usual }]) => [name, usual]));

it('every timing at its usual value changes nothing', () => {
  expect({ ...defaultConfig, ...kubeletSettings(usual) }).toEqual(defaultConfig);
  expect({ ...defaultControllerManagerConfig, ...controllerManagerSettings(usual) }).toEqual(
    defaultControllerManagerConfig,
  );
  expect(networkSettings(usual)).toEqual(defaultNetworkOptions);
  expect(electionSettings(usual)).toEqual({
    leaseDurationUs: 15_000_000,
    renewDeadlineUs: 10_000_000,
    retryPeriodUs: 2_000_000,
  });
  expect(schedulerSettings(usual)).toEqual({ podInitialBackoffSeconds: 1, podMaxBackoffSeconds: 10 });
});

describe('a cluster', () => {
  it('hears sooner of a dead node when it is told to', () => {
    const topology = {
      ...workers({ count: 2 }),
      timings: { nodeMonitorGracePeriodMs: 12_000, nodeMonitorPeriodMs: 1_000, nodeLeaseDurationSeconds: 8 },
    };
    const cluster = Cluster.create({ seed: 'settings', topology });
    cluster.runUntil(30 * SECOND_US);
    cluster.execute({ type: 'fault', fault: 'power-off', target: 'node-1' });
    const ready = () =>
      cluster.object('nodes/node-1')!.status.conditions.find(({ type }: { type: string }) => type === 'Ready').status;
    cluster.runUntil(38 * SECOND_US);
    expect(ready()).toBe('True');
    cluster.runUntil(46 * SECOND_US);
    expect(ready()).toBe('Unknown');
  });

  it('gives out its GPUs, and no more', () => {
    const topology = {
      ...workers({ count: 1 }),
      nodes: [{ name: 'gpu', zone: 'a', cpu: '8', memory: '32Gi', extended: { 'nvidia.com/gpu': 2 } }],
    };
    const cluster = Cluster.create({ seed: 'settings', topology });
    cluster.runUntil(30 * SECOND_US);
    expect(cluster.object('nodes/gpu')!.status.allocatable).toMatchObject({ 'nvidia.com/gpu': '2' });
    for (const name of ['first', 'second']) {
      cluster.execute(
        {
          type: 'apply',
          manifest: `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}}\nspec: {containers: [{name: c, image: nginx, resources: {limits: {nvidia.com/gpu: 2}}}]}`,
        },
        ({ stderr }) => expect(stderr).toBe(''),
      );
      cluster.runUntil(cluster.nowUs + 20 * SECOND_US);
    }
    expect(cluster.object('pods/default/first')!.status.phase).toBe('Running');
    expect(cluster.object('pods/default/second')!.status.conditions[0].message).toContain(
      '1 Insufficient nvidia.com/gpu',
    );
  });
});
