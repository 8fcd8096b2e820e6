import { act, screen, waitFor } from '@testing-library/react';
import { expect, onTestFinished, test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { click, find, press, region, shows } from '../../../../tests/harness/app/find.ts';
import { lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';
import { store } from '../../../app/state/index.ts';
import { loadLesson } from '../page/course/load.ts';
import { HOUR } from '../page/course/paths.ts';
import { showLesson } from '../page/open/activity.ts';
import { saveProgress } from '../page/progress/progress.ts';
import { lessonShows, pressInLesson, says } from './lesson-page.ts';

/** Finishes a lesson of the course, whose steps are replaced by a summary, after the `earlier` ones. */
async function finish(id: string, earlier: readonly string[]): Promise<void> {
  const lesson = (await loadLesson(id))!;
  const original = { ...lesson };
  Object.assign(lesson, lessonFrom(webLesson(['Summary']).replace('id: web', `id: ${id}`)));
  onTestFinished(() => void Object.assign(lesson, original));
  await openApp();
  act(() => {
    saveProgress({ finished: Object.fromEntries(earlier.map((one) => [one, { right: 0, of: 0 }])) });
    showLesson(id);
  });
  await says('Summary');
  await pressInLesson('Finish');
}

test("a lesson of the hour ends with what was learned, and with the next lesson's problem", async () => {
  await finish('first-manifest', ['the-house']);
  await find('heading', 'Lesson complete');
  await lessonShows(/2 of 9 done.*how a manifest describes an object.*Next: Declarative configuration.*Which one wins/);
  const picture = (await region('Kubernetes in an hour')).querySelector('svg');
  expect(picture).toHaveTextContent('Manifest');
  expect(picture).not.toHaveTextContent('Service');

  await click('tab', 'Explore');
  expect(screen.queryByRole('region', { name: 'Kubernetes in an hour' })).toBeNull();
  await press('Close Explore');
  await pressInLesson('Back');
  await says('Summary');
  expect(screen.queryByRole('region', { name: 'Kubernetes in an hour' })).toBeNull();
  await pressInLesson('Finish');
  await pressInLesson('Next lesson');
  await waitFor(() => expect(store().activity.current.lesson).toBe('say-it-once'));
});

test('the end of the hour leads to the topics', async () => {
  await finish('nine-steps', HOUR.slice(0, -1));
  await says("You've finished Kubernetes in an hour");
  await pressInLesson('Choose a topic');
  await shows('Builds on: Your first manifest', await region('Topics'));
});

test('the hour ends with “Who acts next?”', async () => {
  await finish('nine-steps', HOUR.slice(0, -1));
  await pressInLesson('Who acts next?');
  await shows('What happens when you scale up?', await region('Who acts next?'));
});

test('a chapter ends with whichever of its lessons is finished last', async () => {
  await finish('probes', ['multi-container', 'pod-stops', 'jobs', 'restart-loop']);
  await says('Chapter complete');
  await region('Workloads');
});
