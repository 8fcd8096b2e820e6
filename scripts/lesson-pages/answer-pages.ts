// A page for each short answer, and their index.
import type { Answer, Topic } from '../../src/features/lesson/logic/answer.ts';
import { inlineOf } from '../../src/features/lesson/logic/format/markdown.ts';
import { plainText, type LessonLanguage } from '../../src/features/lesson/logic/lesson.ts';
import { appPath, LANGUAGES, pathOf, rootFrom } from './addresses.ts';
import { readTopics } from './answers.ts';
import { articleBody, placeholdersOf } from './article-body.ts';
import { readScenarios, textIn, type CourseLesson } from './course.ts';
import { figureHtml } from './figure.ts';
import { markdownHtml } from './html.ts';
import { escapeHtml, link } from './tags.ts';
import type { Page } from './page.ts';
import { stillsName, type Recording } from './recording.ts';
import { texts } from './texts.ts';

/** The ID of the index. An answer's page is in its folder. */
export const ANSWERS = 'answers';
/** The step that pictures a scenario. */
const RESULT = 'result';

export interface Answers {
  readonly topics: readonly Topic[];
  readonly scenarios: readonly CourseLesson[];
}

export const readAnswers = (folder: string): Answers => ({
  topics: readTopics(folder),
  scenarios: readScenarios(folder),
});

/** The steps of a lesson or a scenario that answers show. */
export const picturedSteps = ({ topics }: Answers, lesson: string): string[] =>
  topics.flatMap(({ answers }) =>
    answers.flatMap(({ en: { show } }) => (show?.lesson === lesson ? (show.step ?? RESULT) : [])),
  );

const idOf = ({ id }: Answer): string => `${ANSWERS}/${id}`;

const questionList = (answers: readonly Answer[], language: LessonLanguage, root: string): string =>
  `<ul class="questions">${answers.map((one) => `<li>${link(root + pathOf(language, idOf(one)), one.question)}</li>`).join('\n')}</ul>`;

/** A whole scenario as a short article, or else the step's picture with its article's caption or its heading. */
function shownHtml(answer: Answer, entry: CourseLesson, language: LessonLanguage, recording?: Recording): string {
  const { lesson, step: id } = answer.show!;
  const [root, text] = [rootFrom(pathOf(language, idOf(answer))), textIn(entry, language)];
  if (id === undefined) {
    const caption = { en: text.summary, ko: text.summary };
    return articleBody({ ...entry, article: { lead: caption, figures: { [RESULT]: caption } } }, text, root, recording);
  }
  const index = entry.lesson.steps.findIndex((step) => step.id === id);
  if (index < 0) throw new Error(`the answer "${answer.id}" shows the step "${id}", which "${lesson}" doesn't have`);
  const context = { root, language, values: recording?.steps[index]?.values ?? placeholdersOf(entry.lesson) };
  const caption = entry.article?.figures[id]?.[language] ?? plainText(text.steps[index]!.title);
  const stills = recording?.stills[stillsName(id, language)];
  return figureHtml({ id, url: root + appPath(language, lesson, id), caption, stills }, context);
}

/** The index and the answers' pages. Throws if an answer shows a lesson or a step that doesn't exist. */
export function answerPages(
  { topics, scenarios }: Answers,
  course: readonly CourseLesson[],
  recordings: ReadonlyMap<string, Recording>,
): Page[] {
  function answerPage(answer: Answer, { chapter, answers }: Topic, language: LessonLanguage): Page {
    const [t, id, { question, text, show, docs }] = [texts[language], idOf(answer), answer];
    const root = rootFrom(pathOf(language, id));
    const entry = [...course, ...scenarios].find(({ lesson }) => lesson.id === show?.lesson);
    if (show && !entry) throw new Error(`the answer "${answer.id}" shows "${show.lesson}", which doesn't exist`);
    const links = [
      show && link(root + appPath(language, show.lesson, show.step), t.showMe, { class: 'button start' }),
      entry?.article && link(root + pathOf(language, entry.lesson.id), t.readArticle(textIn(entry, language).title)),
      link(docs, t.readDocs),
    ];
    const onward = `<p class="onward">${links.filter(Boolean).join(' ')}</p>`;
    const shown = entry ? shownHtml(answer, entry, language, recordings.get(entry.lesson.id)) : '';
    const others = answers.map((one) => one[language]).filter((one) => one !== answer);
    const body = [
      `<p class="eyebrow">${link(`${root}${pathOf(language, ANSWERS)}#${chapter}`, t.chapters[chapter]!)}</p>`,
      `<h1 class="asked">${escapeHtml(question)}</h1>`,
      `<p class="lead">${markdownHtml(text, { root, language, values: {} })}</p>`,
      // A scenario is long, so its button comes before it.
      ...(show?.step === undefined ? [onward, shown] : [shown, onward]),
      `<h2>${t.moreQuestions}</h2>${questionList(others, language, root)}`,
    ].join('\n');
    return { id, language, languages: LANGUAGES, title: question, description: plainText(inlineOf(text)), body };
  }
  function indexPage(language: LessonLanguage): Page {
    const { answersTitle: title, answersSummary: description, chapters } = texts[language];
    const root = rootFrom(pathOf(language, ANSWERS));
    const sections = topics.map(({ chapter, answers }) => {
      const list = questionList(
        answers.map((one) => one[language]),
        language,
        root,
      );
      return `<h2 id="${chapter}">${escapeHtml(chapters[chapter]!)}</h2>${list}`;
    });
    const body = [`<h1>${title}</h1><p class="lead">${description}</p>`, ...sections].join('\n');
    return { id: ANSWERS, language, languages: LANGUAGES, title, description, body };
  }
  return (topics.length > 0 ? LANGUAGES : []).flatMap((language) => [
    indexPage(language),
    ...topics.flatMap((topic) => topic.answers.map((one) => answerPage(one[language], topic, language))),
  ]);
}
