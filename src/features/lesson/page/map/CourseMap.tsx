import { useLayoutEffect, useRef, type CSSProperties } from 'react';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { closePane } from '../../../../app/shell/column/panes.ts';
import { showLearnSection } from '../../../../app/shell/rail/learn-link.ts';
import { useScreen } from '../../../../app/shell/useScreen.ts';
import { Button, Icon, useKeyBindings, usePageClass } from '../../../../app/ui/index.ts';
import { course as lessons } from '../course/catalog.ts';
import { challenges, chapters, countFinished, entriesOf, type CourseChapter } from '../course/chapters.ts';
import { ExamLinks } from '../exams/ExamList.tsx';
import { ChapterPicture } from './ChapterPicture.tsx';
import { Stop } from './Stop.tsx';
import { chapterStatus, useCourse, type Course } from './useCourse.ts';
import './course-list.css';
import './course-map.css';

/** Each has about as many lessons. */
const columns = [chapters.slice(0, 2), chapters.slice(2, 5), chapters.slice(5)];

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
  usePageClass('shows-course-map');
  useLayoutEffect(() => {
    const covered = ref.current!.previousElementSibling;
    covered?.toggleAttribute('inert', true);
    return () => covered?.removeAttribute('inert');
  }, []);
  const solved = { done: countFinished(challenges, course.finished), total: challenges.length };
  return (
    <section ref={ref} className="course-map" aria-label={t('course.map')}>
      {columns.map((column, index) => (
        <div key={index} className="course-map__column">
          {column.map((chapter) => (
            <ChapterCard key={chapter.id} chapter={chapter} course={course} />
          ))}
        </div>
      ))}
      <div className="course-map__more">
        <Button
          look="quiet"
          title={t('course.solved', solved)}
          onClick={() => showLearnSection('learn-challenges')}
        >{`${t('course.allChallenges')} (${solved.done}/${solved.total})`}</Button>
        <ExamLinks />
        <Button className="course-map__close" onClick={close}>
          <Icon name="close" />
          {t('course.close')}
        </Button>
      </div>
    </section>
  );
}

function ChapterCard({ chapter, course }: { readonly chapter: CourseChapter; readonly course: Course }) {
  const { t } = useTexts('lesson');
  const language = useLanguage();
  const entries = entriesOf(chapter);
  return (
    <div
      className={`card course-map__card ${entries.some((entry) => entry === course.next) ? 'is-current' : ''}`}
      style={{ '--rows': entries.length } as CSSProperties}
    >
      <header title={chapterStatus(chapter, course, t)}>
        <h3>{`${chapter.number}. ${t(`course.chapters.${chapter.id}`)}`}</h3>
        <ChapterPicture chapter={chapter.id} />
      </header>
      <ol>
        {entries.map((entry) => {
          const [name, position] = [entry.title[language], course.started.get(entry)];
          const isChallenge = entry === chapter.challenge;
          const title = isChallenge ? t('course.challenge', { title: name }) : name;
          const label = isChallenge ? title : t('course.lesson', { number: lessons.indexOf(entry) + 1, title });
          const note = position?.total
            ? `${position.step}/${position.total}`
            : position && t('course.step', { step: position.step });
          return <Stop key={entry.id} {...{ entry, course, title, label, note }} />;
        })}
      </ol>
    </div>
  );
}
