import { expect, test } from 'vitest';
import type { TallyRecord } from '../../../protocol/index.ts';
import { answersByVersion } from './version-shares.ts';

test('an answer keeps its version when a later pod gets the same address', () => {
  const versions = new Map([
    [
      '10.0.0.1',
      [
        { sinceUs: 0, version: 'old' },
        { sinceUs: 50, version: 'new' },
      ],
    ],
  ]);
  const tally = (atUs: number, answered: number) =>
    ({ atUs, targets: [{ ip: '10.0.0.1', answered, failed: 0 }] }) as unknown as TallyRecord;
  expect(answersByVersion([tally(10, 3), tally(60, 5)], versions)).toEqual([
    ['old', 3],
    ['new', 5],
  ]);
});
