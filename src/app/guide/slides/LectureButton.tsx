import { LECTURE } from '../../course/load.ts';
import { useTexts } from '../../i18n/index.ts';
import { Button } from '../../ui/index.ts';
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
