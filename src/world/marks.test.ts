import { expect, test } from 'vitest';
import type { MarkRecord } from '../protocol/index.ts';
import { mayWrite } from '../protocol/commands/may-write.ts';
import { Marks } from './marks.ts';

const mark = (id: number, atUs: number, about: string): MarkRecord => ({
  id,
  cause: 0,
  kind: 'why',
  actor: 'a/b',
  method: 'kubelet.pulled',
  about,
  atUs,
  params: {},
});

test('marks are found by what they are about and by time', () => {
  const marks = new Marks();
  marks.take([mark(1, 10, 'pods/default/a'), mark(2, 20, 'pods/default/b'), mark(3, 30, 'pods/default/a')]);
  expect(marks.about('pods/default/a').map(({ id }) => id)).toEqual([1, 3]);
  expect(marks.between(10, 20).map(({ id }) => id)).toEqual([2]);
  expect(marks.lastBefore(29, () => true)?.id).toBe(2);
});

test('watchers of an object hear of its marks only, and get a new array', () => {
  const marks = new Marks();
  marks.take([mark(1, 10, 'a')]);
  const before = marks.about('a');
  let calls = 0;
  marks.cell('a').subscribe(() => calls++);
  marks.take([mark(2, 20, 'b')]);
  expect([calls, marks.about('a') === before]).toEqual([0, true]);
  marks.take([mark(3, 30, 'a')]);
  expect([calls, marks.about('a').length]).toEqual([1, 2]);
});

test('a fork forgets what came after it', () => {
  const marks = new Marks();
  marks.take([mark(1, 10, 'a'), mark(2, 20, 'a')]);
  marks.truncate(15);
  expect(marks.about('a').map(({ id }) => id)).toEqual([1]);
});

test('what somebody did is found behind any number of reasons, and forgotten with its future', () => {
  const marks = new Marks();
  marks.take([
    { ...mark(1, 10, ''), kind: 'command' },
    ...Array.from({ length: 1_000 }, (_, i) => mark(i + 2, 20, 'a')),
    { ...mark(2_000, 30, ''), kind: 'fault' },
  ]);
  expect([9, 25, 30].map((us) => marks.lastAct(us)?.id)).toEqual([undefined, 1, 2_000]);
  marks.truncate(25);
  expect(marks.lastAct(30)?.id).toBe(1);
});

test.each([
  ['clear; kubectl scale deploy shop --replicas=8', true],
  ['kubectl get pods && kubectl delete pod a', true],
  ['clear; kubectl get pods', false],
])('mayWrite(%j) is %s', (line, writes) => expect(mayWrite(line)).toBe(writes));
