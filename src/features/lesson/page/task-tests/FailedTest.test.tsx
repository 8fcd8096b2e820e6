import { render, screen } from '@testing-library/react';
import { beforeAll, expect, test } from 'vitest';
import { builtInLesson, lessonFrom, webLesson } from '../../../../../tests/harness/lessons.ts';
import { translate } from '../../../../app/i18n/index.ts';
import { Learner } from '../../logic/check/learner.ts';
import type { Reading } from '../../logic/conditions/view.ts';
import { fromBase64 } from '../../logic/conditions/near-miss.ts';
import { wrongField } from '../../logic/conditions/wrong-field.ts';
import { TaskCluster } from '../../logic/graded/task-cluster.ts';
import { tasksOf } from '../../logic/graded/tasks.ts';
import { isTask, plainText } from '../../logic/lesson.ts';
import type { Test } from '../../logic/schema.ts';
import { taskTestsTexts } from '../../text/index.ts';
import { Criteria } from '../graded/Criteria.tsx';
import { unmetCheckText } from './unmet-check.ts';
import { commandSentence, type Wanted } from './command-sentence.ts';
import { conditionSentence } from './condition-sentence.ts';
import { TestFailureView } from './FailedTest.tsx';

beforeAll(() => taskTestsTexts.load());

const ofCommand = (command: string, exitCode: number | undefined, stdout: string, wanted: Wanted) =>
  commandSentence({ command, exitCode, stdout, stderr: '', output: stdout.trimEnd() }, wanted, translate('taskTests'));
const ofCondition = (condition: Test, reading: Reading) =>
  conditionSentence({ condition, reading, isNegated: false }, translate('taskTests'));

test.each([
  ['tea\n', 'ends with an extra newline. The usual cause is `echo` without `-n`.'],
  ['\ntea', 'starts with an extra newline'],
  ['tea\r\n', 'ends with an extra carriage return'],
  ['tea ', 'ends with an extra space'],
  ['\ttea', 'starts with an extra tab'],
  ['tea\u00A0', 'no-break space'],
  ['t\u200Bea', 'contains an extra zero-width character'],
  ['"tea"', 'includes quotation marks'],
  ['Tea', 'uppercase and lowercase'],
  ['dGVh', 'base64-encoded'],
])('the difference in %j is named in output, values and Secrets', (value, words) => {
  const encoded = Buffer.from(value).toString('base64');
  for (const { text, role } of [
    ofCommand('printenv A', 0, `${value}\n`, { output: '\\Atea\\z' }),
    ofCondition({ get: 'cm/a', jsonpath: '{.data.a}', equals: 'tea' }, { count: 1, value }),
    ofCondition({ get: 'secret/a', jsonpath: '{.data.a}', equals: 'dGVh' }, { count: 1, value: encoded }),
    // Whitespace at the end of a command's output doesn't fail a test.
  ].slice(value.trimEnd() === 'tea' ? 1 : 0))
    expect([text, role]).toEqual([expect.stringContaining(words), 'cause']);
});

test.each<[string, number | undefined, string, Wanted, string]>([
  ['cat a', 0, 'red\n', { output: '^blue$' }, 'The output is `red`, but should be `blue`.'],
  ['cat a', 0, 'red\n', { output: '^\\d+$' }, "The output is `red`, which isn't what the task needs."],
  ['wget a', 1, 'wget: bad address\ncommand terminated with exit code 1', {}, 'The test got the error `bad address`.'],
  ['curl -s a', 28, '', {}, 'The request timed out.'],
  ['nc -z a 80', 0, '', { fails: true }, 'A connection that should be blocked got through.'],
  ['kubectl auth can-i get pods $AS', 1, 'no', {}, '`get pods` is denied, but should be allowed.'],
  ['sleep 999', undefined, '', {}, "The test's command didn't finish in time."],
])('%s with exit code %s and output %j reads as a sentence', (command, exitCode, stdout, wanted, text) => {
  expect(ofCommand(command, exitCode, stdout, wanted).text).toBe(text);
});

