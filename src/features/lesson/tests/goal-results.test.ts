import { expect, test } from 'vitest';
import type { WireChange } from '../../../protocol/index.ts';
import { applySummary } from '../logic/manifest/apply-summary.ts';
import { changedObjects, fileEdits } from '../logic/manifest/changes.ts';
import { isDecided, measurementsOf, untilFailure, untilSuccess } from '../logic/task-tests/measurement.ts';
import type { TestResult } from '../logic/task-tests/result.ts';
import { elapsedAt, scheduleOf } from '../logic/task-tests/schedule.ts';
import { arrangementOf } from '../page/task-tests/arrangement.ts';

function changeOf(from: object, to: object) {
  const [before, after] = [from, to].map((spec) => ({ object: { kind: 'Kind', metadata: { name: 'a' }, spec } }));
  return changedObjects([{ isByUser: true, table: 'objects', key: 'a', before, after } as unknown as WireChange])[0];
}

test('an item that is inserted or removed before others is the only change', () => {
  const [one, two] = [{ egress: [{ to: 'api' }] }, { egress: [{ to: 'db' }, { to: 'api' }] }];
  expect(changeOf(one, two)?.lines).toEqual(['+ - to: db']);
  expect(changeOf(two, one)?.lines).toEqual(['- - to: db']);
  expect(changeOf({ args: ['a'] }, { args: ['a', 'b'] })?.lines.join()).toBe('- args:,- - a,+ args:,+ - a,+ - b');
});

test('a rolling restart is named instead of its annotation', () => {
  const at = (time: string) => ({ metadata: { annotations: { 'kubectl.kubernetes.io/restartedAt': time } } });
  const restarted = { name: 'Kind a', change: 'restarted', lines: [] };
  expect(changeOf({ metadata: {} }, at('1'))).toEqual(restarted);
  expect(changeOf(at('1'), at('2'))).toEqual(restarted);
  expect(changeOf(at('1'), { ...at('2'), replicas: 2 })).toMatchObject({ change: 'changed', lines: ['+ replicas: 2'] });
});

test.each([
  [
    'networkpolicy.networking.k8s.io/a unchanged\nnetworkpolicy.networking.k8s.io/b created\n',
    'networkpolicy/b created',
  ],
  ['secret/a.b unchanged\n', 'secret/a.b unchanged'],
  ['job.batch "a" deleted\njob.batch/a replaced\n', 'job "a" deleted\njob/a replaced'],
])('the result of Apply starts with what changed: %j', (stdout, summary) => {
  expect(applySummary(stdout)).toBe(summary);
});

test("a run isn't marked as failed beside a count of zero failed requests", () => {
  const failed = { fromUs: 10, endUs: 30, failure: {}, requests: [{ atUs: 15, failed: 1 }] } as unknown as TestResult;
  const decided = (result: TestResult) => [4, 5, 20].map((us) => isDecided({ kind: 'requests' }, result, us));
  expect(decided(failed)).toEqual([false, true, true]);
  expect(decided({ ...failed, failure: undefined })).toEqual([false, false, true]);
  expect([19, 20].map((us) => isDecided({ kind: 'verdict' }, failed, us))).toEqual([false, true]);
});

test.each([
  ['has recovered', { expect: {} }, 20, 3e6],
  ['still fails', { expect: {} }, 6, 6e6],
  ['waited in vain', { expect: {}, within: '1m' }, 20, 20e6],
])('a failed run that %s stops at the moment that shows why', (_, step, seconds, stopUs) => {
  const requests = Array.from({ length: seconds }, (_, at) => ({
    atUs: (at + 1) * 1e6,
    failed: [0, 2, 9, 1][at] ?? 0,
  }));
  const endUs = seconds * 1e6;
  const run = {
    failure: { at: 0 },
    fromUs: 0,
    endUs,
    requests,
    steps: [{ fromUs: 0, endUs }],
  } as unknown as TestResult;
  expect(untilFailure({ name: '', steps: [step] }, run)).toMatchObject({ endUs: stopUs, steps: [{ endUs: stopUs }] });
});

/** A run whose steps take these many virtual ms. It starts 1 ms before the first. */
function runOf(...durations: readonly number[]): TestResult {
  let endUs = 1_000;
  const steps = durations.map((ms) => ({ fromUs: endUs, endUs: (endUs += ms * 1_000), isChecked: ms === 100 }));
  return { fromUs: 0, endUs, steps } as unknown as TestResult;
}

