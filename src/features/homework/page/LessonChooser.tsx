import { useStore } from 'zustand';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { FileButton } from '../../../app/ui/FileButton.tsx';
import { Button } from '../../../app/ui/index.ts';
import { isSet, titleOf } from './assigned.ts';
import { LessonList } from './LessonList.tsx';
import { openHomework } from './open.ts';
import { original } from './original.ts';
import type { TeacherInput } from './useTeacherInput.ts';

interface LessonChooserProps {
  readonly input: TeacherInput;
  readonly isPicking: boolean;
  /** Shows or hides the built-in lessons. Undefined if they have to stay. */
  readonly onToggle: (() => void) | undefined;
}

/** Shows what is handed out and graded, and replaces it with built-in lessons, exam tasks or files. */
export function LessonChooser({ input, isPicking, onToggle }: LessonChooserProps) {
  const { t } = useTexts('homework');
  const language = useLanguage();
  const assigned = useStore(original);
  return (
    <>
      <div className="homework__row">
        <p>
          <b>{assigned ? titleOf(assigned, language) : t('lesson.none')}</b>
        </p>
        {onToggle && (
          <Button aria-expanded={isPicking} onClick={onToggle}>
            {t('lesson.choose')}
          </Button>
        )}
        <Button onClick={() => openHomework({ view: 'tasks' })}>{t('tasks.open')}</Button>
        <FileButton label={t('lesson.open')} accept=".md,.markdown,.txt,.json,image/*" onFiles={input.addFiles} />
      </div>
      {assigned && isSet(assigned) && !isPicking && <LessonList assigned={assigned} />}
    </>
  );
}
