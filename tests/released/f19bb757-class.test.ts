import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { LogFile } from '../../src/hosts/node/data/log-file.ts';
import { type JournalRecord, restore } from '../../src/hosts/node/data/records.ts';
import { parseSessionFile, type SessionFile } from '../../src/protocol/index.ts';
import { openRun } from '../harness/session-run.ts';

const pathOf = (name: string): string => fileURLToPath(new URL(`f19bb757/${name}`, import.meta.url));

function savedSession(): SessionFile | undefined {
  const parsed = parseSessionFile(JSON.parse(readFileSync(pathOf('class-session.json'), 'utf8')));
  return parsed.ok ? parsed.value : undefined;
}

const journalSession = () => restore(new LogFile<JournalRecord>(pathOf('class-journal.txt')).read()).session;

test.each([
  ['session', savedSession],
  ['journal', journalSession],
])("a class's %s replays with the student's restrictions", (_, read) => {
  const { shell } = openRun(read()!);
  const logOf = (pod: string): string => shell(`kubectl logs -n student-ana ${pod}`);
  expect(logOf('dns')).toBe('coredns: only the teacher can run a cluster component in a class\n');
  // The virtual seconds that 400 requests took.
  expect(logOf('loop')).toBe('10\n');
  expect(logOf('cli').split('\n')).toEqual([
    expect.stringContaining('User "system:serviceaccount:student-ana:default" cannot list'),
    expect.stringContaining("students can't use tokens in a class"),
    expect.stringContaining("kubectl proxy isn't available to students"),
    '',
  ]);
  expect(logOf('curl')).toContain('system:serviceaccount:student-ana:default');
});
