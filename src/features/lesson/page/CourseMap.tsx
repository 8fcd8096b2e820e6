import { Fragment, useEffect } from 'react';
import { useStore } from 'zustand';
import { TOUR } from '../logic/index.ts';
import { catalog, course, type CatalogEntry } from './course/catalog.ts';
import { prefetchLesson } from './course/load.ts';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { whenNear } from '../../../app/ui/index.ts';
import { CourseLinks } from './CourseLinks.tsx';
import { progress, type Finish } from './progress.ts';
import { showLesson } from './activity.ts';
import { OpenLesson } from './view.ts';
import './course-map.css';

const chapters = [...new Set(course.map(({ chapter }) => chapter))];
const challenges = catalog.filter(({ chapter }) => chapter === 'challenges');

/** The list of lessons and challenges, with the user's progress. They can be taken in any order. */
export function CourseMap({ onDone }: { readonly onDone: () => void }) {
  const onLesson = (lesson: string): void => (onDone(), showLesson(lesson));
  const { t } = useTexts('lesson');
  const { finished } = useStore(progress());
  // Prepare the lesson that the user is most likely to open.
  useEffect(() => {
    const next = course.find(({ id }) => !progress().getState().finished[id]);
    if (next) prefetchLesson(next.id);
    OpenLesson.prefetch();
  }, []);
  return (
    <section id="learn-lessons" tabIndex={-1} className="course" aria-label={t('course.label')}>
      <p className="course__links">
        <button type="button" className="link" onClick={() => onLesson(TOUR)}>
          {t('course.tour')}
        </button>
      </p>
      {chapters.map((chapter) => (
        <Fragment key={chapter}>
          <h3 className="course__part">{t(`course.chapters.${chapter as 'architecture'}`)}</h3>
          <LessonList
            lessons={course.filter((entry) => entry.chapter === chapter)}
            among={course}
            finished={finished}
            onLesson={onLesson}
          />
        </Fragment>
      ))}
      <h3 id="learn-challenges" tabIndex={-1} className="course__part">
        {t('course.challenges')}
      </h3>
      <p className="course__hint">{t('course.challengesText')}</p>
      <LessonList lessons={challenges} among={challenges} finished={finished} onLesson={onLesson} />
      <CourseLinks />
    </section>
  );
}

interface LessonListProps {
  readonly lessons: readonly CatalogEntry[];
  /** The first unfinished one of these is highlighted. */
  readonly among: readonly CatalogEntry[];
  readonly finished: Readonly<Record<string, Finish>>;
  readonly onLesson: (id: string) => void;
}

function LessonList({ lessons, among, finished, onLesson }: LessonListProps) {
  const next = among.find(({ id }) => !finished[id]);
  return (
    <ol>
      {lessons.map((lesson) => (
        <LessonItem
          key={lesson.id}
          lesson={lesson}
          finish={finished[lesson.id]}
          isNext={lesson === next}
          onStart={() => onLesson(lesson.id)}
        />
      ))}
    </ol>
  );
}

interface LessonItemProps {
  readonly lesson: CatalogEntry;
  readonly finish: Finish | undefined;
  readonly isNext: boolean;
  readonly onStart: () => void;
}

function LessonItem({ lesson: { id, title, summary, minutes }, finish, isNext, onStart }: LessonItemProps) {
  const { t } = useTexts('lesson');
  const language = useLanguage();
  const state = finish ? 'is-done' : isNext ? 'is-next' : '';
  return (
    <li className={`course__stop ${state}`}>
      <button type="button" onClick={onStart} title={summary[language]} {...whenNear(() => prefetchLesson(id))}>
        <b>{title[language]}</b>
        {isNext && <span className="course__about">{summary[language]}</span>}
        <span className="course__note">
          {finish
            ? t(finish.right < finish.of ? 'course.score' : 'course.completed', { ...finish })
            : t('course.minutes', { count: minutes })}
          {isNext && <span className="course__start">{t('course.start')}</span>}
        </span>
      </button>
    </li>
  );
}
