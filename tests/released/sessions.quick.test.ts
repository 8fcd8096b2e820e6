import { expect, test } from 'vitest';
import { SessionRepository, type SessionDatabase } from '../../src/app/state/session/saved-sessions.ts';
import { decodeShareLink } from '../../src/app/state/session/share-link.ts';
import { createSettings } from '../../src/app/state/storage/settings.ts';
import { scenarioFrom } from '../../src/hosts/node/scenario.ts';
import { type Checked, freshSession, parseSessionFile, type SessionFile } from '../../src/protocol/index.ts';
import { openRun } from '../harness/session-run.ts';
import { expected, jsonOf, type Shown, textOf } from './artefacts.ts';

/** Returns the session. Fails if it's refused or any part of it was dropped. */
function whole(checked: Checked<SessionFile>): SessionFile {
  expect(checked).toEqual({ ok: true, value: expect.anything() as unknown });
  return (checked as Extract<typeof checked, { ok: true }>).value;
}

const KINDS = 'deployments,statefulsets,configmaps,services,namespaces,persistentvolumeclaims';

/** Returns what the session shows now, at the virtual time at which the sample was taken. */
function shownBy(session: SessionFile, { virtualTimeMs }: Shown): Shown {
  const { cluster, answer } = openRun(session, virtualTimeMs);
  const count = (resource: string): number => cluster.objects(resource).length;
  const [nodes, pods] = [count('nodes'), count('pods')];
  const { stdout } = answer({ type: 'kubectl', line: `get ${KINDS} -A -o name` });
  const objects = stdout.split('\n').filter((line) => line !== '' && !/kube-|kubernetes$/.test(line));
  return { virtualTimeMs, nodes, pods, objects: objects.sort() };
}

const without = ({ virtualTimeMs, nodes, pods, objects }: Shown): Shown => ({ virtualTimeMs, nodes, pods, objects });

const browser = jsonOf<{ stores: Record<'sessions' | 'about', [string, unknown][]> }>('indexeddb.json').stores;
const sessionDatabase: SessionDatabase = {
  get: (drawer, key) => Promise.resolve(browser[drawer].find(([own]) => own === key)?.[1]),
  all: (drawer) => Promise.resolve(browser[drawer].map(([, value]) => value)),
  put: () => Promise.reject(new Error('nothing is written')),
  touch: () => Promise.reject(new Error('nothing is written')),
  remove: () => Promise.reject(new Error('nothing is removed')),
};

test('a link, two files and a browser still hold one session, with its mark and its other future', async () => {
  const session = whole(parseSessionFile(jsonOf('kubeglass-session.json')));
  expect(session).toMatchObject({ seed: 'released-67de7cb', bookmarks: [{ name: 'Node 3 lost: 노드 3' }] });
  expect([session.commands.length, session.futures?.length]).toEqual([18, 1]);
  expect(whole(decodeShareLink(textOf('share-link.txt').trim()))).toEqual(session);
  expect(whole(parseSessionFile(jsonOf('saved-session.kubeglass.json')))).toEqual(session);

  const storage = new SessionRepository(sessionDatabase, {
    nowMs: () => 0,
    freshId: () => 'new',
    claim: () => Promise.resolve(true),
  });
  expect(whole(parseSessionFile(await storage.load()))).toEqual(session);
  expect((await storage.list()).map(({ name }) => name)).toEqual(['내 수업 <b>1</b>']);
});

test('that session still shows what it showed', () => {
  const session = whole(parseSessionFile(jsonOf('kubeglass-session.json')));
  expect(shownBy(session, expected['share-link'])).toEqual(without(expected['share-link']));
});

test('the session of a server still shows what it showed, requests of a real kubectl and all', () => {
  const session = whole(parseSessionFile(jsonOf('served-session.json')));
  expect(shownBy(session, expected['served-session-file'])).toEqual(without(expected['served-session-file']));
});

test('a scenario with every field still builds what it built', () => {
  const unknown: string[] = [];
  const session = scenarioFrom(textOf('scenario.yaml'), 'scenario.yaml', undefined, (problem) => unknown.push(problem));
  expect(unknown).toEqual([]);
  expect(shownBy(session, expected['scenario'])).toEqual(without(expected['scenario']));
});

test('exported objects still make the same things elsewhere', () => {
  const { exitCode, stdout, stderr } = openRun(freshSession()).answer({
    type: 'apply',
    manifest: textOf('objects.yaml'),
  });
  expect({ exitCode, stdout, stderr }).toEqual(expected.objects);
});

test('a page still looks as somebody liked it', () => {
  const stored = jsonOf<Readonly<Record<string, string>>>('localstorage.json');
  const settings = createSettings({ getItem: (key) => stored[key] ?? null, setItem: () => undefined }, ['en']);
  expect(settings.getState()).toMatchObject(JSON.parse(stored['kubeglass.settings']!) as object);
});
