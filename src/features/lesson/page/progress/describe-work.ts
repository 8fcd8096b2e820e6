import { translate, type Language } from '../../../../app/i18n/index.ts';
import type { WorkDescription } from '../../../../app/feature-api/feature.ts';
import { store } from '../../../../app/state/index.ts';
import { findEntry } from '../course/catalog.ts';
import { describeAttempt } from '../graded/describe-attempt.ts';
import { commandsOf, unfinishedAt, unfinishedKey } from './stored-unfinished.ts';

/** Describes an unfinished lesson or an attempt. Returns undefined for other work. */
export function describeWork(key: string, text: string, language: Language): WorkDescription | undefined {
  const unfinished = unfinishedAt(key, text);
  if (!unfinished) return describeAttempt(key, text, language);
  const { lesson, own, visits } = unfinished;
  const { activity } = store();
  return {
    title: findEntry(lesson)?.title[language] ?? own?.title ?? lesson,
    details: translate('lesson', language)('unfinished', { step: visits.length, count: commandsOf(unfinished).length }),
    beforeSwitch: () => void (key === unfinishedKey(activity.current.lesson ?? '') && activity.endLesson()),
  };
}
