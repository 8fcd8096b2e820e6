import { expect, test } from 'vitest';
import { runLessonCommand } from '../../src/features/lesson/command/lesson.command.ts';
import type { SessionFile } from '../../src/protocol/index.ts';
import { openRun } from '../harness/session-run.ts';
import { firstRowOf, linked, replay, samplesOf, sessionIn } from './artefacts.ts';
import { fileWith, gradesOf } from './command-line.ts';

const { released, jsonOf, textOf } = samplesOf('1a75718f');
const deck = jsonOf<SessionFile>('deck/deck.json');
const deckLinks = jsonOf<Record<'plain' | 'withNotesAndAnswers', string>>('deck/links.json');
const backup = jsonOf<{ sessions: { name: string; session: SessionFile }[]; items: Record<string, string> }>(
  'backup.json',
);

const readyOf = (what: string): string =>
  `kubectl get ${what} -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}'`;
const replicasOf = (what: string): string => `kubectl get ${what} -o jsonpath={.status.readyReplicas}/{.spec.replicas}`;
const clusterOfSlide = ({ bookmarks }: SessionFile, at: number) =>
  openRun(sessionIn({ version: 1, ...bookmarks![at]!.cluster }));

function expectTwoNodesWithWeb({ shell }: ReturnType<typeof openRun>): void {
  expect(shell('kubectl get nodes -o jsonpath={.items[*].metadata.name}')).toBe('control-plane node-1 node-2');
  expect(shell(replicasOf('deployment/web'))).toBe('2/2');
  expect(shell('kubectl exec deploy/web -- curl -sf -m 5 http://web')).toContain('Welcome to nginx');
}

test("the deck keeps every field of its 21 slides, and each story's cluster has what its slides name", () => {
  const session = sessionIn(deck);
  expect(session.bookmarks).toHaveLength(21);
  expect(session.bookmarks).toMatchObject(deck.bookmarks!);
  expectTwoNodesWithWeb(replay(session, 8));
  const [birth, loss] = [clusterOfSlide(session, 4), clusterOfSlide(session, 13)];
  expect(birth.shell('kubectl get pod shop-7f9f4b45c8-4w6gq -o wide')).toMatch(/1\/1 +Running .* node-3/);
  expect(loss.shell(readyOf('node/node-2'))).toBe('Unknown');
  expect(loss.shell('kubectl get pod shop-7f9f4b45c8-lksh8')).toContain('Terminating');
  expect(loss.shell(readyOf('pod/shop-7f9f4b45c8-wql5m'))).toBe('True');
});

test("the deck's links have the same slides, and only one has the notes and the answer", () => {
  const [plain, full] = [linked(deckLinks.plain), linked(deckLinks.withNotesAndAnswers)];
  for (const { bookmarks } of [plain, full])
    expect(bookmarks!.map(({ name, story }) => [name, story])).toEqual(
      deck.bookmarks!.map(({ name, story }) => [name, story]),
    );
  expect([plain, full].map(({ bookmarks }) => [bookmarks![0]!.notes, bookmarks![2]!.right])).toEqual([
    [undefined, undefined],
    ['Ask who has used *Compose*.', 1],
  ]);
  expect(openRun(plain).shell(readyOf('node/node-2'))).toBe('Unknown');
  expectTwoNodesWithWeb(clusterOfSlide(plain, 0));
});

test.each(['lesson.md', 'deck/deck.md'])('%s passes `lesson check`', (name) => {
  const lines: string[] = [];
  expect(
    runLessonCommand(['check', released(name)], (line) => void lines.push(line)),
    lines.join('\n'),
  ).toBe(0);
});

test('the session has its workloads, rows, files and evicted pods', () => {
  const { shell } = replay(sessionIn(jsonOf('session.json')), 8);
  expect(['deployment/web', 'statefulset/db'].map((what) => shell(replicasOf(what)))).toEqual(['4/4', '1/2']);
  expect(shell('kubectl get pod slow')).toMatch(/1\/1 +Running +0 /);
  const rows = /1 \| week 3\n +2 \| 메모/;
  expect(shell('kubectl exec pg -- psql -U postgres -c "select * from notes order by id"')).toMatch(rows);
  const kept = JSON.parse(shell('kubectl get configmap kept -o jsonpath={.data}')) as Record<string, string>;
  expect(kept['rows.txt']).toMatch(rows);
  expect(kept['out.txt']).toMatch(/^out\n/);
  expect(kept['both.txt']!.trim().split('\n').sort()).toEqual(['err', 'out']);
  expect(shell('cat version.txt')).toContain('nginx/1.28');
  for (const line of ['cat evicted.txt', 'kubectl get pods'])
    expect(shell(line).match(/^\S+(?=.*Terminating)/gm)).toEqual([
      'db-0',
      'shop-66d4c6d7b5-6k8dq',
      'web-5c94f75b5d-m2f7s',
    ]);
});

test("the session's other future has 6 replicas", () => {
  const { futures, ...session } = sessionIn(jsonOf('session.json'));
  expect(futures).toHaveLength(1);
  const { shell } = replay({ ...session, commands: futures![0]!.commands, playheadUs: futures![0]!.toUs }, 8);
  expect(shell('kubectl get deployment web -o jsonpath={.spec.replicas}')).toBe('6');
});

test.each([
  ['file', () => [released('homework/homework.json'), released('homework/hand-ins')]],
  [
    "link, with the backup's original",
    () => [
      fileWith('original.json', backup.items['kubeglass.homework.original']!),
      fileWith('link.txt', jsonOf<{ handIn: string }>('homework/links.json').handIn),
    ],
  ],
])("the set's hand-in keeps its marks as a %s", (_, paths) => {
  const [homework, handIns] = paths();
  expect(firstRowOf(gradesOf(homework!, handIns!))).toMatchObject({
    ...firstRowOf(textOf('homework/grades.csv')),
    '"Reported date"': expect.any(String),
    '"Notes"': expect.any(String),
    '"Source"': expect.any(String),
  });
});

test("the backup's 8 sessions replay with their exit codes and keep their slides", () => {
  expect(backup.sessions).toHaveLength(8);
  for (const { session } of backup.sessions) {
    const opened = sessionIn(session);
    expect(opened.bookmarks ?? []).toMatchObject(session.bookmarks ?? []);
    const { shell } = replay(opened, 8);
    if (session.seed === '1') expect(shell(replicasOf('deployment/notes'))).toBe('2/2');
    if (session.seed === 'lecture-1') expect(opened.bookmarks).toHaveLength(45);
  }
});
