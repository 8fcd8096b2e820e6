// Prints as JSON how many ms the built page takes to open a link to each lesson's last step, to skip each wait, or to
// start playing a goal's test.
// Usage: bench-waits.ts links|skips|goals [LESSON…]
import type { Page } from 'playwright-core';
import { dist } from '../../../../scripts/fresh-build.mjs';
import { perform } from '../../../../scripts/lesson-storyboard/perform.ts';
import { playLesson } from '../../../../scripts/lesson-storyboard/play-lesson.ts';
import type { Storyboard } from '../../../../scripts/lesson-storyboard/storyboard.ts';
import { launchBrowser } from '../../../../tests/browser/shared-browser.ts';
import { isReady } from '../../../../tests/browser/steps.ts';
import { newContext, visit } from '../../../../tests/browser/visit.ts';
import { lessonAt, lessonPaths } from '../../../../tests/harness/lessons.ts';
import { serveFolder } from '../../../hosts/node/static-server.ts';
import type { Lesson } from '../logic/lesson.ts';
import { fillAll } from '../logic/values.ts';
import type { LessonPlace } from '../page/progress/place.ts';

type Times = Record<string, number>;

/** From changing the address of a running page until it shows the step, and its cluster at that moment. */
async function timeLink(page: Page, { id, steps, text, session }: Lesson): Promise<Times> {
  const step = steps[text.steps.findLastIndex(({ title }) => title.length > 0)]!.id;
  const startMs = performance.now();
  await page.evaluate(`location.hash = '#step=${step}&lesson=${id}'`);
  await page.evaluate(`kubeglass.when(({ seed }) => seed === ${JSON.stringify(session.seed)}).then(() => {})`);
  await page.locator('.guide__document:is([data-source=lesson], [data-source=slides]) .guide__title').waitFor();
  return { [`${id}/${step}`]: performance.now() - startMs };
}

/** Runs in the page. Notes the time from the first press of Skip ahead until the next step has been reached. */
function recordSkips(): void {
  const skips: [number, number][] = [];
  const pressed = new Set<number>();
  const reached = (): number =>
    (JSON.parse(sessionStorage.getItem('kubeglass.lesson')!) as { visits: unknown[] }).visits.length;
  const note = ({ target }: Event): void => {
    if ((target as Element).textContent !== 'Skip ahead' || pressed.has(reached())) return;
    if (document.querySelector('.test-stage')) return;
    pressed.add(reached());
    const [index, startMs] = [reached(), performance.now()];
    const timer = setInterval(() => {
      if (reached() === index) return;
      clearInterval(timer);
      skips.push([index, performance.now() - startMs]);
    }, 20);
  };
  addEventListener('click', note, true);
  Object.assign(globalThis, { skips });
}

async function timeSkips(page: Page, lesson: Lesson): Promise<Times> {
  await page.evaluate(recordSkips);
  await page.evaluate(`location.hash = '#lesson=${lesson.id}'`);
  await playLesson({ page, capture: () => page.waitForTimeout(100) } as unknown as Storyboard, lesson, 'en');
  const skips = await page.evaluate<[number, number][]>('skips');
  return Object.fromEntries(skips.map(([index, ms]) => [`${lesson.id}/${lesson.steps[index]!.id}`, ms]));
}

/** From the end of the solution's last command until a test plays, after ten seconds of reading the task. */
async function timeGoal(page: Page, { id, steps }: Lesson): Promise<Times> {
  const step = steps.findLast(({ tests, manifest }) => tests.length > 0 && manifest);
  if (!step) return {};
  await page.evaluate(`location.hash = '#step=${step.id}&lesson=${id}'`);
  await page.locator('.goal-manifest').waitFor();
  await page.waitForTimeout(10_000);
  const place = JSON.parse(await page.evaluate<string>("sessionStorage.getItem('kubeglass.lesson')")) as LessonPlace;
  await perform(page, fillAll(step.solution, place.visits.at(-1)!.values));
  const startMs = performance.now();
  await page.waitForFunction(
    () => document.querySelector('.test-run, .goal-solved') && !document.querySelector('.test-run [aria-busy=true]'),
  );
  const waitedMs = performance.now() - startMs;
  // Nothing plays if the tests also pass in the unchanged cluster.
  return (await page.locator('.test-run').count()) > 0 ? { [`${id}/${step.id}`]: waitedMs } : {};
}

const measures = { links: timeLink, skips: timeSkips, goals: timeGoal };
const [what, ...ids] = process.argv.slice(2);
const lessons = lessonPaths.map(lessonAt).filter(({ id }) => ids.length === 0 || ids.includes(id));
const [server, browser] = await Promise.all([serveFolder(dist, { basePath: '/' }), launchBrowser()]);
const times: Times = {};
for (const lesson of lessons) {
  const view = { first: true, size: { width: 1280, height: 720 } };
  const { page, context } = await visit(await newContext(browser, view), view, `http://127.0.0.1:${server.port}/`);
  await isReady(page);
  Object.assign(times, await measures[what as keyof typeof measures](page, lesson));
  await context.close();
}
await Promise.all([browser.close(), server.close()]);
console.log(JSON.stringify(times));
