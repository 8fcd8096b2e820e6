import { useEffect } from 'react';
import { TOUR } from '../../logic/first-lessons.ts';
import { Slot } from '../../../../app/feature-api/Slot.tsx';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { Button } from '../../../../app/ui/index.ts';
import type { CatalogEntry } from '../course/catalog.ts';
import { challenges, chapters, hour } from '../course/chapters.ts';
import { prefetchLesson } from '../course/load.ts';
import { ExamList } from '../exams/ExamList.tsx';
import { OpenLesson } from '../guide/view.tsx';
import { activePlayer } from '../player/active-player.ts';
import { ArticlesLink } from './ArticlesLink.tsx';
import { ChapterPicture } from './ChapterPicture.tsx';
import { CourseLinks } from './CourseLinks.tsx';
import { HourPicture } from './HourPicture.tsx';
import { Stop } from './Stop.tsx';
import { goToLesson, partStatus, statusOf, useCourse, type Course } from './useCourse.ts';
import './course-list.css';

const others = challenges.filter((entry) => chapters.every(({ entries }) => !entries.includes(entry)));

/** The course in Learn: the first hour, the topics by chapter, the challenges and the exams. Any order is allowed. */
export function CourseList() {
  const { t } = useTexts('lesson');
  const course = useCourse();
  const nextId = course.next?.id;
  // Prepare the lesson that the user is most likely to open.
  useEffect(() => {
    if (nextId) prefetchLesson(nextId);
    OpenLesson.prefetch();
  }, [nextId]);
  useEffect(() => {
    // Someone who has just completed the hour or a chapter has come to choose a topic.
    const { milestone } = activePlayer.getState();
    if (milestone && !milestone.next) document.getElementById('learn-lessons')!.scrollIntoView();
  }, []);
  return (
    <section className="course" aria-label={t('course.label')}>
      <Hour course={course} />
      <Slot name="afterHour" />
      <section id="learn-lessons" tabIndex={-1} className="learn__section" aria-label={t('course.topics')}>
        <h2>{t('course.topics')}</h2>
        <p>{t('course.topicsText')}</p>
        <div className="course__chapters">
          {chapters.map((chapter) => (
            <div key={chapter.id} className="card course__chapter">
              <header>
                <h3>{t(`course.chapters.${chapter.id}`)}</h3>
                <p>{partStatus(chapter, course, t)}</p>
                <ChapterPicture chapter={chapter.id} />
              </header>
              <Entries entries={chapter.entries} course={course} />
            </div>
          ))}
        </div>
        <CourseLinks />
      </section>
      <section id="learn-challenges" tabIndex={-1} className="learn__section" aria-label={t('course.moreChallenges')}>
        <h2>{t('course.moreChallenges')}</h2>
        <p>{t('course.challengesText')}</p>
        <Entries entries={others} course={course} />
      </section>
      <ExamList />
    </section>
  );
}

function Hour({ course }: { readonly course: Course }) {
  const { t } = useTexts('hour');
  const { t: tLesson } = useTexts('lesson');
  const isNew = Object.keys(course.finished).every((id) => id === TOUR) && course.started.size === 0;
  return (
    <section id="learn-hour" tabIndex={-1} className="card course__hour" aria-label={t('title')}>
      <div className="course__intro">
        <h2>{t('title')}</h2>
        <p>{t('about')}</p>
        <UpNext course={course} isNew={isNew && course.next === hour.entries[0]} />
        {isNew && (
          <button type="button" className="link" onClick={() => goToLesson(TOUR)}>
            {tLesson('course.tour')}
          </button>
        )}
        <ArticlesLink />
        <Slot name="reviewOffer" />
      </div>
      <div>
        <p className="course__status">{partStatus(hour, course, tLesson)}</p>
        <Entries entries={hour.entries} course={course} />
      </div>
      <HourPicture />
    </section>
  );
}

function UpNext({ course, isNew }: { readonly course: Course; readonly isNew: boolean }) {
  const { next } = course;
  const { t } = useTexts('lesson');
  const language = useLanguage();
  if (!next) return <p className="course__next">{t('course.allDone')}</p>;
  return (
    <p className="course__next">
      <Button look="primary" aria-description={next.title[language]} onClick={() => goToLesson(next.id)}>
        {t(isNew ? 'course.start' : 'course.continue')}
      </Button>
      <span>
        <b>{next.title[language]}</b>
        <span className="course__note">
          {hour.entries.includes(next) ? statusOf(next, course, t) : t('course.beyondHour')}
        </span>
      </span>
    </p>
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
        return <Stop key={entry.id} {...{ entry, course, title }} />;
      })}
    </ol>
  );
}
