import { beforeAll, expect, test } from 'vitest';
import { lessonAt } from '../../../../tests/harness/lessons.ts';
import { fieldsRead } from '../logic/conditions/wrong-field.ts';
import { differingLines } from '../logic/graded/differences.ts';
import { TaskCluster } from '../logic/graded/task-cluster.ts';
import type { Action } from '../logic/schema.ts';
import { lessonFor } from '../logic/student.ts';
import { explain } from '../page/task-tests/explain.ts';
import { taskTestsTexts } from '../text/index.ts';

beforeAll(() => taskTestsTexts.load());
const exam = lessonFor(lessonAt('lessons/exam-cka.md'), 'Ada');

/** Reviews the model answer with one mistake in it. */
function reviewOf(id: string, right: string, wrong: string) {
  const at = exam.steps.findIndex((step) => step.id === id);
  const [task, { solution, tests }] = [new TaskCluster(exam, at), exam.steps[at]!];
  for (const action of JSON.parse(JSON.stringify(solution).replace(right, wrong)) as Action[]) task.perform(action);
  const {
    start: { session },
    cluster,
  } = task;
  const work = {
    startUs: session.playheadUs,
    endUs: cluster.nowUs,
    commands: cluster.session.commands.slice(session.commands.length),
  };
  const { score, run } = new TaskCluster(exam, at).review(work);
  expect(score.points).toBe(task.score().points);
  const { failure, evidence, index } = score.criteria.find(({ passed }) => !passed)!;
  const step = failure ? tests[index]!.steps[failure.at]! : '';
  return { ...run, text: explain(failure ?? { mismatch: evidence!, values: {} }, step, 'en').sentence.text };
}

test('a missing permission is named, beside those that were granted', () => {
  const { text, grants } = reviewOf('rbac', 'get, patch, update', 'get');
  expect(text).toBe(
    "`system:serviceaccount:amber:releaser` isn't allowed to `patch deployments/scale` in the namespace `amber`.",
  );
  expect(grants.map(({ namespace, rules }) => [namespace, rules.at(-1)])).toEqual([
    ['amber', { resources: 'deployments.apps/scale', verbs: 'get' }],
    [undefined, { resources: 'nodes', verbs: 'list' }],
  ]);
});

test('both default classes are named', () => {
  expect(reviewOf('storage-class', 'kubectl annotate', 'echo').text).toBe(
    'In `storageclass/standard` and `storageclass/keeper`, `storageclass.kubernetes.io/is-default-class` is `true`.',
  );
});

test('of two connections in one command, the one that got through is named', () => {
  expect(reviewOf('network-policy', '    podSelector', '  - podSelector').text).toBe(
    'The pod `test-neighbor` (`app=scraper`) in the namespace `violet` connected to `pod/db` on port 9100, which should be blocked.',
  );
});

test("the fields of an expression include those of a list's elements", () => {
  expect(fieldsRead("self.a.exists(v, v.?b.orValue('self.c') == 'x')", { a: [{ b: 'y' }, {}] })).toEqual([
    { path: 'a[0].b', value: 'y' },
    { path: 'a[1].b' },
  ]);
});

test.each([
  ['from:\n- b: "2"\n  a: 1\nkind: A', { own: [[]], model: [] }],
  ['kind: B\n---\nkind: A\nfrom:\n- a: 1\n- b: 2', { own: [[5]], model: [3] }],
  ['kind: B', undefined],
  ['kind: [', undefined],
])('%j is compared with a solution by its fields', (text, lines) => {
  expect(differingLines([text], 'ls\nk apply -f - <<EOF\nkind: A\nfrom: [{a: 1, b: 2}]\nEOF')).toEqual(lines);
});
