import { describe, expect, test } from 'vitest';
import type { TallyRecord } from '../../../protocol/index.ts';
import { failingShare, requestOutcomesOf, MARK_US, marksOf } from './request-outcomes.ts';

const SECOND = 1_000_000;
const example = { askedUs: 0, tookUs: 1, outcome: 'answered', span: 1, entered: 'node-1' } as const;
const tally = (second: number, answered: number, failed = 0): TallyRecord => ({
  atUs: second * SECOND,
  service: 'default/shop',
  port: 80,
  answered,
  failed,
  example,
});

describe('the strip', () => {
  const all = [tally(1, 12), tally(2, 8, 4), tally(7, 12), tally(8, 0, 12)];

  test('marks are spans of equal length, empty where nobody asked, and end at the instant that is shown', () => {
    const counts = marksOf(all, 8 * SECOND, 4).map(({ answered, failed }) => [answered, failed]);
    expect(counts).toEqual([
      [20, 4],
      [0, 0],
      [0, 0],
      [12, 12],
    ]);
    expect(marksOf(all, 7 * SECOND, 1)).toMatchObject([{ answered: 12, failed: 0 }]);
  });

  test('a mark keeps its place in time while the clock goes on', () => {
    const early = marksOf(all, 6.2 * SECOND, 3);
    expect(marksOf(all, 7.9 * SECOND, 3).map(({ fromUs }) => fromUs)).toEqual(early.map(({ fromUs }) => fromUs));
    expect(marksOf(all, 8.1 * SECOND, 3)[0]!.fromUs).toBe(early[0]!.fromUs + MARK_US);
  });
});

test('what is said of the users: the share that fails since it began, and that it is over', () => {
  const seconds = [...Array(10).keys()];
  const well = seconds.map((second) => tally(second, 12));
  const sick = seconds.map((second) => tally(10 + second, 8, 4));
  const said = (second: number): string => requestOutcomesOf(failingShare([...well, ...sick], second * SECOND));
  expect([said(9), said(11), said(19), said(30)]).toEqual(['healthy', 'third', 'third', 'quiet']);
  expect(
    requestOutcomesOf(failingShare([...sick, ...seconds.map((second) => tally(20 + second, 12))], 24 * SECOND)),
  ).toBe('healthy');
  expect([1, 0.7, 0.5, 0.2, 0.05].map(requestOutcomesOf)).toEqual(['none', 'most', 'second', 'fifth', 'few']);
});

test('one endpoint of three that is down is 1 in 3, however the requests happened to be spread', () => {
  const targets = [
    { ip: 'a', answered: 0, failed: 6 },
    { ip: 'b', answered: 4, failed: 0 },
    { ip: 'c', answered: 2, failed: 0 },
  ];
  const unlucky = [1, 2, 3].map((at) => ({ ...tally(at, 6, 6), targets }));
  expect(requestOutcomesOf(failingShare(unlucky, 3 * SECOND))).toBe('third');
  const rejected = [2, 3].map((at) => ({ ...tally(at, 0, 12), targets: [{ ip: '', answered: 0, failed: 12 }] }));
  expect(requestOutcomesOf(failingShare([tally(1, 7, 5), ...rejected], 3 * SECOND))).toBe('none');
});

test('the counts decide when a failing endpoint gets fewer requests than the others', () => {
  const targets = [
    { ip: 'a', answered: 0, failed: 3 },
    { ip: 'b', answered: 9, failed: 0 },
  ];
  const uneven = [1, 2, 3, 4, 5].map((at) => ({ ...tally(at, 9, 3), targets }));
  expect(requestOutcomesOf(failingShare(uneven, 5 * SECOND))).toBe('fourth');
});

test("one Service's first failures aren't all requests while another Service answers", () => {
  const tallies = [tally(1, 12), tally(2, 12), { ...tally(2.5, 0, 4), service: 'default/cart' }];
  expect(requestOutcomesOf(failingShare(tallies, 2.6 * SECOND))).toBe('fourth');
});

test('one good second ends an outage of all, and not the loss of every third', () => {
  const after = (failed: number): string =>
    requestOutcomesOf(
      failingShare([1, 2, 3, 4].map((at) => tally(at, 12 - failed, failed)).concat(tally(5, 12)), 5 * SECOND),
    );
  expect([after(12), after(4)]).toEqual(['healthy', 'fourth']);
});

test.for([0, 1, 4, 15])('light traffic that only failed for %i s has recovered once it is answered', (seconds) => {
  const outage = Array.from({ length: seconds }, (_, at) => tally(at, 0, 3));
  const after = [tally(seconds, 2, 1), tally(seconds + 1, 3), tally(seconds + 2, 3)];
  expect(failingShare([...outage, ...after], (seconds + 2) * SECOND)).toBe(0);
  const earlier = [tally(-2, 2, 1), tally(-1, 3)].map((one) => ({ ...one, service: 'default/other' }));
  expect(failingShare([...earlier, ...outage, ...after], (seconds + 2) * SECOND)).toBe(0);
});
