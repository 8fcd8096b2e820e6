import { useLayoutEffect, useState } from 'react';
import { useStore } from 'zustand';
import { navigate, SCRIPTED, store, toView, viewUs } from '../../../../app/state/index.ts';
import { CLUSTER_VIEW, keysNamed, type StageViewState } from '../../../../app/state/navigation/stage-view.ts';
import { destinationsOf } from '../../../../app/views/network/access.ts';
import { viewOfStep } from '../../logic/lesson.ts';
import type { TestResult } from '../../logic/task-tests/result.ts';
import { fillAll } from '../../logic/values.ts';
import type { Review } from './review.ts';

const REQUEST_VIEW: StageViewState = { name: 'control-plane', subject: 'kube-apiserver' };

/** The view of the task's subject. It would be empty if the student never created that. */
function taskView({ task: { step }, start }: Review): StageViewState {
  const { world } = store();
  // The API server's view draws one request, so it says nothing about permissions in a cluster at rest.
  if (step.subject === REQUEST_VIEW.subject && step.competencies?.includes('rbac'))
    return { name: 'app', subject: undefined };
  const subject = step.subject && fillAll(step.subject, start.values);
  const isMissing =
    subject === 'networkpolicy'
      ? destinationsOf(world).length === 0
      : subject?.includes('/') && keysNamed(world, [subject]).length === 0;
  return isMissing ? CLUSTER_VIEW : { name: viewOfStep(step), subject };
}

/** Whether a test failed on the API server's decision. `auth can-i` isn't one: its own request is always allowed. */
function isAboutRequest({ failure }: TestResult): boolean {
  if (!failure || !('command' in failure.mismatch)) return false;
  const { command, output } = failure.mismatch;
  return !command.includes('can-i') && /\(Forbidden\)|server dry run|--as=|\$AS\b/.test(`${command} ${output}`);
}

function testView(review: Review, index: number): StageViewState {
  const name = review.task.step.tests[index]!.view;
  if (name) return { name, subject: undefined };
  return isAboutRequest(review.tests[index]!) ? REQUEST_VIEW : taskView(review);
}

/**
 * Shows the student's final cluster, or on the request that failed in a task about the API server.
 */
export function showOpening(review: Review): void {
  store().settings.getState().change({ railTab: '', drawerOpen: false });
  showEnd(review);
  const request = review.task.step.subject === REQUEST_VIEW.subject && review.tests.find(isAboutRequest);
  if (request) {
    store().seek(request.endUs);
    navigate(toView(REQUEST_VIEW), SCRIPTED);
  }
}

/** Follows what the stage shows, and plays a failed test when asked. */
export function useReviewStage(review: Review) {
  const [watched, setWatched] = useState<{ readonly review: Review; readonly index: number }>();
  const { tests, endUs } = review;
  /** What the stage shows. A number is the index of a test. */
  const shown = useStore(store().playback, (playback) =>
    viewUs(playback) < endUs
      ? 'work'
      : viewUs(playback) === endUs
        ? 'end'
        : Math.max(
            0,
            tests.findLastIndex(({ fromUs }) => fromUs < viewUs(playback)),
          ),
  );
  useLayoutEffect(() => showOpening(review), [review]);
  return {
    shown,
    watched: watched?.review === review ? watched : undefined,
    watch: (index: number): void => (
      navigate(toView(testView(review, index)), SCRIPTED),
      setWatched({ review, index })
    ),
    stop: (): void => setWatched(undefined),
  };
}

export function showEnd(review: Review): void {
  store().seek(review.endUs);
  navigate(toView(taskView(review)), SCRIPTED);
}
