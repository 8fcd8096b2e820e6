import { translate, type Language } from '../../../app/i18n/index.ts';
import type { WorkDescription } from '../../../app/feature-api/feature.ts';
import { store } from '../../../app/state/index.ts';
import { readFiles } from '../../lesson/page/editor/index.ts';
import { titleOf } from './assigned.ts';
import { homeworkAt } from './kept-homework.ts';
import { ORIGINAL_KEY, originalIn } from './original.ts';

/** Describes a student's stored homework or a teacher's original. Returns undefined for other work. */
export function describeHomework(key: string, text: string, language: Language): WorkDescription | undefined {
  const t = translate('homework', language);
  const original = key === ORIGINAL_KEY ? originalIn(text) : undefined;
  if (original) return { title: t('work.original'), details: titleOf(original, language) };
  const homework = homeworkAt(key, text);
  const lesson = homework && readFiles({ source: homework.source, translation: '' }).lesson;
  if (!lesson) return undefined;
  const { name, visits, commands } = homework.work;
  const count = Math.max(0, commands.length - lesson.session.commands.length);
  const { activity } = store();
  return {
    title: `${lesson.text.title} · ${name}`,
    details: `${t('work.atStep', { step: Math.max(1, visits.length) })} · ${translate('sessions', language)('commands', { count })}`,
    beforeSwitch: () => void (key === `kubeglass.${activity.current.lesson}` && activity.endLesson()),
  };
}
