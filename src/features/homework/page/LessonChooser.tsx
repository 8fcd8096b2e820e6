import { useId } from 'react';
import { useStore } from 'zustand';
import { catalog, textIn } from '../../lesson/page/index.ts';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { FileButton } from '../../../app/ui/FileButton.tsx';
import { Button } from '../../../app/ui/index.ts';
import { openHomework } from './open.ts';
import { original } from './original.ts';
import type { TeacherInput } from './useTeacherInput.ts';

const groups = [
  ['lessons', catalog.filter(({ chapter }) => chapter !== 'challenges')],
  ['challenges', catalog.filter(({ chapter }) => chapter === 'challenges')],
] as const;

/** Shows the lesson that is handed out and graded, and replaces it with a built-in one, exam tasks or a file. */
export function LessonChooser({ input }: { readonly input: TeacherInput }) {
  const { t } = useTexts('homework');
  const language = useLanguage();
  const id = useId();
  const lesson = useStore(original)?.lesson;
  return (
    <div className="homework__row">
      <label htmlFor={id}>{t('lesson.label')}</label>
      <select id={id} value={lesson?.key ?? ''} onChange={({ target }) => input.chooseBuiltIn(target.value)}>
        {!catalog.some((entry) => entry.id === lesson?.key) && (
          <option value="">{lesson ? textIn(lesson, language).title : t('lesson.choose')}</option>
        )}
        {groups.map(([group, entries]) => (
          <optgroup key={group} label={t(`lesson.${group}`)}>
            {entries.map((entry) => (
              <option key={entry.id} value={entry.id}>
                {entry.title[language]}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
      <Button onClick={() => openHomework({ view: 'tasks' })}>{t('tasks.open')}</Button>
      <FileButton label={t('lesson.open')} accept=".md,image/*" onFiles={input.addFiles} />
    </div>
  );
}
