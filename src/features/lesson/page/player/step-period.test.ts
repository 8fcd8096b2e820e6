import { expect, test } from 'vitest';
import { lessonFrom, webLesson } from '../../../../../tests/harness/lessons.ts';
import { chartStartUs, recoveryUs } from './step-period.ts';

test('charts start at a repair, until the next setup', () => {
  const repair = 'setup: ls\nwait: [{users: default/web, answered: 100%, for: 15s}]';
  const { steps } = lessonFrom(webLesson(['A'], ['B', repair], ['C'], ['D', 'setup: ls']));
  const visits = steps.map((_, at) => ({ us: at * 100_000_000, values: {} }));
  expect([0, 1, 2, 3].map((at) => recoveryUs(steps, visits, at))).toEqual([
    undefined,
    85_000_000,
    85_000_000,
    undefined,
  ]);
});

test("charts leave out a first step's start-up, and what came before a watched setup of a task", () => {
  const task = 'setup: ls\nslow: [{fault: stop}]\ncheck: [{get: pods}]';
  const { steps } = lessonFrom(webLesson(['A', 'wait: [{users: default/web, answered: 100%, for: 15s}]'], ['B', task]));
  const visits = [
    { us: 50e6, leftUs: 60e6, values: {} },
    { us: 90e6, values: {} },
  ];
  expect([recoveryUs(steps, visits, 0), chartStartUs(steps, visits, 1)]).toEqual([35e6, 60e6]);
});
