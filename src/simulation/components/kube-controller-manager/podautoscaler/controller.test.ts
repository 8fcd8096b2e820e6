import { expect, test } from 'vitest';
import { unknownPath } from '../../../apimachinery/status.ts';
import { type Anything, Bench, deployment } from '../../../../../tests/harness/controller-bench.ts';
import { defaultScaleDown, defaultScaleUp, limitPlainly, limitReplicas } from './limits.ts';
import { type Proposal, proposeReplicas } from './replicas.ts';

const START = '2025-01-01T00:00:00Z';
const pod = (name: string, ready = true, more: object = {}): Anything => ({
  metadata: { name },
  status: {
    phase: 'Running',
    startTime: START,
    conditions: [{ type: 'Ready', status: ready ? 'True' : 'False', lastTransitionTime: START }],
    ...more,
  },
});
const used = (...amounts: number[]): Map<string, Anything> =>
  new Map(amounts.map((usage, index) => [`p${index}`, { usage, timestampUs: 1_000_000_000, windowUs: 30_000_000 }]));
const requests = new Map(['p0', 'p1', 'p2', 'p3'].map((name) => [name, 100]));

test.each([
  ['twice the target: twice as many', 2, [pod('p0'), pod('p1')], used(100, 100), 4],
  ['within a tenth: as it is', 2, [pod('p0'), pod('p1')], used(54, 54), 2],
  ['half: half', 4, ['p0', 'p1', 'p2', 'p3'].map((name) => pod(name)), used(25, 25, 25, 25), 2],
  ['a pod without metrics is taken for idle when scaling up', 3, [pod('p0'), pod('p1'), pod('p2')], used(100, 100), 4],
  ['and for busy when scaling down', 3, [pod('p0'), pod('p1'), pod('p2')], used(10, 10), 3],
  ['a pending pod is idle', 2, [pod('p0'), pod('p1', false, { phase: 'Pending' })], used(100), 2],
])('%s', (_name, current, pods, usages, replicas) => {
  expect(
    proposeReplicas(
      current,
      pods,
      usages,
      requests,
      'cpu',
      { kind: 'utilization', percent: 50 },
      2_000_000_000,
    ) as Proposal,
  ).toMatchObject({ replicas });
});

const limits = (current: number, wanted: number, more: object = {}): Anything => {
  const { replicas, limited } = limitReplicas({
    current,
    wanted,
    min: 1,
    max: 50,
    recommendations: [],
    ups: [],
    downs: [],
    scaleUp: defaultScaleUp,
    scaleDown: defaultScaleDown,
    nowUs: 1_000_000_000,
    ...more,
  });
  return [replicas, limited.reason];
};

test('without a behavior: up to twice as many or four, down at once but not below what was wanted within 300 s', () => {
  const plainly = (current: number, wanted: number, more: object = {}): Anything => {
    const { replicas, limited, able } = limitPlainly({
      current,
      wanted,
      min: 1,
      max: 50,
      recommendations: [],
      nowUs: 1_000_000_000,
      ...more,
    });
    return [replicas, limited.reason, able?.reason];
  };
  expect(plainly(1, 20)).toEqual([4, 'ScaleUpLimit', undefined]);
  expect(plainly(10, 40)).toEqual([20, 'ScaleUpLimit', undefined]);
  expect(plainly(40, 60)).toEqual([50, 'TooManyReplicas', undefined]);
  expect(plainly(10, 0)).toEqual([1, 'TooFewReplicas', undefined]);
  expect(plainly(10, 2, { recommendations: [{ value: 8, atUs: 800_000_000 }] })).toEqual([
    8,
    'DesiredWithinRange',
    'ScaleDownStabilized',
  ]);
  expect(plainly(10, 2, { recommendations: [{ value: 8, atUs: 600_000_000 }] })).toEqual([
    2,
    'DesiredWithinRange',
    undefined,
  ]);
});

