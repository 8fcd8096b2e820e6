import { Fragment, useEffect } from 'react';
import { TOUR } from '../../logic/first-lessons.ts';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { Button, whenNear } from '../../../../app/ui/index.ts';
import { course as lessons, type CatalogEntry } from '../course/catalog.ts';
import { challenges, chapters, countFinished, entriesOf } from '../course/chapters.ts';
import { prefetchLesson } from '../course/load.ts';
import { ExamList } from '../exams/ExamList.tsx';
import { ReviewOffer } from '../review/ReviewOffer.tsx';
import { OpenLesson } from '../view.ts';
import { ChapterPicture } from './ChapterPicture.tsx';
import { allUnfinished } from '../stored-unfinished.ts';
import { CourseLinks } from './CourseLinks.tsx';
import { chapterStatus, goToLesson, markOf, useCourse, type Course } from './useCourse.ts';
import './course-list.css';

const others = challenges.filter((entry) => chapters.every(({ challenge }) => challenge !== entry));

/** The course in the Learn panel: where to continue, and all lessons and challenges. Any order is allowed. */
export function CourseList() {
  const { t } = useTexts('lesson');
  const course = useCourse();
  const nextId = course.next?.id;
  // Prepare the lesson that the user is most likely to open.
  useEffect(() => {
    if (nextId) prefetchLesson(nextId);
    OpenLesson.prefetch();
  }, [nextId]);
  return (
    <section id="learn-lessons" tabIndex={-1} className="course" aria-label={t('course.label')}>
      <UpNext course={course} />
      <ReviewOffer />
      {chapters.map((chapter) => (
        <Fragment key={chapter.id}>
          <header id={`chapter-${chapter.id}`} tabIndex={-1} className="course__chapter">
            <h3>{`${chapter.number}. ${t(`course.chapters.${chapter.id}`)}`}</h3>
            <p>{chapterStatus(chapter, course, t)}</p>
            <ChapterPicture chapter={chapter.id} />
          </header>
          <Entries entries={entriesOf(chapter)} course={course} />
        </Fragment>
      ))}
      <header id="learn-challenges" tabIndex={-1} className="course__chapter">
        <h3>{t('course.moreChallenges')}</h3>
        <p>{t('course.challengesText')}</p>
      </header>
      <Entries entries={others} course={course} />
      <ExamList />
      <CourseLinks />
    </section>
  );
}

function UpNext({ course: { finished, next } }: { readonly course: Course }) {
  const { t } = useTexts('lesson');
  const language = useLanguage();
  const done = countFinished(lessons, finished);
  const isNew = done === 0 && next === lessons[0] && !allUnfinished().some(({ lesson }) => lesson === next?.id);
  return (
    <div className="course__next">
      <p className="course__count">
        <b>{t('course.yours')}</b> · {t('course.lessonCount', { done, total: lessons.length })}
      </p>
      <h2>{next ? next.title[language] : t('course.allDone')}</h2>
      {next && (
        <>
          <p>{`${next.summary[language]} ${t('course.about', { count: next.minutes })}`}</p>
          <Button look="primary" aria-description={next.title[language]} onClick={() => goToLesson(next.id)}>
            {t(isNew ? 'course.start' : 'course.continue')}
          </Button>
        </>
      )}
      <button type="button" className="link" onClick={() => goToLesson(TOUR)}>
        {t('course.tour')}
      </button>
    </div>
  );
}

function Entries({ entries, course }: { readonly entries: readonly CatalogEntry[]; readonly course: Course }) {
  const { t } = useTexts('lesson');
  const language = useLanguage();
  return (
    <ol>
      {entries.map((entry) => {
        const { id, title, summary, minutes, chapter } = entry;
        return (
          <li key={id} className={`course__stop ${markOf(entry, course)}`}>
            <button
              type="button"
              title={summary[language]}
              onClick={() => goToLesson(id)}
              {...whenNear(() => prefetchLesson(id))}
            >
              <i className="course__mark" />
              <b>
                {chapter === 'challenges' && entries !== others
                  ? t('course.challenge', { title: title[language] })
                  : title[language]}
              </b>
              <span className="course__note">
                {course.finished[id] ? t('course.completed') : t('course.minutes', { count: minutes })}
              </span>
            </button>
          </li>
        );
      })}
    </ol>
  );
}
