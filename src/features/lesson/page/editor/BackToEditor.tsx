import { useTexts } from '../../../../app/i18n/index.ts';
import { openLessonEditor } from './pick.ts';
import { wasPlayed } from './played.ts';
import './back-to-editor.css';

/** Leads the author back from playing a lesson. Learners who opened a file or a link don't get it. */
export function BackToEditor({ lesson }: { readonly lesson: string }) {
  const { t } = useTexts('lesson');
  if (!wasPlayed(lesson)) return null;
  return (
    <button type="button" className="back-to-editor" onClick={openLessonEditor}>
      {t('course.backToEditor')}
    </button>
  );
}
