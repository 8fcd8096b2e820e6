import { translate, useLanguage } from '../../../app/i18n/index.ts';
import { textIn } from '../../lesson/page/index.ts';
import { type Assigned, lessonsOf } from './assigned.ts';

/** Such as "9 lessons · About 52 minutes". */
export function sizeText(lessons: readonly { readonly minutes: number }[]): string {
  const count = lessons.reduce((sum, { minutes }) => sum + minutes, 0);
  const size = lessons.length > 1 && translate('homework')('set.size', { count: lessons.length });
  return [size, translate('lesson')('course.about', { count })].filter(Boolean).join(' · ');
}

/** The lessons of a set, with their numbers. */
export function LessonList({ assigned }: { readonly assigned: Assigned }) {
  const language = useLanguage();
  const lessons = lessonsOf(assigned);
  return (
    <div className="homework__note">
      <p>{sizeText(lessons)}</p>
      <ol className="homework__list">
        {lessons.map((lesson) => (
          <li key={lesson.id}>{textIn(lesson, language).title}</li>
        ))}
      </ol>
    </div>
  );
}
