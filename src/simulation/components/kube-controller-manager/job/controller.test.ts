import { expect, test } from 'vitest';
import { type Anything, Bench } from '../../../../../tests/harness/controller-bench.ts';
import type { PodObject } from '../pod-state.ts';
import { firstPending, formatIndexes, parseIndexes } from './indexes.ts';
import { finishedUs } from './objects.ts';
import { backoffRemainingUs } from './verdict.ts';

const job = (spec: object = {}): Anything => ({
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name: 'work', namespace: 'default' },
  spec: {
    completions: 1,
    parallelism: 1,
    backoffLimit: 6,
    completionMode: 'NonIndexed',
    podReplacementPolicy: 'TerminatingOrFailed',
    selector: { matchLabels: { job: 'work' } },
    template: {
      metadata: { labels: { job: 'work' } },
      spec: { restartPolicy: 'Never', containers: [{ name: 'c', image: 'busybox' }] },
    },
    ...spec,
  },
});

function start(spec: object = {}): Bench {
  const bench = new Bench(['job']);
  bench.api.put('jobs', job(spec));
  bench.run(1);
  return bench;
}

/** Terminates up to `count` running pods. */
function end(bench: Bench, phase: string, count = 1000, exitCode = 1): void {
  let left = count;
  for (const [key, pod] of [...bench.api.store('pods')])
    if (!['Succeeded', 'Failed'].includes(pod.status.phase) && !pod.metadata.deletionTimestamp && left-- > 0)
      bench.api.change('pods', key, (old) => ({
        ...old,
        status: {
          phase,
          containerStatuses: [{ name: 'c', state: { terminated: { exitCode: phase === 'Failed' ? exitCode : 0 } } }],
        },
      }));
  bench.run(3);
}

const status = (bench: Bench): Anything => bench.api.get('jobs', 'default/work').status;
const conditions = (bench: Bench): string[] =>
  (status(bench).conditions ?? []).map((one: Anything) => `${one.type}=${one.status} ${one.reason}`);

test('a job runs its pods side by side until enough succeeded, each counted once', () => {
  const bench = start({ completions: 5, parallelism: 2 });
  expect(status(bench)).toMatchObject({ active: 2 });
  for (let i = 0; i < 3; i++) end(bench, 'Succeeded');
  expect(bench.api.all('pods')).toHaveLength(5);
  expect(status(bench)).toMatchObject({ succeeded: 5, uncountedTerminatedPods: {} });
  expect(conditions(bench)).toEqual(['SuccessCriteriaMet=True CompletionsReached', 'Complete=True CompletionsReached']);
  expect(bench.api.all('pods').flatMap((pod) => pod.metadata.finalizers ?? [])).toEqual([]);
  expect(bench.events().at(-1)).toBe('Normal Completed: Job completed');
});

test('failed pods are replaced after 10 s, 20 s …; beyond the limit the job fails', () => {
  const bench = start({ backoffLimit: 2 });
  end(bench, 'Failed');
  expect(bench.api.all('pods')).toHaveLength(1);
  bench.run(10);
  expect(bench.api.all('pods')).toHaveLength(2);
  end(bench, 'Failed');
  bench.run(10);
  expect(bench.api.all('pods')).toHaveLength(2);
  bench.run(10);
  expect(bench.api.all('pods')).toHaveLength(3);
  end(bench, 'Failed');
  expect(conditions(bench)).toEqual(['FailureTarget=True BackoffLimitExceeded', 'Failed=True BackoffLimitExceeded']);
  expect(status(bench)).toMatchObject({ failed: 3 });
  expect(bench.events().at(-1)).toBe('Warning BackoffLimitExceeded: Job has reached the specified backoff limit');
});

test('an indexed job gives each index one success', () => {
  const bench = start({ completions: 3, parallelism: 3, completionMode: 'Indexed' });
  const indexes = bench.api
    .all('pods')
    .map((pod) => pod.metadata.annotations['batch.kubernetes.io/job-completion-index']);
  expect(indexes).toEqual(['0', '1', '2']);
  end(bench, 'Failed', 1);
  end(bench, 'Succeeded');
  expect(status(bench)).toMatchObject({ completedIndexes: '1,2', succeeded: 2 });
  bench.run(20);
  end(bench, 'Succeeded');
  expect(status(bench)).toMatchObject({ completedIndexes: '0-2', succeeded: 3 });
  expect(conditions(bench)).toContain('Complete=True CompletionsReached');
});

