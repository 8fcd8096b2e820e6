import type { Page } from 'playwright-core';
import { isTask, type Lesson, type LessonLanguage, type Step } from '../../src/features/lesson/logic/lesson.ts';
import { fillAll } from '../../src/features/lesson/logic/values.ts';
import { hasVerdictFirst } from '../../src/features/lesson/logic/verdict.ts';
import type { LessonPlace } from '../../src/features/lesson/page/progress/place.ts';
import { goal as englishGoal } from '../../src/features/lesson/text/en/goal.ts';
import { lesson as english } from '../../src/features/lesson/text/en/lesson.ts';
import { goal as koreanGoal } from '../../src/features/lesson/text/ko/goal.ts';
import { lesson as korean } from '../../src/features/lesson/text/ko/lesson.ts';
import { pressIfShown, readGuide, waitForGuide } from './guide.ts';
import { perform } from './perform.ts';
import type { Storyboard } from './storyboard.ts';
import { letterOf } from '../../src/app/guide/document/model.ts';

const texts = { en: { ...english, solved: englishGoal.solved }, ko: { ...korean, solved: koreanGoal.solved } };

/** The steps that the player has reached, with the pod names and other values of this run. */
async function visitsOf(page: Page): Promise<LessonPlace['visits']> {
  const stored = await page.evaluate(() => sessionStorage.getItem('kubeglass.lesson'));
  return stored ? (JSON.parse(stored) as LessonPlace).visits : [];
}

/** Plays the open lesson with the correct answers and the solutions. Captures each step, solved goal and ending. */
export async function playLesson(board: Storyboard, { id, steps }: Lesson, language: LessonLanguage): Promise<void> {
  for (const [index, step] of steps.entries()) {
    await reach(board, index, language);
    if (hasVerdictFirst({ id, steps }, index)) await passVerdict(board, index, language);
    await board.capture(`Step ${index + 1} (${step.id})`);
    if (index < steps.length - 1) await complete(board, step, index);
  }
  if ((await readGuide(board.page)).next !== texts[language].finish) return;
  await board.page.locator('.guide__next').click();
  await board.capture('The ending');
}

async function reach(board: Storyboard, index: number, language: LessonLanguage): Promise<void> {
  const [{ page }, { skip, solved, stuck }] = [board, texts[language]];
  await waitForGuide(page, `step ${index + 1}`, async ({ title }) => {
    if ((await visitsOf(page)).length > index) return true;
    if (title === stuck.title) throw new Error(`The lesson can't reach step ${index + 1}.`);
    if (title === solved) {
      await board.capture(`Step ${index}`);
      await page.locator('.guide__next').click();
    } else await pressIfShown(page, skip);
    return false;
  });
}

async function passVerdict(board: Storyboard, index: number, language: LessonLanguage): Promise<void> {
  await waitForGuide(board.page, 'the verdict', ({ title }) => title === texts[language].predictionResult);
  await board.capture(`Before step ${index + 1}`);
  await board.page.locator('.guide__next').click();
}

/** Rejects if a choice that names something has no outline on the stage. */
async function findTargets(page: Page, { choices = [] }: Step): Promise<void> {
  const letters = await page.locator('.stage-choices__target').allTextContents();
  const missing = choices.find(({ object }, index) => object && !letters.includes(letterOf(index)));
  if (missing) throw new Error(`The picture doesn't draw the choice ${missing.object}.`);
}

async function complete(board: Storyboard, step: Step, index: number): Promise<void> {
  const { page } = board;
  if (step.choices) {
    await findTargets(page, step);
    const correct = step.choices.findIndex((choice) => choice.correct);
    await page.locator('.guide__choices input').nth(Math.max(0, correct)).check();
    await page.locator('.guide__next').click();
    // Submitting a prediction also leaves its step.
    if (step.predict) return;
    if (step.choices[correct]?.object) await board.capture(`Step ${index + 1}, answered`);
  }
  if (!isTask(step)) return page.locator('.guide__next').click();
  if (step.countdown) await page.locator('.guide__next').click();
  const { values } = (await visitsOf(page))[index]!;
  await perform(page, fillAll(step.solution, values));
}
