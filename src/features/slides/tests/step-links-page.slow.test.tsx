import { waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { region, shows } from '../../../../tests/harness/app/find.ts';
import { builtInLesson, webLesson } from '../../../../tests/harness/lessons.ts';
import { pageState, store } from '../../../app/state/index.ts';
import { plainText } from '../../lesson/logic/lesson.ts';
import { lessonLink } from '../../lesson/page/editor/link.ts';
import { says } from '../../lesson/tests/lesson-page.ts';

const { steps, text } = builtInLesson('watch');
const indexOf = (id: string): number => steps.findIndex((step) => step.id === id);
const titleAt = (index: number): string => plainText(text.steps[index]!.title);
const showsSlide = (at: number) =>
  waitFor(() => expect(store().deck.state.getState()).toMatchObject({ at, shown: true }));

test('a removed step opens its replacement as a figure', async () => {
  await openApp({ hash: '#step=polled&lesson=watch' });
  await shows(titleAt(indexOf('predict')), await region('Figure'));
});

test.each([
  ['a built-in lesson', '#lesson=watch', titleAt(0)],
  ['a lesson file', lessonLink({ source: webLesson(['Look around'], ['Done']), translation: '' }), 'Look around'],
])('an unknown step of %s opens the lesson with a notice', async (_, link, title) => {
  await openApp({ hash: `${link}&step=gone` });
  await says(title);
  await shows('has no step “gone”');
});

test.each(['step', 'slide'])("an unknown %s of a lesson's slides opens the first slide with a notice", async (name) => {
  await openApp({ hash: `#slides=watch&${name}=99` });
  await showsSlide(0);
  await shows('has no step “99”');
});

test("a slide's released number follows its step", async () => {
  await openApp({ hash: '#slides=watch&slide=9' });
  await showsSlide(indexOf('summary'));
});

test('a step with `compare: open` opens the comparison as a figure too', async () => {
  const { id } = builtInLesson('push-once').steps.find(({ compare }) => compare === 'open')!;
  await openApp({ hash: `#step=${id}&lesson=push-once` });
  await region('Figure');
  await waitFor(() => expect(pageState.getState().mode).toBe('platforms'));
});
