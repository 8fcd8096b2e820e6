import type { LessonLanguage } from '../../src/features/lesson/logic/lesson.ts';
import { HOUR } from '../../src/features/lesson/page/course/paths.ts';
import { pathOf, rootFrom } from './addresses.ts';
import { descriptionOf, textIn, type CourseLesson } from './course.ts';
import { escapeHtml, link, tag } from './tags.ts';
import { texts } from './texts.ts';

/** The first hour, or else the lesson's chapter. */
export const partOf = ({ lesson, chapter }: CourseLesson): string =>
  (HOUR as readonly string[]).includes(lesson.id) ? 'hour' : chapter;

/** The tour, the first hour, the topics by chapter, and the challenges. */
export function inReadingOrder(course: readonly CourseLesson[]): CourseLesson[] {
  const rankOf = (entry: CourseLesson): number => {
    if (partOf(entry) === 'hour') return (HOUR as readonly string[]).indexOf(entry.lesson.id);
    return entry.chapter === 'tour' ? -1 : HOUR.length + Number(entry.lesson.isChallenge);
  };
  return course.toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** The index of articles, as HTML. `coverOf` gives the name of a picture in a page's folder, if it has one. */
export function frontPageBody(
  course: readonly CourseLesson[],
  language: LessonLanguage,
  coverOf: (path: string) => string | undefined,
): string {
  const t = texts[language];
  const root = rootFrom(pathOf(language));
  function card(entry: CourseLesson): string {
    const text = textIn(entry, language);
    const path = pathOf(text.language, entry.lesson.id);
    const cover = coverOf(path);
    const picture = cover === undefined ? '' : tag('img', { src: root + path + cover, alt: '', loading: 'lazy' });
    return `<li>${picture}<h3>${link(root + path, text.title)}</h3><p>${escapeHtml(descriptionOf(entry, text))}</p></li>`;
  }
  const cardsOf = (part: string): string =>
    `<ol class="cards">${course
      .filter((entry) => partOf(entry) === part)
      .map(card)
      .join('\n')}</ol>`;
  const heading = (part: string, className = ''): string =>
    `<h2 id="${part}" class="${className}">${escapeHtml(t.chapters[part] ?? part)}</h2>`;
  const parts = [...new Set(course.map(partOf))];
  const sections = parts.filter((part) => part !== 'tour');
  const contents = sections.map((part) => link(`#${part}`, t.chapters[part] ?? part, { class: 'whole' })).join(' · ');
  const tour = parts.includes('tour') ? heading('tour', 'unseen') + cardsOf('tour') : '';
  return [
    `<header><div><h1>${t.courseTitle}</h1><p class="lead">${t.courseSummary}</p><p class="soft">${contents}</p></div>${tour}</header>`,
    ...sections.map(
      (part) => `${heading(part)}${t.about[part] ? `<p class="soft">${t.about[part]}</p>` : ''}${cardsOf(part)}`,
    ),
  ].join('\n');
}
