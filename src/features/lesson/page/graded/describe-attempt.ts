import { translate, type Language } from '../../../../app/i18n/index.ts';
import type { WorkDescription } from '../../../../app/feature-api/feature.ts';
import { readFiles } from '../editor/reading.ts';
import { exams } from '../exams/exams.ts';
import { attemptAt } from './stored-attempt.ts';

/** Describes a stored attempt. Returns undefined for other work. */
export function describeAttempt(key: string, text: string, language: Language): WorkDescription | undefined {
  const attempt = attemptAt(key, text);
  if (!attempt) return undefined;
  const t = translate('graded', language);
  const { lesson, student, practiced, startedAtMs, finishedAtMs, work, answers } = attempt;
  const title =
    typeof lesson === 'string'
      ? exams.find(({ id }) => id === lesson)?.title[language]
      : readFiles(lesson).lesson?.text.title;
  const atMs = finishedAtMs ?? startedAtMs;
  const time = new Date(atMs ?? 0).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' });
  const state = t(finishedAtMs === undefined ? 'attempt.started' : 'attempt.finished', { time });
  const tasks = t('attempt.tasks', { count: Object.keys({ ...work, ...answers }).length });
  return {
    title: [title ?? key, student?.name, practiced].filter(Boolean).join(' · '),
    details: atMs === undefined ? t('attempt.notStarted') : `${state} · ${tasks}`,
  };
}
