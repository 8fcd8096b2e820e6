import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { Button } from '../../../../app/ui/index.ts';
import { openExamLink } from '../graded/entry.ts';
import { findAttempt } from '../graded/stored-attempt.ts';
import { exams, type ExamEntry } from './exams.ts';
import { openCurriculum } from './open-curriculum.ts';

const open = ({ name }: ExamEntry): void => void openExamLink(`#exam=${name}`);

/** The practice exams in Learn. */
export function ExamList() {
  const { t } = useTexts('lesson');
  const language = useLanguage();
  return (
    <section id="learn-exams" tabIndex={-1} className="learn__section" aria-label={t('course.exams')}>
      <h2>{t('course.exams')}</h2>
      <p>{t('course.examsText')}</p>
      <ol>
        {exams.map((exam) => {
          const { startedAtMs, finishedAtMs } = findAttempt(exam.id) ?? {};
          const isFinished = finishedAtMs !== undefined;
          const untouched = t('course.minutes', { count: exam.minutes });
          return (
            <li key={exam.id} className={`course__stop ${isFinished ? 'is-done' : ''}`}>
              <button type="button" title={exam.summary[language]} onClick={() => open(exam)}>
                <i className="course__mark" />
                <b>{exam.title[language]}</b>
                <span className="course__note">
                  {isFinished ? t('course.completed') : startedAtMs === undefined ? untouched : t('course.started')}
                </span>
              </button>
            </li>
          );
        })}
      </ol>
      <p className="course__links">
        <Button look="quiet" onClick={() => openCurriculum()}>
          {t('course.curriculum')}
        </Button>
      </p>
    </section>
  );
}
