import { describe, expect, test } from 'vitest';
import { isInCourse, missingSentences } from '../command/course-rules.ts';
import { catalog } from '../page/course/catalog.ts';
import { isSolvedByButtons } from '../logic/goal.ts';
import { conditionFields, isScored, isTask } from '../logic/lesson.ts';
import { examplePath, lessonAt, lessonFrom, lessonPaths, webLesson } from '../../../../tests/harness/lessons.ts';

// solutions.test.ts plays these lessons.
const lessons = lessonPaths.map(lessonAt);
const challenges = lessons.filter(({ isChallenge }) => isChallenge);
const course = lessons.filter(({ isChallenge, id }) => !isChallenge && id !== 'first-visit');

test('the catalog lists every lesson and challenge with its own seed', () => {
  expect(catalog.map(({ id, seed, chapter, title }) => [id, seed, chapter === 'challenges', title.ko])).toEqual(
    lessons.map(({ id, session, isChallenge, translation }) => [id, session.seed, isChallenge, translation!.title]),
  );
  expect(new Set(catalog.map(({ seed }) => seed)).size).toBe(catalog.length);
});

test('the first task of the course shows its command', () => {
  const { steps, text } = course[0]!;
  const at = steps.findIndex(isTask);
  const commands = text.steps[at]!.blocks.flatMap((block) => (block.kind === 'code' && block.button ? block.text : []));
  expect(commands).toEqual(steps[at]!.solution);
});

describe.each(lessons)('$id', ({ id, steps, text, translation, isChallenge }) => {
  test('every condition has a diagnosis', () => {
    const unexplained = steps.flatMap((step) =>
      conditionFields
        .filter((field) => step[field].some(({ otherwise }) => !otherwise))
        .map((field) => `${step.id} ${field}`),
    );
    expect(unexplained).toEqual([]);
  });

  if (id === 'first-visit') return;

  test('has the parts that every lesson or challenge has', () => {
    const links = (ending: unknown): boolean => JSON.stringify(ending).includes('"href":"https://kubernetes.io/');
    const parts = {
      task: steps.some(isTask),
      question: steps.some(isScored),
      documentation: links(text.steps.at(-1)) && links(translation!.steps.at(-1)),
      ...(isChallenge
        ? { keep: steps.some(({ keep }) => keep.length > 0), rejects: steps.some(({ rejects }) => rejects.length > 0) }
        : {
            prediction: steps.some(({ predict, scored }) => predict && !scored),
            subject: steps.slice(0, -1).every(({ show }) => show?.length),
          }),
    };
    expect(Object.entries(parts).filter(([, isThere]) => !isThere)).toEqual([]);
  });
});

describe.each(course)('$id makes the learner decide', ({ steps, text, minutes }) => {
  test('on the picture', () => {
    expect(steps.some(({ choices = [] }) => choices.some(({ object, correct }) => object && correct))).toBe(true);
  });

  test('after at most three steps of only Next or Run, and within eight minutes', () => {
    const kinds = steps.map((step, at) =>
      step.choices || (isTask(step) && !isSolvedByButtons(step, text.steps[at]!)) ? '?' : '.',
    );
    expect(kinds.join('')).not.toContain('....');
    expect(minutes).toBeLessThanOrEqual(8);
  });
});

test.each([
  ['swapping the image', /set image/],
  ['deleting a required variable', /set env .*\w-(\s|"|$)|remove.*\/env/],
  ['publishing addresses that are not ready', /publishNotReadyAddresses/],
  ['an emptyDir instead of a claim', /emptyDir/],
  ['deleting past a budget', /--force|--disable-eviction/],
  ['a policy that allows everything', /egress.{0,12}\{\}/],
])('a challenge rejects %s', (_, pattern) => {
  expect(JSON.stringify(challenges.flatMap(({ steps }) => steps.map(({ rejects }) => rejects)))).toMatch(pattern);
});

test.each(lessons.filter(({ id }) => id.startsWith('outage-')))(
  '$id has two cures, a false one and a source',
  (lesson) => {
    const { tests, accepts, rejects } = lesson.steps.find(({ id }) => id === 'prevent')!;
    expect([tests, accepts, rejects].map(({ length }) => length)).not.toContain(0);
    const source = lesson.steps.findIndex(({ id }) => id === 'source');
    for (const { steps } of [lesson.text, lesson.translation!])
      expect(steps[source]!.source.body).toContain('](https://');
  },
);

test('only the course has to explain its goals and waits', () => {
  const bare = lessonFrom(webLesson(['A'], ['B', 'setup: ls\ncheck: [{get: cm/a, label: A}]']));
  expect(missingSentences(bare).map(({ message }) => message.split(':')[0])).toEqual(['waiting', 'solved']);
  expect([lessonPaths[0]!, examplePath].map(isInCourse)).toEqual([true, false]);
});
