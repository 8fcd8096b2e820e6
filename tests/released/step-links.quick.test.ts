import { describe, expect, test } from 'vitest';
import { isExam, loadLesson, type LoadedLesson } from '../../src/features/lesson/page/course/load.ts';
import { releasedLesson } from '../../src/features/lesson/page/course/released-places.ts';
import { numberedSteps, replacedSteps } from '../../src/features/lesson/page/course/released-steps.ts';
import { linkedStepIndex } from '../../src/features/lesson/page/course/step-links.ts';
import { lessonReleases, samplesOf } from './artefacts.ts';

const TABLES = 'src/features/lesson/page/course/released-steps.ts';

/** The step IDs of each built-in lesson in a release, in order. */
function stepsOf(commit: Parameters<typeof samplesOf>[0]): Map<string, string[]> {
  const lessons = Object.entries(samplesOf(commit).jsonOf<Record<string, string>>('steps.json'));
  return new Map(lessons.map(([key, ids]) => [key, ids.split(' ')]));
}

/** Where releases gave a number to different steps, the first in this list keeps it. */
const releases = [...new Set(['7c079287' as const, ...lessonReleases])].map(stepsOf);
const keys = [...new Set(releases.flatMap((release) => [...release.keys()]))];
const releasedIds = (key: string): string[] => [...new Set(releases.flatMap((release) => release.get(key) ?? []))];

async function lessonOf(key: string): Promise<LoadedLesson> {
  const lesson = await loadLesson(key);
  if (!lesson) throw new Error(`Released links name the lesson "${key}", which is missing or has mistakes.`);
  return lesson;
}

describe.each(keys.filter((key) => !isExam(key)))('%s', (key) => {
  test('every released step ID and number opens that step or its replacement', async () => {
    const lesson = await lessonOf(key);
    expect(
      releasedIds(key).filter((id) => linkedStepIndex(lesson, id) === undefined),
      `Released links name these steps. Keep their IDs, or map each to the nearest step in replacedSteps (${TABLES})`,
    ).toEqual([]);
    const numbered = releases.reduce<string[]>(
      (ids, release) => ids.concat(release.get(key)?.slice(ids.length) ?? []),
      [],
    );
    expect(
      numbered.map((_, at) => linkedStepIndex(lesson, String(at + 1))),
      `Released numbers open other steps. The lesson's row in numberedSteps (${TABLES}) must be "${numbered.join(' ')}"`,
    ).toEqual(numbered.map((id) => linkedStepIndex(lesson, id)));
    expect(numberedSteps[key]?.split(' '), 'A number without an entry moves with every edit').toHaveLength(
      numbered.length,
    );
  });
});

test('the positions in the places of 664ef999 name the steps of that release', () => {
  const lessons = [...stepsOf('664ef999')].filter(([key]) => !isExam(key));
  expect(lessons.map(([key]) => [key, releasedLesson(key)?.steps])).toEqual(lessons);
});

test.each(Object.entries(replacedSteps))("%s doesn't reuse a removed step's ID", async (key, replaced) => {
  expect(
    (await lessonOf(key)).steps.map(({ id }) => id).filter((id) => Object.hasOwn(replaced, id)),
    `Links to these IDs open another step. Choose a new ID, or if the step is back, remove it from replacedSteps (${TABLES})`,
  ).toEqual([]);
});

test.each(keys.filter(isExam))('%s has every released task', async (key) => {
  const { steps } = await lessonOf(key);
  expect(
    releasedIds(key).filter((id) => !steps.some((step) => step.id === id)),
    'Released links and saved attempts name these tasks. Keep their IDs',
  ).toEqual([]);
});