test('suspending deletes the pods and counts none as failed; resuming starts anew', () => {
  const bench = start({ completions: 2, parallelism: 2 });
  const suspend = (on: boolean): void => {
    bench.api.change('jobs', 'default/work', (old) => ({ ...old, spec: { ...old.spec, suspend: on } }));
    bench.run(3);
  };
  suspend(true);
  expect(bench.api.all('pods')).toEqual([]);
  expect(status(bench)).toMatchObject({ conditions: [{ type: 'Suspended', status: 'True' }] });
  expect(status(bench).failed ?? 0).toBe(0);
  suspend(false);
  expect(bench.api.all('pods')).toHaveLength(2);
});

test('a failure policy fails the job at once or ignores the pod', () => {
  const policy = {
    rules: [
      { action: 'FailJob', onExitCodes: { operator: 'In', values: [42] } },
      { action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget' }] },
    ],
  };
  const bench = start({ podFailurePolicy: policy, podReplacementPolicy: 'Failed' });
  end(bench, 'Failed', 1, 42);
  expect(conditions(bench)).toContain('Failed=True PodFailurePolicy');
  expect(status(bench).conditions[1].message).toMatch(
    /^Container c for pod default\/work-\d+ failed with exit code 42 matching FailJob rule at index 0$/,
  );
});

test('with a limit per index one index can give up while the others go on', () => {
  const bench = start({
    completions: 2,
    parallelism: 2,
    completionMode: 'Indexed',
    backoffLimitPerIndex: 1,
    backoffLimit: 2147483647,
  });
  const counts = (): string[] =>
    bench.api
      .all('pods')
      .map(
        ({ metadata }) =>
          `${metadata.annotations['batch.kubernetes.io/job-completion-index']}:${metadata.annotations['batch.kubernetes.io/job-index-failure-count']}`,
      );
  end(bench, 'Failed', 1);
  expect(bench.api.all('pods')[0].metadata.finalizers).toHaveLength(1);
  expect(status(bench).failed ?? 0).toBe(0);
  bench.run(10);
  expect(counts()).toEqual(['0:0', '1:0', '0:1']);
  end(bench, 'Succeeded', 1);
  expect(status(bench)).toMatchObject({ failed: 1, completedIndexes: '1' });
  end(bench, 'Failed', 1);
  expect(status(bench)).toMatchObject({ failed: 2, failedIndexes: '0' });
  expect(conditions(bench)).toEqual(['FailureTarget=True FailedIndexes', 'Failed=True FailedIndexes']);
  expect(bench.api.all('pods').flatMap((pod) => pod.metadata.finalizers ?? [])).toEqual([]);
});

test('too many failed indexes fail the job, and a rule can give an index up at once', () => {
  const policy = { rules: [{ action: 'FailIndex', onExitCodes: { operator: 'In', values: [42] } }] };
  const bench = start({
    completions: 3,
    parallelism: 3,
    completionMode: 'Indexed',
    backoffLimitPerIndex: 5,
    maxFailedIndexes: 1,
    backoffLimit: 2147483647,
    podFailurePolicy: policy,
  });
  end(bench, 'Failed', 1, 42);
  expect(status(bench)).toMatchObject({ failedIndexes: '0', active: 2 });
  end(bench, 'Failed', 1, 42);
  expect(conditions(bench)).toContain('Failed=True MaxFailedIndexesExceeded');
});

test('a success policy ends the job before all indexes are done', () => {
  const bench = start({
    completions: 4,
    parallelism: 4,
    completionMode: 'Indexed',
    successPolicy: { rules: [{ succeededIndexes: '2-3', succeededCount: 1 }] },
  });
  end(bench, 'Succeeded', 2);
  expect(conditions(bench)).toEqual([]);
  end(bench, 'Succeeded', 1);
  bench.killPods();
  bench.run(3);
  expect(conditions(bench)).toEqual(['SuccessCriteriaMet=True SuccessPolicy', 'Complete=True SuccessPolicy']);
  expect(status(bench)).toMatchObject({ succeeded: 3, completedIndexes: '0-2' });
  expect(status(bench).conditions[0].message).toBe('Matched rules at index 0');
});

test('a failure that a policy ignores is not counted', () => {
  const policy = { rules: [{ action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget' }] }] };
  const bench = start({ podFailurePolicy: policy, podReplacementPolicy: 'Failed', backoffLimit: 0 });
  const [pod] = bench.api.all('pods');
  bench.api.change('pods', `default/${pod.metadata.name}`, (old) => ({
    ...old,
    status: { phase: 'Failed', conditions: [{ type: 'DisruptionTarget', status: 'True' }] },
  }));
  bench.run(15);
  expect(status(bench).failed ?? 0).toBe(0);
  expect(conditions(bench)).toEqual([]);
  expect(bench.api.all('pods')).toHaveLength(2);
});

test('past its deadline a job is stopped', () => {
  const bench = start({ activeDeadlineSeconds: 20 });
  bench.run(22);
  expect(conditions(bench)[0]).toBe('FailureTarget=True DeadlineExceeded');
  expect(status(bench)).toMatchObject({ failed: 1 });
  expect(bench.api.all('pods')).toEqual([]);
  bench.run(3);
  expect(conditions(bench)[1]).toBe('Failed=True DeadlineExceeded');
  expect(status(bench)).toMatchObject({ failed: 1 });
});

test('what a failed job leaves running counts as failed', () => {
  const bench = start({ completions: 3, parallelism: 3, backoffLimit: 0 });
  end(bench, 'Failed', 1);
  bench.killPods();
  bench.run(3);
  expect(conditions(bench)).toContain('Failed=True BackoffLimitExceeded');
  expect(status(bench)).toMatchObject({ failed: 3 });
});

test('a smaller indexed job lets go of the indexes that it no longer has', () => {
  const bench = start({ completions: 4, parallelism: 4, completionMode: 'Indexed' });
  bench.runPods();
  bench.api.change('jobs', 'default/work', (old) => ({
    ...old,
    metadata: { ...old.metadata, generation: 2 },
    spec: { ...old.spec, completions: 2, parallelism: 2 },
  }));
  bench.run(2);
  const left = bench.api.all('pods').filter((pod) => !pod.metadata.deletionTimestamp);
  expect(left.map((pod) => pod.metadata.annotations['batch.kubernetes.io/job-completion-index'])).toEqual(['0', '1']);
});

test('a job that was suspended begins its time anew', () => {
  const bench = start({ activeDeadlineSeconds: 60 });
  const before = status(bench).startTime;
  const suspend = (on: boolean): void => {
    bench.api.change('jobs', 'default/work', (old) => ({ ...old, spec: { ...old.spec, suspend: on } }));
    bench.run(50);
  };
  suspend(true);
  expect(status(bench).startTime).toBe(before);
  suspend(false);
  expect(status(bench).startTime > before).toBe(true);
  expect(conditions(bench)).toEqual(['Suspended=False JobResumed']);
});

test('sets of indexes as text', () => {
  expect(formatIndexes(new Set([4, 0, 1, 2, 7, 8]))).toBe('0-2,4,7,8');
  expect([...parseIndexes('0-2,4', 4)]).toEqual([0, 1, 2]);
  expect(firstPending(5, new Set([0]), new Set([2]), 2)).toEqual([1, 3]);
});

test('the wait doubles from 10 s to 10 min', () => {
  expect([0, 1, 2, 3, 7, 20].map((failures) => backoffRemainingUs({ failures, lastUs: 0 }, 0) / 1e6)).toEqual([
    0, 10, 20, 40, 600, 600,
  ]);
});

test('a Job that is deleted while it runs lets its pods go', () => {
  const bench = start({ completions: 2, parallelism: 2 });
  bench.api.remove('jobs', 'default/work');
  for (const key of [...bench.api.store('pods').keys()]) bench.api.remove('pods', key);
  bench.run(3);
  expect(bench.api.all('pods')).toEqual([]);
});

test('a Job that somebody else manages is left alone', () => {
  const bench = start({ managedBy: 'example.com/queue' });
  expect(bench.api.all('pods')).toEqual([]);
  expect(status(bench)).toBeUndefined();
});

test('a pod that is asked to end has its replacement 10 s after that, however long it may take', () => {
  const pod = (status: object): PodObject =>
    ({
      metadata: {
        creationTimestamp: '2025-01-01T00:00:00Z',
        deletionTimestamp: '2025-01-01T00:01:30Z',
        deletionGracePeriodSeconds: 30,
      },
      status,
    }) as PodObject;
  const ended = { state: { terminated: { finishedAt: '2025-01-01T00:01:10Z' } } };
  expect(finishedUs(pod({}), 0)).toBe(60_000_000);
  expect(finishedUs(pod({ containerStatuses: [ended, { state: { running: {} } }] }), 0)).toBe(60_000_000);
  expect(finishedUs(pod({ containerStatuses: [ended] }), 0)).toBe(70_000_000);
});
