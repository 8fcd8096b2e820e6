import { expect, test } from 'vitest';
import { parseScenario } from './scenario.ts';
import { schedulerConfiguration } from './scheduler-file.ts';
import { take } from '../validation/schema.ts';

const refusal = (config: unknown) => {
  const found = take(schedulerConfiguration, config, 'kubeScheduler');
  return found.ok ? 'fine' : `${found.refusal.field}: ${found.refusal.code} ${found.refusal.limit ?? ''}`.trim();
};
const profile = (more: object) => ({ profiles: [more] });
const args = (name: string, given: object) => profile({ pluginConfig: [{ name, args: given }] });

test('what the documentation shows is accepted', () => {
  expect(
    refusal({
      apiVersion: 'kubescheduler.config.k8s.io/v1',
      kind: 'KubeSchedulerConfiguration',
      percentageOfNodesToScore: 50,
      profiles: [
        {
          schedulerName: 'default-scheduler',
          plugins: {
            score: { disabled: [{ name: 'PodTopologySpread' }], enabled: [{ name: 'NodeResourcesFit', weight: 5 }] },
          },
        },
        {
          schedulerName: 'no-scoring-scheduler',
          plugins: { preScore: { disabled: [{ name: '*' }] }, score: { disabled: [{ name: '*' }] } },
        },
      ],
    }),
  ).toBe('fine');
  expect(
    refusal(
      args('NodeResourcesFit', {
        scoringStrategy: {
          type: 'RequestedToCapacityRatio',
          resources: [{ name: 'nvidia.com/gpu', weight: 3 }],
          requestedToCapacityRatio: {
            shape: [
              { utilization: 0, score: 0 },
              { utilization: 100, score: 10 },
            ],
          },
        },
      }),
    ),
  ).toBe('fine');
});

test.each([
  [{ percentageOfNodesToScore: 101 }, 'kubeScheduler.percentageOfNodesToScore: range 0–100'],
  [{ extenders: [] }, expect.stringMatching(/^kubeScheduler\.extenders: choice /)],
  [{ podInitialBackoffSeconds: 20 }, 'kubeScheduler.podMaxBackoffSeconds: range ≥ 20'],
  [{ profiles: [{ schedulerName: 'a' }, {}] }, 'kubeScheduler.profiles[1].schedulerName: text'],
  [{ profiles: [{ schedulerName: 'a' }, { schedulerName: 'a' }] }, 'kubeScheduler.profiles[1].schedulerName: twice'],
  [
    profile({ plugins: { filters: {} } }),
    expect.stringMatching(/^kubeScheduler\.profiles\[0\]\.plugins\.filters: choice multiPoint, /),
  ],
  [
    profile({ plugins: { filter: { enabled: [{ name: 'NodeGuess' }] } } }),
    expect.stringMatching(/^kubeScheduler\.profiles\[0\]\.plugins\.filter\.enabled\[0\]\.name: choice /),
  ],
  [
    profile({ plugins: { multiPoint: { disabled: [{ name: '*' }] } } }),
    'kubeScheduler.profiles[0].plugins.multiPoint.disabled: requires queueSort.enabled: [{name: PrioritySort}]',
  ],
  [
    args('InterPodAffinity', { hardPodAffinityWeight: 200 }),
    'kubeScheduler.profiles[0].pluginConfig[0].args.hardPodAffinityWeight: range 0–100',
  ],
  [
    args('PodTopologySpread', {
      defaultConstraints: [{ maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable: 'ScheduleAnyway' }],
    }),
    'kubeScheduler.profiles[0].pluginConfig[0].args.defaultConstraints: requires defaultingType: List',
  ],
  [
    args('NodeResourcesFit', { scoringStrategy: { type: 'Best' } }),
    'kubeScheduler.profiles[0].pluginConfig[0].args.scoringStrategy.type: choice LeastAllocated, MostAllocated, RequestedToCapacityRatio',
  ],
])('%j is refused by its field', (config, words) => {
  expect(refusal(config)).toEqual(words);
});

test('a scenario has one', () => {
  const found = parseScenario({ nodes: 2, kubeScheduler: { profiles: [{ schedulerName: 'packer' }] } });
  expect(found).toMatchObject({
    ok: true,
    value: { topology: { kubeScheduler: { profiles: [{ schedulerName: 'packer' }] } } },
  });
});
