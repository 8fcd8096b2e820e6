import { useEffect, useState } from 'react';
import { plainText } from '../../lesson/logic/index.ts';
import {
  findOwnLesson,
  loadedLesson,
  type LoadedLesson,
  loadLesson,
  stepLinkName,
  textIn,
} from '../../lesson/page/index.ts';
import type { Language } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { lessonLink, linkedText } from '../../lesson/page/editor/index.ts';

/** The lesson file that is being played, if any, and a link that contains it. */
export function openLessonFile() {
  const key = store().activity.current.lesson ?? '';
  const [files, lesson] = [findOwnLesson(key), loadedLesson(key)];
  if (!files || !lesson) return undefined;
  const linked = { source: files.source, translation: files.translation ?? '' };
  const link = lessonLink(linked).slice(1);
  return {
    key,
    link,
    text: linkedText(linked),
    title: { en: textIn(lesson, 'en').title, ko: textIn(lesson, 'ko').title },
  };
}

/** The fragment that opens the current step of the open lesson, and the lesson file that it contains, if any. */
export function openStep(): { readonly fragment: string; readonly text: string; readonly title: string } | undefined {
  const activity = store().activity.current;
  const lesson = activity.kind === 'lesson' ? loadedLesson(activity.lesson) : undefined;
  const { step, titles } = store().lesson.getState();
  if (!lesson || !titles?.step) return undefined;
  const { link = `lesson=${lesson.key}`, text = '' } = openLessonFile() ?? {};
  return { fragment: `#step=${stepLinkName(lesson, step)}&${link}`, text, title: titles.step };
}

interface LinkedStep {
  /** The value of `step` in a link. */
  readonly value: string;
  readonly title: string;
}

/** The steps of a lesson that can be embedded. There are none until it has loaded, or if it can't be. */
export function useLinkedSteps(key: string | undefined, language: Language): readonly LinkedStep[] {
  const [lesson, setLesson] = useState<LoadedLesson>();
  useEffect(() => {
    if (key === undefined) return undefined;
    let isWanted = true;
    loadLesson(key).then(
      (loaded) => isWanted && setLesson(loaded),
      () => undefined,
    );
    return () => void (isWanted = false);
  }, [key]);
  if (!lesson || lesson.key !== key) return [];
  const titles = textIn(lesson, language).steps.map(({ title }) => plainText(title).replace(/\{\{\w+\}\}/g, '…'));
  return titles.flatMap((title, index) => (title === '' ? [] : { value: stepLinkName(lesson, index), title }));
}
