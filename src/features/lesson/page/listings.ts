// The lessons in the command palette, in the status and in the list of saved sessions.
import type { SessionFile } from '../../../protocol/index.ts';
import { translate, type Language } from '../../../app/i18n/index.ts';
import type { Course, SessionDescription } from '../../../app/feature-api/feature.ts';
import type { Placed } from '../../../app/feature-api/arrange.ts';
import { action, type Choice } from '../../../app/shell/palette/choice.ts';
import { showLesson } from './open/activity.ts';
import { catalog, findEntry } from './course/catalog.ts';
import { openLessonEditor, pickLesson } from './editor/pick.ts';
import { exams } from './exams/exams.ts';
import { openCurriculum } from './exams/open-curriculum.ts';
import { openExamLink } from './graded/entry.ts';
import { startTour } from './menus.ts';

export function lessonChoices(language: Language): (Choice & Placed)[] {
  const t = translate('lesson', language);
  const tour = action('tour', translate('lessonMenu', language)('tour'), startTour, ['tour', 'help', 'learn']);
  return [
    ...catalog.map((lesson): Choice => ({
      id: `lesson ${lesson.id}`,
      group: lesson.chapter === 'challenges' ? 'challenge' : 'lesson',
      label: lesson.title[language],
      description: lesson.summary[language],
      words: lesson.keywords,
      run: () => showLesson(lesson.id),
    })),
    ...exams.map((exam): Choice => ({
      id: `lesson ${exam.id}`,
      group: 'lesson',
      label: exam.title[language],
      description: exam.summary[language],
      words: exam.keywords,
      run: () => void openExamLink(`#exam=${exam.name}`),
    })),
    { ...tour, before: 'action cluster' },
    action('curriculum', t('course.curriculum'), () => openCurriculum(), ['certification', 'syllabus', 'exam']),
    action('open-lesson', t('course.open'), () => pickLesson(), ['markdown', 'file', 'import']),
    action('write-lesson', t('course.write'), openLessonEditor, ['markdown', 'editor', 'author', 'exercise']),
  ];
}

export const lessonCourse: Course = {
  find: (id, language) => {
    const lesson = findEntry(id);
    return lesson && { title: lesson.title[language], open: () => showLesson(id) };
  },
  isChallenge: (session) => catalog.some(({ seed, chapter }) => seed === session.seed && chapter === 'challenges'),
};

export function describeLesson(
  session: SessionFile,
  language: Language,
  savedTitle?: string,
): SessionDescription | undefined {
  const title = catalog.find(({ seed }) => seed === session.seed)?.title[language] ?? savedTitle;
  return title === undefined ? undefined : { title: translate('lesson', language)('session', { title }) };
}
