import { useLayoutEffect, useRef, useState } from 'react';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { closePane } from '../../../../app/shell/column/panes.ts';
import { showLearnSection } from '../../../../app/shell/rail/learn-link.ts';
import { useScreen } from '../../../../app/shell/useScreen.ts';
import { Button, Icon, useKeyBindings, whenNear } from '../../../../app/ui/index.ts';
import { course as lessons, type CatalogEntry } from '../course/catalog.ts';
import { challenges, chapters, countFinished, entriesOf, type CourseChapter } from '../course/chapters.ts';
import { prefetchLesson } from '../course/load.ts';
import { ExamCard } from '../exams/ExamList.tsx';
import { ChapterPicture } from './ChapterPicture.tsx';
import { chapterStatus, goToLesson, markOf, useCourse, type Course } from './useCourse.ts';
import './course-list.css';
import './course-map.css';

const close = (): void => closePane('rail');

/** The chapters, which cover the stage while the Learn panel is open. A small window has only the panel's list. */
export function CourseMap() {
  return useScreen().isDocked && <Chapters />;
}

function Chapters() {
  const { t } = useTexts('lesson');
  const course = useCourse();
  const ref = useRef<HTMLElement>(null);
  useKeyBindings('page', { Escape: close });
  useLayoutEffect(() => {
    const covered = ref.current!.previousElementSibling;
    covered?.toggleAttribute('inert', true);
    return () => covered?.removeAttribute('inert');
  }, []);
  const solved = { done: countFinished(challenges, course.finished), total: challenges.length };
  return (
    <section ref={ref} className="course-map" aria-label={t('course.map')}>
      {chapters.map((chapter) => (
        <ChapterCard key={chapter.id} chapter={chapter} course={course} />
      ))}
      <div className="course-map__card course-map__challenges">
        <h3>
          <button type="button" onClick={() => showLearnSection('learn-challenges')}>
            {t('course.allChallenges')}
          </button>
        </h3>
        <Marks entries={challenges} course={course} status={t('course.solved', solved)} />
      </div>
      <ExamCard />
      <Button className="course-map__close" onClick={close}>
        <Icon name="close" />
        {t('course.close')}
      </Button>
    </section>
  );
}

function ChapterCard({ chapter, course }: { readonly chapter: CourseChapter; readonly course: Course }) {
  const { t } = useTexts('lesson');
  const entries = entriesOf(chapter);
  return (
    <div
      data-chapter={chapter.id}
      className={`course-map__card ${entries.some((entry) => entry === course.next) ? 'is-current' : ''}`}
    >
      <ChapterPicture chapter={chapter.id} />
      <h3>
        <button type="button" onClick={() => showLearnSection(`chapter-${chapter.id}`)}>
          {`${chapter.number}. ${t(`course.chapters.${chapter.id}`)}`}
        </button>
      </h3>
      <Marks entries={entries} course={course} status={chapterStatus(chapter, course, t)} />
    </div>
  );
}

interface MarksProps {
  readonly entries: readonly CatalogEntry[];
  readonly course: Course;
  /** Shown above the marks, except while one of them is pointed at or focused. */
  readonly status: string;
}

function Marks({ entries, course, status }: MarksProps) {
  const { t } = useTexts('lesson');
  const language = useLanguage();
  const [pointed, setPointed] = useState<CatalogEntry>();
  const nameOf = (entry: CatalogEntry): string =>
    entry.chapter === 'challenges'
      ? t('course.challenge', { title: entry.title[language] })
      : t('course.lesson', { number: lessons.indexOf(entry) + 1, title: entry.title[language] });
  return (
    <>
      <p className={pointed && 'is-pointed'}>{pointed ? pointed.title[language] : status}</p>
      <ol onPointerLeave={() => setPointed(undefined)} onBlur={() => setPointed(undefined)}>
        {entries.map((entry) => (
          <li
            key={entry.id}
            className={markOf(entry, course)}
            onPointerEnter={() => setPointed(entry)}
            onFocus={() => setPointed(entry)}
          >
            <button
              type="button"
              aria-label={nameOf(entry)}
              aria-description={course.finished[entry.id] && t('course.completed')}
              onClick={() => goToLesson(entry.id)}
              {...whenNear(() => prefetchLesson(entry.id))}
            >
              <i className="course__mark" />
            </button>
          </li>
        ))}
      </ol>
    </>
  );
}
