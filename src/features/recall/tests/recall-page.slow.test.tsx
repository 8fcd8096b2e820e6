import { act, screen, waitFor, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { click, find, press, region, shows } from '../../../../tests/harness/app/find.ts';
import { navigate, store } from '../../../app/state/index.ts';
import { loadLesson, progress, recordAnswer, saveProgress } from '../../lesson/page/index.ts';
import { dueKeys } from '../page/review.ts';

const guide = (): HTMLElement => document.querySelector('.guide')!;
const keys = (text: string) => userEvent.keyboard(text, { delay: null });
const missed = (...all: string[]) => ({
  finished: {},
  review: Object.fromEntries(all.map((key, at) => [key, { missed: true, atMs: at + 1 }])),
});

/** Presses keys, and waits until the list has this many steps and the stage has played them. */
async function name(text: string, steps: number): Promise<void> {
  await keys(text);
  await waitFor(() => {
    expect(guide().querySelectorAll('.recall__steps > li')).toHaveLength(steps);
    expect(guide().querySelector('[data-playing]')).toBeNull();
  });
}

const podCount = (): number =>
  store()
    .world.byResource.keys('pods')
    .filter((key) => key.startsWith('pods/default/')).length;

test('a linked round is played on the stage and by keyboard, and its miss comes back in Review', async () => {
  await openApp({ hash: '#recall=no-scheduler', moves: true });
  await region('Who acts next?');
  await name('{Enter}', 1);
  const stage = await region('Stage');
  expect(within(stage).getByText('Watches heartbeats, replaces pods')).not.toBeVisible();
  await waitFor(() => expect(stage.querySelector('[data-choice]')).not.toBeNull());
  await click('group', 'etcd', stage);
  await shows("The API server and etcd aren't answers.", stage);
  await click('group', 'kube-controller-manager', stage);
  await press('ReplicaSet controller', await find('group', 'Which controller?'));
  await shows('Not now. The ReplicaSet controller creates or deletes pods', guide());
  await name('1', 2);
  // The clock stops before each step, whatever the time controls ask for.
  act(() => store().toPresent());
  expect(podCount()).toBe(2);
  await name('b2', 3);
  expect(podCount()).toBe(3);
  await name('h', 4);
  await find('heading', '2 of 3 without a miss');
  await shows(/You picked: ReplicaSet controller.*Nothing picks a node/, guide());

  await click('tab', 'Learn');
  await find('button', /without a scheduler\? ?Best: 2 of 3/);
  await press(/^Review Retry something/);
  await shows('Review: 1 of 1', guide());
  await name('{PageDown}', 1);
  await name('b1', 2);
  await name('b2', 3);
  await name('h', 4);
  await find('heading', 'You named every step');
  await press('Done');
  expect(await region('Course')).not.toHaveTextContent('Review');
});

test('a learner who changes the cluster goes back to the round with their answers', async () => {
  const app = await openApp({ hash: '#recall=scale-up' });
  await press('Start', await region('Who acts next?'));
  await name('b1', 2);
  await click('tab', 'Learn');
  await keys('a');
  await press('Close Learn');
  expect(guide()).not.toHaveTextContent('Not now');
  await app.command({ type: 'kubectl', line: 'create namespace mine' });
  await press('Back to the round');
  await find('group', 'Who acts next?');
  expect(store().world.object('namespaces/mine')).toBeUndefined();
  await name('b2', 3);
});

test('a reload keeps the answers, and a round that the browser’s Back button leaves keeps its miss', async () => {
  const app = await openApp();
  await click('tab', 'Learn');
  await press('What happens when you scale up?');
  await shows('The clock stops before each step', guide());
  await name('{PageDown}', 1);
  await name('ab1', 2);
  await app.reload();
  await find('img', 'Missed', await region('Who acts next?'));
  expect(podCount()).toBe(2);
  expect(document.body).not.toHaveTextContent('Your cluster is back');
  history.back();
  await waitFor(() => expect(store().activity.current.kind).toBe('sandbox'));
  expect(dueKeys(progress().getState(), undefined)).toEqual(['recall:scale-up']);
});

test('while presenting, B is an answer and Page Down shows one', async () => {
  await openApp({ hash: '#recall=scale-up' });
  await region('Who acts next?');
  act(() => navigate({ presenting: true }));
  await find('button', /^Stop presenting/);
  await name('{PageDown}', 1);
  await keys('b');
  await find('group', 'Which controller?');
  await name('{PageDown}', 2);
  expect(document.querySelector('.blank')).toBeNull();
  expect(progress().getState().review).toBeUndefined();
});

test('leaving a round returns to the user’s cluster, and an unknown round is refused', async () => {
  const app = await openApp();
  await app.command({ type: 'kubectl', line: 'create namespace mine' });
  location.hash = '#recall=drain';
  await press('Play this round again');
  await press('Start', guide());
  await press('Leave the round');
  await waitFor(() => expect(store().world.object('namespaces/mine')).toBeDefined());
  expect(document.querySelector('.in-recall')).toBeNull();
  location.hash = '#recall=nothing';
  await shows('There is no round called “nothing”.');
});

test('Review shows a question about a replayed message with its picture, and then a prediction', async () => {
  await openApp();
  const lesson = (await loadLesson('nine-steps'))!;
  act(() =>
    ['seen', 'predict'].forEach((id) =>
      recordAnswer(
        lesson,
        lesson.steps.findIndex((step) => step.id === id),
        1,
      ),
    ),
  );
  await click('tab', 'Learn');
  await press(/^Review Retry 2 things/);
  await find('heading', 'The scheduler sees a pod with no node');
  await waitFor(() => expect(store().storyPlayer.state.getState().scene?.message.to).toMatch(/kube-scheduler$/));
  expect([store().view.getState().name, !!store().world.object('pods/default/hello')]).toEqual(['creation', true]);
  await click('radio', 'The API server', guide());
  await press('Check');
  await press('Next question');
  await find('heading', 'What does "created" mean?');
  expect(store().world.object('pods/default/hello')).toBeUndefined();
  await click('radio', 'A node has received it', guide());
  await press('Check');
  await within(guide()).findByText('Not quite. Try another answer.');
  await press('Leave the review');
  await waitFor(() => expect(screen.queryByRole('region', { name: 'Review' })).toBeNull());
  expect(dueKeys(progress().getState(), undefined)).toEqual(['nine-steps/predict']);
});

test('a reload returns to the same question of a review, with its answer', async () => {
  const app = await openApp();
  act(() => saveProgress(missed('nine-steps/seen', 'nine-steps/predict')));
  await click('tab', 'Learn');
  await press(/^Review Retry 2 things/);
  await find('heading', 'The scheduler sees a pod with no node');
  await click('radio', 'The API server', guide());
  await press('Check');
  await press('Next question');
  await find('heading', 'What does "created" mean?');
  await click('radio', 'A node has received it', guide());
  await press('Check');
  await app.reload();
  await find('heading', 'What does "created" mean?');
  await shows('Not quite. Try another answer.', guide());
  expect(store().activity.current).toMatchObject({ kind: 'review', review: { at: 1 } });
  await press('Leave the review');
  await waitFor(() => expect(store().activity.current.kind).toBe('sandbox'));
});

test('a review that has nothing left to ask says so', async () => {
  await openApp();
  act(() => saveProgress(missed('nine-steps/removed')));
  await click('tab', 'Learn');
  await press(/^Review Retry something/);
  await shows('The lessons have changed');
});

test('a review has the oldest misses and a round, but nothing of the open lesson', () => {
  const questions = ['a', 'b', 'c', 'd', 'e'].map((step) => `watch/${step}`);
  const stored = missed('probes/a', 'own:mine/a', ...questions, 'recall:drain', 'recall:rollout');
  expect(dueKeys(stored, 'probes')).toEqual([...questions.slice(0, 4), 'recall:drain']);
});
