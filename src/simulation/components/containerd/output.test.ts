import { expect, test } from 'vitest';
import type { Disk } from '../../linux/index.ts';
import { ContainerLog } from './log.ts';
import { writeText } from './output.ts';
import type { Runtime } from './runtime.ts';
import type { ContainerRecord } from './store.ts';

function logOf(...texts: string[]): ContainerLog {
  const log = new ContainerLog({ take: () => {} } as unknown as Disk);
  const runtime = { nowUs: 0, store: { logs: new Map() } } as unknown as Runtime;
  const record = { log, openLine: '', status: { id: 'a' } } as ContainerRecord;
  for (const text of texts) writeText(runtime, record, text);
  return log;
}

test('output is logged in whole lines, however it was split', () => {
  expect(logOf('a', 'b', 'c\n\nd\ne', '\n', 'f').lines.map(({ text }) => text)).toEqual(['abc', '', 'd', 'e']);
});

test('discarded lines still count toward the size of a log', () => {
  const { lines, written, bytes } = logOf('123456789\n'.repeat(1_001));
  expect([lines.length, written, bytes]).toEqual([501, 1_001, 50_050]);
});