test.each<[Test, Reading, string]>([
  [
    { users: 'a', answered: '100%' },
    { count: 0, requests: { answered: 4, failed: 2 } },
    'In the last 2 s, 2 of 6 requests failed.',
  ],
  [
    { get: 'pods', ready: true, count: '>= 2' },
    { count: 1 },
    'The number of `pods` (Ready) is 1, but should be at least 2.',
  ],
  [{ get: 'pods', for: '5s' }, { count: 1 }, 'This was true, but not for 5 s without a break.'],
])('the condition %j reads as a sentence', (condition, reading, text) => {
  expect(ofCondition(condition, reading).text).toBe(text);
});

test.each([
  ["self.a == 1 && self.b[0]['c.d'] == 'x && y'", ".b[0]['c.d']"],
  ['self.a == 2 && self.a == 3 || self.e', undefined],
  ['!(true && self.a == 2 && true)', undefined],
])('only a required comparison of %s is blamed', (cel, path) => {
  expect(wrongField(cel, { a: 1, b: [{ 'c.d': 'x' }] })?.path).toBe(path);
});

test.each(['/w==', '7aCA', '97+/vw==', 'a', 'tea!'])("%s isn't base64 for text", (text) => {
  expect(fromBase64(text)).toBeUndefined();
});

test('a password from `echo` without `-n` is blamed on its newline, not on a missing restart', () => {
  const lesson = builtInLesson('settings');
  const learner = new Learner(lesson, () => undefined);
  for (learner.next(); learner.step.id !== 'secret'; learner.next()) {
    for (const action of learner.step.solution) learner.perform(action);
    if (isTask(learner.step)) learner.finishTask();
  }
  const messageAfter = (command: string) => {
    learner.perform(command);
    learner.finishTask(10_000_000);
    const { failure } = learner.tested!.results[0]!;
    render(<TestFailureView lesson={lesson} at={learner.playthrough.index} index={0} failure={failure!} />);
    return screen.getAllByRole('status').at(-1)!.textContent;
  };
  const patch = (echo: string) => `kubectl patch secret db -p "data: {password: $(${echo} tulip42 | base64)}"`;
  const restart = 'kubectl rollout restart deploy shop && kubectl rollout status deploy shop';
  expect(messageAfter(`${patch('echo')} && ${restart}`)).toBe(
    'password in the Secret db ends with an extra newline. The usual cause is echo without -n.',
  );
  expect(screen.getByText('/^tulip42$/').closest('details')!.open).toBe(false);
  expect(messageAfter(patch('echo -n'))).toMatch(/when its container starts.*extra space or newline/);
}, 60_000);

const check = `check: [{get: cm/a, cel: "self.data.sky == 'blue'", label: Blue, otherwise: Restart it.}]`;
const mistake = 'kubectl create cm a --from-literal=sky=Blue';
const diagnosis = 'sky of cm/a should be blue. Check its uppercase and lowercase letters.';

test("an invisible difference replaces the `otherwise` text of a lesson's condition", () => {
  const lesson = lessonFrom(webLesson(['Task', check], ['End']));
  const learner = new Learner(lesson, () => undefined);
  const message = () => unmetCheckText(learner.obstacle()!, true, 'en');
  learner.next();
  expect(message()).toBeUndefined();
  learner.perform(mistake);
  expect(plainText(message()!)).toBe(diagnosis);
});

test("a graded task's condition says what it found", () => {
  const lesson = lessonFrom(
    webLesson(['Task', `id: a\npoints: 1\n${check}`]).replace('id: web', 'id: web\ngraded: {}'),
  );
  const cluster = new TaskCluster(lesson, 0);
  cluster.perform(mistake);
  render(<Criteria lesson={lesson} task={tasksOf(lesson)[0]!} values={{}} score={cluster.score()} />);
  expect(screen.getByRole('status').textContent).toBe(diagnosis);
});
