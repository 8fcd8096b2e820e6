import { expect, test } from 'vitest';
import { decodeShareLink } from '../../src/app/state/session/share-link.ts';
import { readInputs } from '../../src/features/homework/command/inputs.ts';
import { gradeHandIn } from '../../src/features/homework/logic/grade.ts';
import { csvOf } from '../../src/features/homework/logic/report.ts';
import type { Row } from '../../src/features/homework/logic/result.ts';
import { runLessonCommand } from '../../src/features/lesson/command/lesson.command.ts';
import type { Lesson } from '../../src/features/lesson/logic/lesson.ts';
import { catalog } from '../../src/features/lesson/page/course/catalog.ts';
import { filesInLink } from '../../src/features/lesson/page/editor/link.ts';
import { readProgress } from '../../src/features/lesson/page/progress/progress.ts';
import { slidesInFile } from '../../src/features/slides/logic/read.ts';
import { parseSessionFile, type SessionFile } from '../../src/protocol/index.ts';
import { lessonFrom } from '../harness/lessons.ts';
import { openRun } from '../harness/session-run.ts';
import { accepted, samplesOf } from './artefacts.ts';

const { released, textOf, jsonOf } = samplesOf('f19bb757');
type LinkName = 'whole' | 'session' | 'lesson' | 'homework' | 'imported' | 'lessons';
const links = jsonOf<Readonly<Record<LinkName, string>>>('links.json');
const lesson = lessonFrom(textOf('lesson.md'));

const sessionInLink = (link: string): SessionFile => accepted(decodeShareLink(link.replace(/slide=\d+&/, '')));

const FIRST = {
  atUs: 120_000_000,
  name: 'Five <b>nodes</b> 다섯',
  text: 'Some **bold** words, and <img src=x id=ran>.\n\n```sh run\nkubectl get nodes\n```',
};
const QUESTION = { atUs: 150_000_000, name: '누가 먼저?', choices: ['The scheduler', '<u>Nobody</u>', 'kubelet'] };

function deck(): SessionFile {
  const file = lessonFrom(textOf('deck.md'));
  return { ...file.session, bookmarks: slidesInFile(file).filter((slide) => slide !== undefined) };
}

test.each([
  ['session file', () => accepted(parseSessionFile(jsonOf('session.json')))],
  ['share link', () => sessionInLink(links.whole)],
  ['deck', deck],
])("the %s has the user's nodes, pods, file, ConfigMap and slides", (_, read) => {
  const session = read();
  expect(session.playheadUs).toBe(150_000_000);
  expect(session.bookmarks).toMatchObject([
    { ...FIRST, notes: 'Say <i>why</i> 왜' },
    { ...QUESTION, right: 1 },
  ]);
  const { cluster, shell } = openRun(session);
  expect([cluster.objects('nodes').length, cluster.objects('pods').length]).toEqual([5, 6]);
  expect(shell('cat mine.txt; kubectl get configmap mine -o name')).toBe('안녕 mine\nconfigmap/mine\n');
});

test('the default link has the same commands and slides, under the rules of the release', () => {
  const { commands } = sessionInLink(links.whole);
  expect(sessionInLink(links.session)).toMatchObject({ revision: 3, commands, bookmarks: [FIRST, QUESTION] });
});

test('the lesson passes `lesson check`', () => {
  const printed: string[] = [];
  expect(
    runLessonCommand(['check', released('lesson.md')], (line) => void printed.push(line)),
    printed.join('\n'),
  ).toBe(0);
});

test.each(['lesson', 'homework'] as const)('the %s link has the lesson that the hand-ins name', (name) => {
  const linked = lessonFrom(filesInLink(links[name].replace(/^#\w+=/, ''))!.source);
  expect(linked).toMatchObject({ id: 'library', revision: 'kt2jqh', text: { title: 'The <b>library</b> is closed' } });
  expect(linked.steps.map(({ id }) => id)).toEqual(['image', 'who', 'scale', 'end']);
});

function gradesWith(original: Lesson): string {
  const rows = ['complete.json', 'partial.txt', 'not-allowed.json'].map((name): Row => {
    const source = `hand-ins/${name}`;
    const { read } = readInputs([released(source)], [])[0]!;
    if (!read.ok) throw new Error(`${source}: ${read.problem.reason}`);
    return { name: read.value.name, source, ...gradeHandIn(original, read.value) };
  });
  return csvOf(original, rows, 'en');
}

/** The columns up to the notes, whose wording may change. */
const scoresIn = (csv: string): string[] => csv.split('\r\n').map((line) => line.replace(/(?<=\d),".*/, ''));

test('the hand-ins get the grades that they got', () => {
  const csv = gradesWith(lesson);
  expect(scoresIn(csv)).toEqual(scoresIn(textOf('grades.csv')));
  expect(csv).toContain('power-off');
});

test('they get the same grades if everything takes longer than it did', () => {
  const topology = { ...lesson.session.topology, timings: { sameZoneLatencyMs: 100, crossZoneLatencyMs: 100 } };
  const slower = { ...lesson, session: { ...lesson.session, topology } };
  expect(scoresIn(gradesWith(slower))).toEqual(scoresIn(textOf('grades.csv')));
});

test('a progress file is read, and every lesson ID is still known', () => {
  expect(readProgress(textOf('progress.json'))).toMatchObject({ finished: { 'wrong-image': { right: 1, of: 1 } } });
  expect(catalog.map(({ id }) => id)).toEqual(expect.arrayContaining(links.lessons.split(' ')));
});

test.each([
  [
    'file',
    () => accepted(parseSessionFile(jsonOf('imported-session.json'))),
    'made-up-env-value made-up-configmap-value',
  ],
  ['link', () => sessionInLink(links.imported), 'hidden-\\d hidden-\\d'],
])("an import's %s runs its pods, with the values that it had and without the Secret's", (_, read, values) => {
  const { cluster, shell } = openRun(read());
  expect(cluster.objects('pods')).toHaveLength(3);
  const shown = shell(
    'kubectl -n store get deployment web -o jsonpath="{.status.readyReplicas} {..args[0]} {..env[0].value} "; ' +
      'kubectl -n store get configmap settings -o jsonpath={.data.REGION}',
  );
  expect(shown).toMatch(new RegExp(`^2 --password=placeholder ${values}$`));
});
