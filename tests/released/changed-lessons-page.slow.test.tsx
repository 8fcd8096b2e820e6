import { act, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import { navigate, store } from '../../src/app/state/index.ts';
import { activePlayer } from '../../src/features/lesson/page/player/active-player.ts';
import { loadLesson } from '../../src/features/lesson/page/course/load.ts';
import { replacedSteps } from '../../src/features/lesson/page/course/released-steps.ts';
import { progress, saveProgress } from '../../src/features/lesson/page/progress/progress.ts';
import { findQuestion } from '../../src/features/recall/page/review.ts';
import { unfinishedAt } from '../../src/features/lesson/page/progress/stored-unfinished.ts';
import { updatePlace } from '../../src/features/lesson/page/updated/index.ts';
import { lessonShows, says } from '../../src/features/lesson/tests/lesson-page.ts';
import { openApp } from '../harness/app.tsx';
import { click, find, press, region, shows } from '../harness/app/find.ts';
import { lessonFrom, webLesson } from '../harness/lessons.ts';
import { samplesOf } from './artefacts.ts';

/** The lesson after a rewrite, with another cluster and other steps. */
const source = webLesson(
  ['Create', 'id: run\nvalues: {pod: {get: pods}}\ncheck: [{get: cm/one}]\nsolution: kubectl create configmap one'],
  ['Where is {{pod}}?', 'id: question\nchoices: [{text: A, correct: true}, {text: B}]'],
  ['The goal', 'id: goal\ncheck: [{get: cm/two, label: Two}]\nsolution: kubectl create configmap two'],
  ['Never', 'id: never\nwait: [{get: cm/never}]\ntimeout: 2s'],
  ['Summary', 'id: summary'],
).replace('id: web', 'id: nine-steps');

beforeEach(async () => {
  const lesson = (await loadLesson('nine-steps'))!;
  const [current, replaced] = [{ ...lesson }, replacedSteps['nine-steps'] ?? {}];
  Object.assign(lesson, lessonFrom(source));
  Object.assign(replacedSteps, { 'nine-steps': {} });
  return () => {
    Object.assign(lesson, current);
    Object.assign(replacedSteps, { 'nine-steps': replaced });
  };
});

const KEY = 'kubeglass.unfinished:nine-steps';
const { textOf, jsonOf } = samplesOf('664ef999');
const stored = jsonOf<Record<string, string>>('place.json')[KEY]!;
const place = unfinishedAt(KEY, stored)!;

async function openWith(text: string) {
  const app = await openApp();
  localStorage.setItem(KEY, text);
  return app;
}

async function expectEarlierCluster(): Promise<void> {
  const { saved } = store().session;
  const entries = (await saved.list()).filter(({ name }) => name === 'Lesson: Web (before the update)');
  expect(entries).toHaveLength(1);
  const session = JSON.stringify(await saved.peek(entries[0]!.id));
  expect(session).toContain('configmap mine');
  expect(session, "It must not have the rewritten lesson's Deployment").not.toContain('"replicas":2');
}

test('the course shows every unfinished lesson, and a changed one continues at its step', async () => {
  await openWith(stored);
  localStorage.setItem('kubeglass.unfinished:jobs', JSON.stringify({ ...place, lesson: 'jobs', total: 20 }));
  await click('tab', 'Learn');
  await find('button', /Step 13 of 14/, await region('Kubernetes in an hour'));
  await find('button', /^Jobs.*Step 13 of 20/, await region('Topics'));
  expect(await region('Course')).not.toHaveTextContent('New here?');
  await press('Continue', await region('Course'));
  await says('The goal');
  await lessonShows('This lesson was updated');
  expect(store().world.object('configmaps/default/one')).toBeDefined();
  await expectEarlierCluster();

  act(() => navigate({ dialog: 'sessions' }));
  const row = (await screen.findByText(/before the update/)).closest('li')!;
  fireEvent.click(within(row).getByRole('button', { name: /^Open/ }));
  await waitFor(() => expect(store().world.object('configmaps/default/mine')).toBeDefined());
  expect(activePlayer.getState().player).toBeUndefined();
  expect(localStorage.getItem(KEY)).toMatch(/"step":"goal".*configmap one/);
});

test('an interrupted update loses nothing, and an unreachable step leads to the one before it', async () => {
  const text = JSON.stringify({ ...place, step: 'never' });
  const app = await openWith(text);
  await app.finish(updatePlace(store(), (await loadLesson('nine-steps'))!, place, AbortSignal.abort()));
  expect(localStorage.getItem(KEY)).toBe(text);
  await app.revisit('#lesson=nine-steps', 'new tab');
  await says('The goal');
  expect(store().world.object('configmaps/default/two')).toBeUndefined();
  await expectEarlierCluster();
});

test("a link to a changed lesson's goal keeps the earlier cluster too", async () => {
  await openWith(stored);
  location.hash = '#lesson=nine-steps&step=goal';
  await says('The goal');
  await waitFor(expectEarlierCluster);
});

test('a teacher who chooses the changed lesson can grade with the version that was handed out', async () => {
  await openApp();
  await click('tab', 'Teach');
  await press(/Homework/);
  await press('Hand out');
  const dialog = await screen.findByRole('dialog');
  const files = [new File([textOf('nine-steps-Bo.json')], 'Bo.json'), new File([source], 'nine-steps.md')];
  fireEvent.drop(dialog, { dataTransfer: { files, types: ['Files'] } });
  await press('Grade with that version');
  await shows('Graded 1 of 1');
  await shows(/2 of 2.*1 of 1.*Complete/);
});

test.each([
  ['question', { pod: 'web-1' }, 1],
  ['question', {}, 1],
  ['predict', {}, undefined],
])('a review of the missed step %s with the values %j asks the step %j', async (id, values, asked) => {
  await openApp();
  const key = `nine-steps/${id}`;
  act(() => saveProgress({ finished: {}, review: { [key]: { missed: true, atMs: Date.now() + 1, values } } }));
  expect((await findQuestion(key))?.at).toBe(asked);
  expect(progress().getState().review![key]!.missed).toBe(asked !== undefined);
});
