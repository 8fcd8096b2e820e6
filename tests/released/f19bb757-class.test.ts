import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Person } from '../../src/features/classroom/tests/served-class.ts';
import { DataDirectory } from '../../src/hosts/node/data/data-directory.ts';
import { LogFile } from '../../src/hosts/node/data/log-file.ts';
import { type JournalRecord, restore } from '../../src/hosts/node/data/records.ts';
import { parseServeOptions } from '../../src/hosts/node/options.ts';
import { startServer } from '../../src/hosts/node/server.ts';
import { parseSessionFile } from '../../src/protocol/index.ts';
import { plugins } from '../harness/server-plugins.ts';
import { openRun } from '../harness/session-run.ts';
import { accepted, samplesOf } from './artefacts.ts';

const { released, jsonOf } = samplesOf('f19bb757');

const savedSession = () => accepted(parseSessionFile(jsonOf('class-session.json')));
const journalSession = () => restore(new LogFile<JournalRecord>(released('class-journal.txt')).read()).session;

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

const TOKEN = 'made-up-token';
const STUDENT_KEY = 'UvxKDZYSrdfyBUhDREEjNLN1';

/** Continues a copy of the journal, because the server writes to its directory. */
async function continueClass(): Promise<Record<'guest' | 'teacher' | 'student', () => Person>> {
  const folder = mkdtempSync(join(tmpdir(), 'kubeglass-released-'));
  copyFileSync(released('data/journal'), join(folder, 'journal'));
  const flags = ['--port', '0', '--headless', '--class', '--token', TOKEN, '--data', folder];
  const data = new DataDirectory(folder, parseServeOptions(flags));
  const onCrash = (error: unknown): never => expect.fail(String(error));
  const server = await startServer(data.options, { plugins, onCrash, ...data.surroundings });
  data.record(server, onCrash);
  onTestFinished(async () => {
    await server.close();
    data.close();
    rmSync(folder, { recursive: true });
  });
  return {
    guest: () => new Person(server.url),
    teacher: () => new Person(server.url, { authorization: `Bearer ${TOKEN}` }),
    student: () => new Person(server.url, { cookie: `kubeglass-student-${server.port}=${STUDENT_KEY}` }),
  };
}

test('--data continues the class with its students, their work, their keys and the slide', async () => {
  const people = await continueClass();
  const teacher = people.teacher();
  const get = async (path: string, person = teacher) => (await person.request('GET', path)).body;
  const state = await get('state');
  expect(state).toMatchObject({ paused: true, nodes: 3, pods: 2 });
  expect(Math.floor(state.virtualTimeMs / 1_000)).toBe(79);
  expect(await get('class')).toMatchObject({
    code: '86SH54',
    students: [{ id: 'student-ana', name: 'Ana' }, { name: '민수 <b>' }],
  });
  expect((await get('deck')).slides).toMatchObject([{ name: 'Today <b>1</b>', notes: 'Only mine' }]);
  await teacher.request('POST', 'clock', { paused: false });
  expect((await get('/api/v1/namespaces/default/configmaps/board')).data).toEqual({ topic: '수업' });

  expect(await get('class', people.student())).toMatchObject({ role: 'student', student: { name: 'Ana' } });
  // The address in a kubeconfig that a student downloaded from the release.
  const own = (path: string) => get(`key/${STUDENT_KEY}${path}`, people.guest());
  expect((await own('/apis/apps/v1/namespaces/student-ana/deployments/web')).status.readyReplicas).toBe(2);
  expect((await own('/api/v1/namespaces/student-ana/secrets/mine')).data).toEqual({ p: btoa('made-up-value') });
  expect((await own('/api/v1/namespaces/student-b/secrets')).code).toBe(403);
});