test('with a behavior: up by 100 % or 4 pods per 15 s, whichever is more; down at once but not below what was wanted within 300 s', () => {
  expect(limits(2, 20)).toEqual([6, 'ScaleUpLimit']);
  expect(limits(10, 40)).toEqual([20, 'ScaleUpLimit']);
  expect(limits(20, 40, { ups: [{ value: 10, atUs: 990_000_000 }] })).toEqual([20, 'ScaleUpLimit']);
  expect(limits(40, 80)).toEqual([50, 'TooManyReplicas']);
  expect(limits(10, 2)).toEqual([2, 'DesiredWithinRange']);
  expect(limits(10, 2, { recommendations: [{ value: 8, atUs: 800_000_000 }] })).toEqual([8, 'DesiredWithinRange']);
  expect(limits(10, 2, { recommendations: [{ value: 8, atUs: 600_000_000 }] })).toEqual([2, 'DesiredWithinRange']);
  expect(limits(10, 0)).toEqual([1, 'TooFewReplicas']);
});

const cpu = { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } } };

function autoscaler(name: string, metrics: readonly object[] = [cpu], more: object = {}): Anything {
  return {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name, namespace: 'default' },
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
      minReplicas: 2,
      maxReplicas: 10,
      metrics,
      ...more,
    },
  };
}

function start(...autoscalers: Anything[]): Bench {
  const bench = new Bench(['horizontalpodautoscaling', 'replicaset', 'deployment']);
  const web = deployment('web', 2) as Anything;
  web.spec.template.spec.containers[0].resources = { requests: { cpu: '100m' } };
  bench.api.put('deployments', web);
  for (const one of autoscalers) bench.api.put('horizontalpodautoscalers', one);
  bench.api.refuse = (request) =>
    request.group === 'metrics.k8s.io' ? unknownPath('get', request.group, request.resource) : undefined;
  return bench;
}

const conditions = (bench: Bench, name = 'web'): string[] =>
  (bench.api.get('horizontalpodautoscalers', `default/${name}`).status.conditions as Anything[]).map(
    ({ type, status, reason, message }) => `${type}=${status} ${reason}: ${message}`,
  );
const UNSERVED =
  'failed to get cpu utilization: unable to get metrics for resource cpu: unable to fetch metrics from resource metrics API: the server could not find the requested resource (get pods.metrics.k8s.io)';

test('an autoscaler without metrics says so, in its conditions and in two events', () => {
  const bench = start(autoscaler('web'));
  bench.run(20);
  expect(bench.events()).toContain(`Warning FailedGetResourceMetric: ${UNSERVED}`);
  expect(bench.events()).toContain(
    `Warning FailedComputeMetricsReplicas: invalid metrics (1 invalid out of 1), first error is: failed to get cpu resource metric value: ${UNSERVED}`,
  );
  expect(conditions(bench)).toEqual([
    "AbleToScale=True SucceededGetScale: the HPA controller was able to get the target's current scale",
    `ScalingActive=False FailedGetResourceMetric: the HPA was unable to compute the replica count: ${UNSERVED}`,
  ]);
});

test('a target that is not there, and two autoscalers of the same pods', () => {
  const bench = start(
    autoscaler('lost', [cpu], { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'nosuch' } }),
    autoscaler('one'),
    autoscaler('two'),
  );
  bench.run(40);
  expect(conditions(bench, 'lost')).toEqual([
    'AbleToScale=False FailedGetScale: the HPA controller was unable to get the target\'s current scale: deployments.apps "nosuch" not found',
  ]);
  expect(conditions(bench, 'two').at(-1)).toBe(
    'ScalingActive=False AmbiguousSelector: pods by selector app=web are controlled by multiple HPAs: [default/one default/two]',
  );
});

test('metrics that only an adapter could serve', () => {
  const bench = start(
    autoscaler('web', [
      { type: 'Pods', pods: { metric: { name: 'packets' }, target: { type: 'AverageValue', averageValue: '1k' } } },
    ]),
  );
  bench.run(20);
  expect(bench.events()).toContain(
    'Warning FailedGetPodsMetric: unable to get metric packets: unable to fetch metrics from custom metrics API: no custom metrics API (custom.metrics.k8s.io) registered',
  );
});
