import { useTexts } from '../../../../app/i18n/index.ts';
import { exams } from '../exams/exams.ts';
import { openCurriculum } from '../exams/open-curriculum.ts';
import type { AttemptController } from './attempt-controller.ts';

/** Opens the curriculum of a built-in exam. Any other lesson has none. */
export function CurriculumLink({ run }: { readonly run: AttemptController }) {
  const { t } = useTexts('lesson');
  const exam = exams.find(({ id }) => id === run.now.lesson);
  return (
    exam && (
      <button type="button" className="link" onClick={() => openCurriculum(exam.name)}>
        {t('course.curriculum')}
      </button>
    )
  );
}
