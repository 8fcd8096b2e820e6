import { beforeAll, expect, test } from 'vitest';
import type { Reading } from '../../logic/conditions/view.ts';
import { plainText } from '../../logic/lesson.ts';
import type { Test, TestStep } from '../../logic/schema.ts';
import type { Mismatch } from '../../logic/task-tests/result.ts';
import { taskTestsTexts } from '../../text/index.ts';
import { explain } from './explain.ts';

beforeAll(() => taskTestsTexts.load());

function lineOf(step: TestStep, mismatch: Mismatch): string {
  const { subject, expected, found } = explain({ values: { name: 'web' }, mismatch }, step, 'en');
  return [subject, plainText(expected), plainText(found)].join(' | ');
}

test.each<[Test, Reading, string]>([
  [
    { get: 'pods', ready: true, count: '>= 2' },
    { count: 1 },
    'pods ready=true | ≥ 2 matching (within 2 min) | 1 matching',
  ],
  [
    { get: 'pod/a', jsonpath: '{.status.phase}', equals: 'Running' },
    { count: 0 },
    'pod/a phase | Running (within 2 min) | nothing',
  ],
  [
    { users: 'web', answered: '100%' },
    { count: 0, requests: { answered: 4, failed: 2 } },
    'users web | 100% of requests answered (within 2 min) | 4 answered, 2 failed',
  ],
])('the condition %j is explained', (condition, reading, line) => {
  expect(lineOf({ expect: condition, within: '2m' }, { condition, isNegated: false, reading })).toBe(line);
});

test('a command is explained', () => {
  const command = 'curl web';
  expect(lineOf({ run: command, fails: true }, { command, exitCode: 0, output: 'Hi' })).toBe(
    'curl web | an error | exit code 0, Hi',
  );
  expect(lineOf({ run: command, output: '{{name}}' }, { command, exitCode: undefined, output: '' })).toBe(
    "curl web | exit code 0, /web/ | the command didn't end, no output",
  );
});
