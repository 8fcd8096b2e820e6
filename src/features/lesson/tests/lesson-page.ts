import { waitFor, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect } from 'vitest';

/** A lesson shows an action in slow motion for many seconds, so its waits take longer frames, and more of them. */
const SLOW_MOTION = { interval: 250, timeout: 60_000 };

/** The lesson's region, which is replaced when the lesson has loaded. */
export const lesson = (): HTMLElement => document.querySelector('[aria-label=Lesson]')!;

/** Waits for an element in the lesson and clicks it. */
export async function clickInLesson(role: string, name: string | RegExp): Promise<void> {
  const element = await waitFor(() => within(lesson()).getByRole(role, { name }), SLOW_MOTION);
  await userEvent.click(element, { delay: null, pointerEventsCheck: 0 });
}

export const pressInLesson = (name: string | RegExp): Promise<void> => clickInLesson('button', name);

export const answerInLesson = (name: string | RegExp): Promise<void> =>
  clickInLesson('radio', name).then(() => pressInLesson('Check'));

export const lessonShows = (text: string | RegExp): Promise<void> =>
  waitFor(() => void expect(lesson()).toHaveTextContent(text), SLOW_MOTION);

const heading = (): HTMLElement => within(lesson()).getByRole('heading');

/** Waits for the step with this heading. */
export const says = (text: string | RegExp): Promise<void> =>
  waitFor(() => void expect(heading()).toHaveTextContent(text), SLOW_MOTION);

/** Waits for the step with this heading, and skips the wait before it, as a user can. */
export const skipTo = (text: string | RegExp): Promise<void> =>
  waitFor(() => {
    if (!heading().textContent.match(text)) within(lesson()).queryByText('Skip ahead')?.click();
    expect(heading()).toHaveTextContent(text);
  }, SLOW_MOTION);
