import { useStore } from 'zustand';
import { textIn } from '../../lesson/page/index.ts';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { FileButton } from '../../../app/ui/FileButton.tsx';
import { Button } from '../../../app/ui/index.ts';
import { openHomework } from './open.ts';
import { original } from './original.ts';
import type { TeacherInput } from './useTeacherInput.ts';

interface LessonChooserProps {
  readonly input: TeacherInput;
  readonly isPicking: boolean;
  /** Shows or hides the built-in lessons. Undefined if they have to stay. */
  readonly onToggle: (() => void) | undefined;
}

/** Shows the lesson that is handed out and graded, and replaces it with a built-in one, exam tasks or a file. */
export function LessonChooser({ input, isPicking, onToggle }: LessonChooserProps) {
  const { t } = useTexts('homework');
  const language = useLanguage();
  const lesson = useStore(original)?.lesson;
  return (
    <div className="homework__row">
      <p>
        <b>{lesson ? textIn(lesson, language).title : t('lesson.none')}</b>
      </p>
      {onToggle && (
        <Button aria-expanded={isPicking} onClick={onToggle}>
          {t('lesson.choose')}
        </Button>
      )}
      <Button onClick={() => openHomework({ view: 'tasks' })}>{t('tasks.open')}</Button>
      <FileButton label={t('lesson.open')} accept=".md,.markdown,.txt,image/*" onFiles={input.addFiles} />
    </div>
  );
}
