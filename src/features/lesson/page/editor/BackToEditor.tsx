import { useTexts } from '../../../../app/i18n/index.ts';
import { openLessonEditor } from './pick.ts';
import { wasPlayed } from './played.ts';
import { useCurrentActivity } from '../../../../app/state/index.ts';
import './back-to-editor.css';

/** Leads the author back from playing a lesson. Learners who opened a file or a link don't get it. */
export function BackToEditor() {
  const { t } = useTexts('lesson');
  const { lesson } = useCurrentActivity();
  if (lesson === undefined || !wasPlayed(lesson)) return null;
  return (
    <button type="button" className="back-to-editor" onClick={openLessonEditor}>
      {t('course.backToEditor')}
    </button>
  );
}
