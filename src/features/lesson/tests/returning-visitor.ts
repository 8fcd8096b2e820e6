// A visitor who left a lesson or an exam open.
import { waitFor } from '@testing-library/react';
import { expect } from 'vitest';
import { pageState, store } from '../../../app/state/index.ts';
import { encodeShareLink } from '../../../../tests/harness/share-link.ts';
import { lessonLink } from '../page/editor/link.ts';
import { shownRun } from '../page/graded/shown.ts';
import graded from './graded-example.md?raw';
import { taskShows } from './graded-page.ts';
import { pressInLesson, says } from './lesson-page.ts';
import { openApp, type App } from '../../../../tests/harness/app.tsx';
import { press } from '../../../../tests/harness/app/find.ts';
import { lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';

export const hashOf = (link: string): string => /#\S+/.exec(link)![0];
export const linkTo = (source: string): string => lessonLink({ source, translation: '' });

export const web = webLesson(['First'], ['Second'], ['Third'], ['End']);
export const sharedLesson = hashOf(encodeShareLink(lessonFrom(web).session));

/** Everything that the page has open, apart from a cluster. */
function opened(): string {
  const { activity, deck, storyPlayer } = store();
  const { kind, lesson = kind } = activity.current;
  const parts = [
    shownRun.getState()?.key,
    ['lesson', 'homework', 'storm'].includes(kind) && lesson,
    deck.state.getState().shown && 'slide',
    storyPlayer.state.getState().story && 'story',
    pageState.getState().dialog,
  ];
  return parts.flatMap((part) => (part ? part.split('@')[0] : [])).join();
}

export async function settlesOn(app: App, expected: string): Promise<void> {
  await waitFor(() => expect(opened()).toBe(expected));
  await app.wait(500);
  expect(opened()).toBe(expected);
  expect(document.body).not.toHaveTextContent(/couldn.t be loaded|Leave this attempt/);
}

export async function inLesson(): Promise<App> {
  const app = await openApp({ hash: linkTo(web) });
  await says('First');
  await pressInLesson('Next');
  await says('Second');
  return app;
}

export async function inExam(): Promise<App> {
  const app = await openApp({ hash: linkTo(graded) });
  await press('Start');
  await taskShows('Create a Deployment');
  return app;
}