test.each([
  ['nothing but a condition', [runOf(0)], 2_000],
  ['one command', [runOf(100)], 2_000],
  ['two commands, with time to read the first', [runOf(100, 100)], 5_200],
  ['a sale', [runOf(0, 1, 60_000, 1, 40_000)], 10_000],
  ['a run beside a longer one', [runOf(100), runOf(120_000)], 10_000],
])('a test of %s plays forward, to the end of its longest run', (_, runs, playMs) => {
  const schedule = scheduleOf(runs);
  const times = Array.from({ length: 101 }, (_, percent) => elapsedAt(schedule, percent / 100));
  expect(schedule.at(-1)!.endMs).toBeCloseTo(playMs);
  expect([times[0], times[100]]).toEqual([0, runs.at(-1)!.endUs]);
  expect(times).toEqual(times.toSorted((one, other) => one - other));
});

test.each([
  ['history', 900, 670, false, 'rows'],
  ['capacity', 900, 670, false, 'columns'],
  ['history', 1500, 500, false, 'columns'],
  ['history', 900, 670, true, 'switch'],
  ['capacity', 390, 400, false, 'switch'],
] as const)('two runs of the %s view share a stage of %i by %i pixels', (view, width, height, isPresented, shared) => {
  expect(arrangementOf(view, { width, height }, isPresented)).toBe(shared);
});

test.each([
  ['Connection refused', 'output'],
  ['Hostname: shop-7d9f8b6c5-x2x4z', 'verdict'],
])('outputs are compared only if they differ in more than a generated name: %s', (before, kind) => {
  const run = (output: string, failure?: object) => ({ steps: [{ output }], failure }) as unknown as TestResult;
  const runs = [run(before, { at: 0 }), run('Hostname: shop-7d9f8b6c5-b7k9q')];
  expect(measurementsOf({ name: '', steps: [{ run: 'curl shop' }] }, runs)).toMatchObject([{ kind }, { kind }]);
});

test("a wrong output isn't blamed on requests that failed earlier", () => {
  const steps = [{ expect: { users: 'default/shop' } }, { run: 'nginx -v' }];
  const run = { steps: [{}, { output: 'nginx/1.29' }], requests: [{ failed: 3 }], failure: { at: 1 } };
  expect(measurementsOf({ name: '', steps } as never, [run as never])).toEqual([
    { kind: 'output', line: 'nginx/1.29' },
  ]);
});

test("a solved goal's test ends where it had failed, before it breaks something else", () => {
  const steps = [{ run: 'curl shop' }, 'kubectl cordon node-1'];
  const passed = { fromUs: 0, endUs: 9, steps: [{ endUs: 5 }, { endUs: 9 }], commands: [{ atUs: 0 }, { atUs: 5 }] };
  const shown = untilSuccess({ name: '', steps }, { failure: { at: 0 } } as never, passed as never);
  expect(shown).toMatchObject({ endUs: 5, commands: [{ atUs: 0 }] });
});

test('a number that is set to its default is listed with that value', () => {
  const [before, after] = [5, 30].map((seconds) => ({ terminationGracePeriodSeconds: seconds }));
  expect(changeOf(before!, after!)?.lines).toEqual([
    '- terminationGracePeriodSeconds: 5',
    '+ terminationGracePeriodSeconds: 30',
  ]);
});

test('of a script, only the lines that changed are listed', () => {
  const [before, after] = ['abcdefg', 'abcXdefg'].map((lines) => ({ args: [[...lines].join('\n')] }));
  expect(changeOf(before!, after!)?.lines).toEqual(['+   X']);
});

test('removing a terminating object is a forced deletion, unless the learner created it', () => {
  const [running, terminating] = [{}, { deletionTimestamp: 'now' }].map((more) => ({
    object: { kind: 'Pod', metadata: { name: 'db-1', ...more } },
  }));
  const changesIn = (...versions: unknown[]) =>
    changedObjects(
      versions
        .slice(1)
        .map(
          (after, at) =>
            ({ isByUser: true, table: 'objects', key: 'a', before: versions[at], after }) as unknown as WireChange,
        ),
    ).map(({ change }) => change);
  expect(changesIn(terminating, null)).toEqual(['forced']);
  expect(changesIn(terminating, terminating, null)).toEqual(['forced']);
  expect(changesIn(terminating, terminating)).toEqual([]);
  expect(changesIn(running, terminating, null)).toEqual(['deleted']);
  const held = { object: { kind: 'Pod', metadata: { ...terminating!.object.metadata, finalizers: ['a'] } } };
  expect(changesIn(held, null)).toEqual(['deleted']);
  expect(changesIn(null, running, terminating, null)).toEqual([]);
});

test("a file's edit is listed unless an object's change shows it", () => {
  const file = (replicas: number, tag: string) =>
    `spec:\n  replicas: ${replicas}\n  containers:\n  - image: nginx:${tag}`;
  const scaled = [changeOf({ replicas: 5 }, { replicas: 2 })!];
  expect(fileEdits(file(5, '1.27'), file(2, '1.28'), scaled)).toEqual(['- image: nginx:1.27', '+ image: nginx:1.28']);
  expect(fileEdits(file(5, '1.27'), `${file(2, '1.27')}\n`, scaled)).toEqual([]);
});
