import { LECTURE } from '../../lesson/page/index.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { Button } from '../../../app/ui/index.ts';
import { presentLesson } from './present-lesson.ts';

/** Opens the built-in lecture at its first slide. The session that was open stays in the list of sessions. */
export function LectureButton() {
  const { t } = useTexts('lecture');
  return (
    <Button title={t('about')} onClick={() => void presentLesson(LECTURE)}>
      {t('open')}
    </Button>
  );
}
