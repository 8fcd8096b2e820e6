import { afterAll, beforeAll, expect, test } from 'vitest';
import type { LessonProgress } from '../../src/embed/stage.ts';
import { coursePage } from './course-page.ts';
import { Kubeglass } from './page.ts';
import { command } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch({ framedBy: 'http://127.0.0.1:*' });
});
afterAll(() => kubeglass.close());

test("the element reports a lesson's progress to its page, and starts only when it comes into view", async () => {
  const { origin } = new URL(kubeglass.address);
  const port = await coursePage(
    origin,
    `<script src="${kubeglass.address}stage.js"></script>
<kubeglass-stage lesson="first-visit" title="First" width="900" height="600"></kubeglass-stage>
${'<p>Text</p>'.repeat(200)}<kubeglass-stage story="birth" lang="ko" title="Second"></kubeglass-stage>`,
    origin,
  );
  const page = await kubeglass.browser.newPage({ locale: 'en-US' });
  const complaints: string[] = [];
  page.on('console', (message) => message.type() === 'error' && complaints.push(message.text()));
  await page.goto(`http://127.0.0.1:${port}/`);
  await page.evaluate(() => {
    const heard: LessonProgress[] = [];
    document.querySelector('kubeglass-stage')!.addEventListener('lesson', ({ detail }) => heard.push(detail));
    Object.assign(window, { heard });
  });
  const heard = (): Promise<readonly LessonProgress[]> =>
    page.evaluate(() => (window as unknown as { heard: LessonProgress[] }).heard);
  const stage = page.frameLocator('iframe[title="First"]');
  const lesson = stage.getByRole('region', { name: 'Lesson' });
  await lesson.getByRole('button', { name: 'Apply' }).waitFor({ timeout: 90_000 });
  expect(page.frames().filter((frame) => frame.url().includes('lang=ko'))).toEqual([]);
  const frame = page.frames().find((one) => one.url().includes('embed=1'))!;
  for (const name of ['Apply', 'Next', 'Power off: node-2', 'Next', 'Check', 'Power on: node-2']) {
    if (name === 'Check') await lesson.getByRole('radio').last().check();
    await lesson.getByRole('button', { name, exact: true }).click({ timeout: 90_000 });
    await command(frame, { type: 'speed', speed: 200 });
  }
  await expect.poll(async () => (await heard()).at(-1)?.finished).toBe(true);
  const steps = await heard();
  expect(steps.map(({ done }) => done)).toEqual(steps.map((_, index) => index));
  expect(steps.at(-1)).toMatchObject({ lesson: 'first-visit', done: 6, steps: 6 });

  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  const second = page.frameLocator('iframe[title="Second"]');
  await second.getByRole('region', { name: '과정 따라가기' }).waitFor({ timeout: 90_000 });
  // Changing the attributes loads another stage in the same element.
  await page.evaluate(() =>
    Object.assign(document.querySelectorAll('kubeglass-stage')[1]!, { story: '', start: 'one' }),
  );
  await second.getByRole('group', { name: 'node-1', exact: true }).waitFor({ timeout: 90_000 });
  expect(await second.getByRole('group', { name: 'node-2', exact: true }).count()).toBe(0);
  expect(complaints).toEqual([]);
  await page.close();
}, 300_000);
