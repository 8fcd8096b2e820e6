import type { LessonLanguage, LessonText } from '../../src/features/lesson/logic/lesson.ts';
import { placeholdersIn } from '../../src/features/lesson/logic/values.ts';
import { appPath, LANGUAGES, pathOf, PREVIEW, previewTags, rootFrom } from './addresses.ts';
import { answerPages, ANSWERS, type Answers } from './answer-pages.ts';
import { articleBody, placeholdersOf } from './article-body.ts';
import { descriptionOf, textIn, type CourseLesson } from './course.ts';
import { coverFile } from './figure.ts';
import { frontPageBody, inReadingOrder, partOf } from './front-page.ts';
import { markdownHtml } from './html.ts';
import { escapeHtml, link, tag } from './tags.ts';
import type { Page } from './page.ts';
import { coverOf, type Previews, type Recording } from './recording.ts';
import { termsHtml } from './terms.ts';
import { texts } from './texts.ts';

const POLICY =
  "default-src 'none'; script-src 'self'; frame-src 'self'; font-src 'self'; style-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'none'";

const COVER = 'cover.svg';

/**
 * The contents of all pages and their pictures, by path. Without `siteUrl`, there is no sitemap and the site's URLs are
 * relative. A lesson without a recording has placeholders for its values, and buttons for its figures.
 */
export function lessonPageFiles(
  lessons: readonly CourseLesson[],
  siteUrl: string | undefined,
  recordings: ReadonlyMap<string, Recording> = new Map(),
  answers: Answers = { topics: [], scenarios: [] },
  previews: Previews = new Map(),
): Map<string, string | Uint8Array> {
  const course = inReadingOrder(lessons);
  const files = new Map<string, string | Uint8Array>();
  const articles = course.flatMap((entry, at) =>
    entry.texts.map((text) => lessonPage(entry, text, course[at + 1], previews, recordings.get(entry.lesson.id))),
  );
  for (const { language, id, preview, cover } of articles) {
    if (preview) files.set(pathOf(language, id) + PREVIEW, preview);
    if (cover) files.set(pathOf(language, id) + COVER, cover);
  }
  const coverIn = (path: string): string | undefined => (files.has(path + COVER) ? COVER : undefined);
  const indexes = LANGUAGES.map((language): Page => {
    const { courseTitle: title, courseSummary: description } = texts[language];
    const body = frontPageBody(course, language, coverIn);
    return { id: undefined, language, languages: LANGUAGES, title, description, body };
  });
  const pages = [...indexes, ...articles, ...answerPages(answers, course, recordings)];
  const hasAnswers = answers.topics.length > 0;
  for (const page of pages)
    files.set(`${pathOf(page.language, page.id)}index.html`, renderPage(page, siteUrl, hasAnswers));
  if (siteUrl !== undefined) files.set('sitemap.xml', renderSitemap(pages, siteUrl));
  return files;
}

function lessonPage(
  entry: CourseLesson,
  text: LessonText,
  following: CourseLesson | undefined,
  previews: Previews,
  recording: Recording | undefined,
): Page {
  const { lesson, article } = entry;
  const { id, isChallenge, minutes } = lesson;
  const { language, title, summary } = text;
  const t = texts[language];
  const root = rootFrom(pathOf(language, id));
  const context = { root, language, values: recording?.steps.at(-1)?.values ?? placeholdersOf(lesson) };
  const hasPlaceholders = !recording && !isChallenge && placeholdersIn(JSON.stringify(text.steps)).length > 0;
  const part = link(`${root}${pathOf(language)}#${partOf(entry)}`, t.chapters[partOf(entry)] ?? partOf(entry));
  const start = link(root + appPath(language, id), isChallenge ? t.startChallenge : t.startLesson, {
    class: 'button start',
  });
  const next = following && textIn(following, language);
  const onward = next ? link(root + pathOf(next.language, following.lesson.id), `${t.next}: ${next.title}`) : '';
  const steps = articleBody(entry, text, root, recording);
  const body = [
    `<p class="eyebrow">${part} · ${t.minutes(minutes)}</p>`,
    `<h1>${escapeHtml(title)}</h1>`,
    `<p class="lead">${article ? markdownHtml(article.lead[language], context) : escapeHtml(summary)}</p>`,
    hasPlaceholders ? `<p class="soft">${t.placeholders}</p>` : '',
    termsHtml(steps, language),
    steps,
    `<p class="onward">${start} ${onward}</p>`,
  ].join('\n');
  const still = coverOf(article, recording, language);
  const languages = entry.texts.map((one) => one.language);
  return {
    id,
    language,
    languages,
    title,
    description: descriptionOf(entry, text),
    preview: previews.get(pathOf(language, id)),
    cover: still && coverFile(still),
    body,
  };
}

function renderHead(
  { id, language, languages, title, description, preview }: Page,
  siteUrl: string | undefined,
): string {
  const path = pathOf(language, id);
  const root = rootFrom(path);
  const alternate = (hreflang: string, target: LessonLanguage): string =>
    tag('link', { rel: 'alternate', hreflang, href: (siteUrl ?? root) + pathOf(target, id) });
  const openGraph = {
    type: id === undefined ? 'website' : 'article',
    site_name: 'Kubeglass',
    locale: texts[language].locale,
    title,
    description,
  };
  return [
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${POLICY}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    '<meta name="referrer" content="no-referrer">',
    `<title>${escapeHtml(title)} | Kubeglass</title>`,
    tag('meta', { name: 'description', content: description }),
    ...Object.entries(openGraph).map(([name, content]) => tag('meta', { property: `og:${name}`, content })),
    ...previewTags(siteUrl, path, preview !== undefined).map((attributes) => tag('meta', attributes)),
    ...(siteUrl === undefined ? [] : [tag('link', { rel: 'canonical', href: siteUrl + path })]),
    ...languages.map((other) => alternate(other, other)),
    alternate('x-default', languages[0]!),
    tag('link', { rel: 'icon', type: 'image/svg+xml', href: `${root}favicon.svg` }),
    ...['theme', 'page'].map((name) => tag('link', { rel: 'stylesheet', href: `${root}lessons/${name}.css` })),
    `${tag('script', { type: 'module', src: `${root}lessons/live.js` })}</script>`,
  ].join('\n');
}

function renderPage(page: Page, siteUrl: string | undefined, hasAnswers: boolean): string {
  const { id, language, languages, body } = page;
  const root = rootFrom(pathOf(language, id));
  const navigation = [
    link(root + pathOf(language), 'Kubeglass'),
    ...(id === undefined ? [] : [link(root + pathOf(language), texts[language].allArticles, { class: 'wide' })]),
    ...(hasAnswers && id !== ANSWERS ? [link(root + pathOf(language, ANSWERS), texts[language].allAnswers)] : []),
    link(root + appPath(language), texts[language].simulator),
    ...languages
      .filter((other) => other !== language)
      .map((other) => link(root + pathOf(other, id), texts[other].languageName, { lang: other })),
  ];
  return `<!doctype html>
<html lang="${language}">
<head>
${renderHead(page, siteUrl)}
</head>
<body>
<nav>${navigation.join(' ')}</nav>
<main class="${id === undefined ? 'front' : 'article'}">
${body}
</main>
</body>
</html>
`;
}

function renderSitemap(pages: readonly Page[], siteUrl: string): string {
  const paths = ['', ...pages.map(({ language, id }) => pathOf(language, id))];
  return `<?xml version="1.0" encoding="UTF-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
${paths.map((path) => `<url><loc>${escapeHtml(siteUrl + path)}</loc></url>`).join('\n')}
</urlset>
`;
}
