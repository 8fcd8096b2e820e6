import { Fragment, useEffect } from 'react';
import { TOUR } from '../../logic/first-lessons.ts';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { Button } from '../../../../app/ui/index.ts';
import { course as lessons, type CatalogEntry } from '../course/catalog.ts';
import { challenges, chapters, countFinished, entriesOf } from '../course/chapters.ts';
import { prefetchLesson } from '../course/load.ts';
import { ExamList } from '../exams/ExamList.tsx';
import { ReviewOffer } from '../review/ReviewOffer.tsx';
import { OpenLesson } from '../guide/view.tsx';
import { ChapterPicture } from './ChapterPicture.tsx';
import { CourseLinks } from './CourseLinks.tsx';
import { Stop } from './Stop.tsx';
import { chapterStatus, goToLesson, statusOf, useCourse, type Course } from './useCourse.ts';
import './course-list.css';

const others = challenges.filter((entry) => chapters.every(({ challenge }) => challenge !== entry));

/** The course in the Learn panel: where to continue, and all lessons and challenges. Any order is allowed. */
export function CourseList() {
  const { t } = useTexts('lesson');
  const course = useCourse();
  const nextId = course.next?.id;
  const alsoStarted = [...course.started.keys()].filter((entry) => entry !== course.next);
  // Prepare the lesson that the user is most likely to open.
  useEffect(() => {
    if (nextId) prefetchLesson(nextId);
    OpenLesson.prefetch();
  }, [nextId]);
  return (
    <section id="learn-lessons" tabIndex={-1} className="course" aria-label={t('course.label')}>
      <UpNext course={course} />
      {alsoStarted.length > 0 && (
        <div role="group" aria-labelledby="course-started" className="course__started">
          <h3 id="course-started">{t('course.inProgress')}</h3>
          <Entries entries={alsoStarted} course={course} />
        </div>
      )}
      <ReviewOffer />
      {chapters.map((chapter) => (
        <Fragment key={chapter.id}>
          <header className="course__chapter">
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

function UpNext({ course }: { readonly course: Course }) {
  const { finished, started, next } = course;
  const { t } = useTexts('lesson');
  const language = useLanguage();
  const done = countFinished(lessons, finished);
  const isNew = done + countFinished(challenges, finished) + started.size === 0;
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
            {t(isNew && next === lessons[0] ? 'course.start' : 'course.continue')}
          </Button>
          {started.has(next) && <span className="soft">{statusOf(next, course, t)}</span>}
        </>
      )}
      {isNew && (
        <button type="button" className="link" onClick={() => goToLesson(TOUR)}>
          {t('course.tour')}
        </button>
      )}
    </div>
  );
}

function Entries({ entries, course }: { readonly entries: readonly CatalogEntry[]; readonly course: Course }) {
  const { t } = useTexts('lesson');
  const language = useLanguage();
  return (
    <ol>
      {entries.map((entry) => {
        const name = entry.title[language];
        const title =
          entry.chapter === 'challenges' && entries !== others ? t('course.challenge', { title: name }) : name;
        const note = statusOf(entry, course, t) ?? t('course.minutes', { count: entry.minutes });
        return <Stop key={entry.id} {...{ entry, course, title, note }} />;
      })}
    </ol>
  );
}
