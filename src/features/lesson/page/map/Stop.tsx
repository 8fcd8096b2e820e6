import type { CSSProperties } from 'react';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { whenNear } from '../../../../app/ui/index.ts';
import type { CatalogEntry } from '../course/catalog.ts';
import { prerequisitesOf } from '../course/chapters.ts';
import { prefetchLesson } from '../course/load.ts';
import { goToLesson, statusOf, type Course } from './useCourse.ts';

interface StopProps {
  readonly entry: CatalogEntry;
  readonly course: Course;
  readonly title: string;
}

function stateOf(entry: CatalogEntry, { finished, started, next }: Course): string {
  if (finished[entry.id]) return 'is-done';
  return `${started.has(entry) ? 'is-started' : ''} ${entry === next ? 'is-next' : ''}`;
}

/** A lesson's row in Learn. Its mark fills up as the learner gets further. */
export function Stop({ entry, course, title }: StopProps) {
  const { t } = useTexts('lesson');
  const language = useLanguage();
  const position = course.started.get(entry);
  const style = position?.total ? ({ '--reached': position.step / (position.total + 1) } as CSSProperties) : undefined;
  const lessons = prerequisitesOf(entry)
    .map((one) => one.title[language])
    .join(' · ');
  return (
    <li className={`course__stop ${entry.chapter === 'challenges' ? 'is-challenge' : ''} ${stateOf(entry, course)}`}>
      <button
        type="button"
        title={entry.summary[language]}
        onClick={() => goToLesson(entry.id)}
        {...whenNear(() => prefetchLesson(entry.id))}
      >
        <i className="course__mark" style={style} />
        <b>
          {title}
          {lessons && <span className="course__note">{t('course.buildsOn', { lessons })}</span>}
        </b>
        <span className="course__note">{statusOf(entry, course, t)}</span>
      </button>
    </li>
  );
}
