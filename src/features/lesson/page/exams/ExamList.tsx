import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { Button } from '../../../../app/ui/index.ts';
import { openExamLink } from '../graded/entry.ts';
import { findAttempt } from '../graded/stored-attempt.ts';
import { exams, type ExamEntry } from './exams.ts';
import { openCurriculum } from './open-curriculum.ts';

const open = ({ name }: ExamEntry): void => void openExamLink(`#exam=${name}`);

/** The practice exams in the Learn panel's list. */
export function ExamList() {
  const { t } = useTexts('lesson');
  const language = useLanguage();
  return (
    <>
      <header id="learn-exams" tabIndex={-1} className="course__chapter">
        <h3>{t('course.exams')}</h3>
        <p>{t('course.examsText')}</p>
      </header>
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
        <CurriculumButton />
      </p>
    </>
  );
}

/** The practice exams on the course map. */
export function ExamLinks() {
  const { t } = useTexts('lesson');
  const language = useLanguage();
  return (
    <div role="group" aria-label={t('course.exams')} className="course-map__exams">
      {exams.map((exam) => (
        <Button key={exam.id} look="quiet" title={exam.summary[language]} onClick={() => open(exam)}>
          {exam.title[language]}
        </Button>
      ))}
      <CurriculumButton />
    </div>
  );
}

function CurriculumButton() {
  return (
    <Button look="quiet" onClick={() => openCurriculum()}>
      {useTexts('lesson').t('course.curriculum')}
    </Button>
  );
}
