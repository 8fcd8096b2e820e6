// npm run build:site [-- ID…]: builds dist/, then gives its articles their stills, link previews, names and numbers.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path';
import type { Browser } from 'playwright-core';
import { serveFolder } from '../../src/hosts/node/static-server.ts';
import { launchBrowser } from '../../tests/browser/shared-browser.ts';
import { dist, ensureBuilt, filesUnder, hashFiles } from '../fresh-build.mjs';
import { picturedSteps, readAnswers } from '../lesson-pages/answer-pages.ts';
import { readCourse } from '../lesson-pages/course.ts';
import { lessonPageFiles } from '../lesson-pages/pages.ts';
import type { Recording } from '../lesson-pages/recording.ts';
import { parseSiteUrl } from '../lesson-pages/site-url.ts';
import { root } from '../setup.mjs';
import { takePreviews } from './previews.ts';
import { record, type Shoot } from './record.ts';

const CACHE = join(root, 'node_modules', '.cache', 'kubeglass', 'site');
const MAX_PAGES = 4;

const codeFiles = ['src', 'scripts/site/record.ts', 'package-lock.json'].flatMap((path) => filesUnder(root, path));
const codeHash = hashFiles(root, codeFiles);

/** A recording depends on the app, the lesson and the choice of figures, but not on the article's words. */
function cacheFileOf({ lesson, figures: steps, file }: Shoot): string {
  const figures = Object.entries(steps).map(([step, { height }]) => `${step} ${height}`);
  return join(CACHE, `${lesson.id}-${hashFiles('', [file], codeHash + figures.join()).slice(0, 16)}.json`);
}

function write(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}

/** Records lessons into the cache, a few at a time. */
async function recordAll(browser: Browser, address: string, entries: readonly Shoot[]): Promise<void> {
  const waiting = [...entries];
  async function work(): Promise<void> {
    for (let entry = waiting.shift(); entry; entry = waiting.shift()) {
      const { id } = entry.lesson;
      console.log(`site: playing ${id} (${entries.length - waiting.length} of ${entries.length})`);
      const recording = await record(browser, address, entry).catch((error: Error) => {
        throw new Error(`${id}: ${error.message}`);
      });
      write(cacheFileOf(entry), JSON.stringify(recording));
    }
  }
  await Promise.all(Array.from({ length: Math.min(MAX_PAGES, availableParallelism()) }, work));
}

async function main(ids: readonly string[]): Promise<void> {
  const course = readCourse(join(root, 'lessons'));
  const answers = readAnswers(join(root, 'answers'));
  const articles = [...course.filter(({ lesson }) => !lesson.isChallenge), ...answers.scenarios].map((entry): Shoot => {
    const ofAnswers = Object.fromEntries(picturedSteps(answers, entry.lesson.id).map((step) => [step, {}]));
    return { ...entry, figures: { ...ofAnswers, ...entry.article?.figures } };
  });
  const unknown = ids.find((id) => !articles.some(({ lesson }) => lesson.id === id));
  if (unknown) throw new Error(`there is no article "${unknown}". Usage: npm run build:site [-- ID…]`);
  ensureBuilt();
  await using resources = new AsyncDisposableStack();
  const browser = resources.use(await launchBrowser());
  const { port } = resources.adopt(await serveFolder(dist), (server) => server.close());
  const address = `http://127.0.0.1:${port}/`;
  const isCached = (entry: Shoot): boolean => existsSync(cacheFileOf(entry));
  const missing = articles.filter((entry) => !isCached(entry) && (ids.length === 0 || ids.includes(entry.lesson.id)));
  await recordAll(browser, address, missing);
  const read = (entry: Shoot): Recording => JSON.parse(readFileSync(cacheFileOf(entry), 'utf8')) as Recording;
  const recordings = new Map(articles.filter(isCached).map((entry) => [entry.lesson.id, read(entry)]));
  const siteUrl = parseSiteUrl(process.env['KUBEGLASS_SITE_URL']);
  const previews = siteUrl === undefined ? undefined : await takePreviews(browser, address, course, recordings);
  for (const [path, content] of lessonPageFiles(course, siteUrl, recordings, answers, previews))
    write(join(dist, path), content);
  console.log(`site: ${recordings.size} of ${articles.length} articles and scenarios in dist/ have their stills`);
}

await main(process.argv.slice(2)).catch((error: Error) => {
  console.error(`site: ${error.message}`);
  process.exitCode = 1;
});
