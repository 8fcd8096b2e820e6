import { expect, test } from 'vitest';
import type { WireChange } from '../../../protocol/index.ts';
import { applySummary } from '../logic/manifest/apply-summary.ts';
import { changedObjects, fileEdits } from '../logic/manifest/changes.ts';
import { isDecided, measurementsOf, untilSuccess } from '../logic/task-tests/measurement.ts';
import type { TestResult } from '../logic/task-tests/result.ts';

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
  const failed = { fromUs: 10, failure: {}, requests: [{ atUs: 15, failed: 1 }] } as unknown as TestResult;
  const decided = (result: TestResult) => [4, 5, Infinity].map((us) => isDecided({ kind: 'requests' }, result, us));
  expect(decided(failed)).toEqual([false, true, true]);
  expect(decided({ ...failed, failure: undefined })).toEqual([false, false, true]);
  expect(isDecided({ kind: 'verdict' }, failed, 0)).toBe(true);
});

test.each([
  ['Connection refused', 'output'],
  ['Hostname: shop-7d9f8b6c5-x2x4z', 'verdict'],
])('outputs are compared only if they differ in more than a generated name: %s', (before, kind) => {
  const run = (output: string, failure?: object) => ({ steps: [{ output }], failure }) as unknown as TestResult;
  const runs = [run(before, { at: 0 }), run('Hostname: shop-7d9f8b6c5-b7k9q')];
  expect(measurementsOf({ name: '', steps: [{ run: 'curl shop' }] }, runs)).toMatchObject([{ kind }, { kind }]);
});

test("a solved goal's test ends where it had failed, before it breaks something else", () => {
  const steps = [{ run: 'curl shop' }, 'kubectl cordon node-1'];
  const passed = { fromUs: 0, endUs: 9, steps: [{ endUs: 5 }, { endUs: 9 }], commands: [{ atUs: 0 }, { atUs: 5 }] };
  const shown = untilSuccess({ name: '', steps }, { failure: { at: 0 } } as never, passed as never);
  expect(shown).toMatchObject({ endUs: 5, commands: [{ atUs: 0 }] });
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
  expect(changesIn(null, running, terminating, null)).toEqual([]);
});

test("a file's edit is listed unless an object's change shows it", () => {
  const file = (replicas: number, tag: string) =>
    `spec:\n  replicas: ${replicas}\n  containers:\n  - image: nginx:${tag}`;
  const scaled = [changeOf({ replicas: 5 }, { replicas: 2 })!];
  expect(fileEdits(file(5, '1.27'), file(2, '1.28'), scaled)).toEqual(['- image: nginx:1.27', '+ image: nginx:1.28']);
  expect(fileEdits(file(5, '1.27'), `${file(2, '1.27')}\n`, scaled)).toEqual([]);
});
