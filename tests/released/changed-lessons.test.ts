import { hash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readHandIns } from '../../src/features/homework/logic/hand-in.ts';
import { graded } from '../../src/features/homework/tests/student.ts';
import { catalog } from '../../src/features/lesson/page/course/catalog.ts';
import { earlierSource } from '../../src/features/lesson/page/course/earlier-lessons.ts';
import { placeOf, readPlace } from '../../src/features/lesson/page/progress/place.ts';
import { movedPlace } from '../../src/features/lesson/page/updated/moved-place.ts';
import '../../src/session/preload.ts';
import { builtInLesson, lessonFrom, webLesson } from '../harness/lessons.ts';
import { lessonReleases, samplesOf } from './artefacts.ts';

const { textOf, jsonOf } = samplesOf('664ef999');
const place = readPlace(jsonOf<Record<string, string>>('place.json')['kubeglass.unfinished:nine-steps']!)!;
const nineSteps = lessonFrom((await earlierSource('nine-steps', place.revision))!);

const currentRevisions = new Map(catalog.map(({ id }) => [id, builtInLesson(id).revision]));

test.each(lessonReleases)('the text of every lesson that has changed since %s is kept', async (commit) => {
  const commands: string[] = [];
  for (const [id, revision] of Object.entries(samplesOf(commit).jsonOf<Record<string, string>>('revisions.json'))) {
    const source = await earlierSource(id, revision);
    const file = `lessons/earlier/${id}.${revision}.txt`;
    if (source) expect(lessonFrom(source).revision, `The revision of ${file} must never change`).toBe(revision);
    else if (currentRevisions.get(id) !== revision)
      commands.push(`git show $(git grep -l '^id: ${id}$' ${commit} -- 'lessons/*' ':!*.ko.md' | head -1) > ${file}`);
  }
  expect(commands, `Hand-ins and saved clusters need these files:\n${commands.join('\n')}\n`).toEqual([]);
});

// After you keep another text, `-u` adds its line. No other line may change.
test('the kept texts are served byte for byte, and never change', async () => {
  const lines: string[] = [];
  for (const name of readdirSync('lessons/earlier').sort()) {
    const [id, revision] = name.split('.');
    const digest = hash('sha256', readFileSync(`lessons/earlier/${name}`));
    expect(hash('sha256', (await earlierSource(id!, revision!))!), name).toBe(digest);
    lines.push(`${digest.slice(0, 16)} ${name}\n`);
  }
  await expect(lines.join('')).toMatchFileSnapshot('changed-lessons.hashes.txt');
  expect(await earlierSource('nine-steps', 'unknown')).toBeUndefined();
});

test('a hand-in for a built-in lesson keeps its marks', () => {
  const [read] = readHandIns(textOf('nine-steps-Bo.json'));
  expect(read!.ok && graded(nineSteps, read!.value).grade).toMatchObject({
    steps: { passed: 13, total: 13 },
    tasks: { passed: 2, total: 2 },
    answers: { passed: 1, total: 1 },
  });
});

test("a released place keeps the answers to unchanged questions, and an unknown revision's doesn't", () => {
  const answered = { ...place, answers: { predict: 1, question: 0 } };
  expect(movedPlace(nineSteps, answered).answers).toEqual(answered.answers);
  expect(movedPlace(nineSteps, { ...answered, revision: 'older' }).answers).toEqual({});
});

const step = (id: string) => [id, `id: ${id}`] as const;
const question = (id: string, wrong = 'B') =>
  [id, `id: ${id}\nchoices: [{text: A, correct: true}, {text: ${wrong}}]`] as const;
const before = lessonFrom(webLesson(question('one'), question('two'), step('here'), step('end')));
const left = readPlace(JSON.stringify(placeOf(before, place.visits.slice(0, 3), { one: 1, two: 1 })))!;

test('a place follows its step, without the answers whose choices changed', () => {
  const after = lessonFrom(webLesson(step('new'), question('two', 'C'), question('one'), step('here'), step('end')));
  expect(movedPlace(after, left)).toEqual({ index: 3, answers: { one: 1 } });
});

test('a place whose step is unknown continues at the last answered question', () => {
  expect([undefined, 'gone'].map((id) => movedPlace(before, { ...left, step: id }).index)).toEqual([1, 1]);
});

test('a removed step leads to its replacement, but never finishes the lesson', () => {
  const lesson = builtInLesson('api-server');
  expect(movedPlace(lesson, { ...left, step: 'stored' }).index).toBe(lesson.steps.length - 2);
});
