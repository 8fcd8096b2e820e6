// npm run storyboard -- ID: plays a lesson, the opening, the lecture or one action, and saves contact sheets.
import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import type { Lesson } from '../../src/features/lesson/logic/lesson.ts';
import { serveFolder } from '../../src/hosts/node/static-server.ts';
import { launchBrowser } from '../../tests/browser/shared-browser.ts';
import { newContext, visit } from '../../tests/browser/visit.ts';
import { dist, ensureBuilt } from '../fresh-build.mjs';
import { readCourse } from '../lesson-pages/course.ts';
import { root } from '../setup.mjs';
import { readOptions, USAGE, type Options } from './options.ts';
import { playFilmstrip } from './play-filmstrip.ts';
import { playLecture } from './play-lecture.ts';
import { playLesson } from './play-lesson.ts';
import { playOpening } from './play-opening.ts';
import { shopActions, type ShopAction } from './shop-actions.ts';
import { Storyboard } from './storyboard.ts';

interface Script {
  readonly hash: string;
  readonly play: (board: Storyboard, options: Options) => Promise<void>;
}

const scriptOf = (lesson: Lesson): Script => ({
  hash: `#lesson=${lesson.id}`,
  play: (board, { language }) => playLesson(board, lesson, language),
});

const filmstripOf = (action: ShopAction): Script => ({
  hash: '',
  play: (board, options) => playFilmstrip(board, action, options),
});

const readScripts = (): Record<string, Script> => ({
  opening: { hash: '', play: (board, { language }) => playOpening(board, language) },
  lecture: { hash: '#slides=lecture', play: playLecture },
  ...Object.fromEntries(Object.entries(shopActions).map(([id, action]) => [id, filmstripOf(action)])),
  ...Object.fromEntries(readCourse(join(root, 'lessons')).map(({ lesson }) => [lesson.id, scriptOf(lesson)])),
});

/** A window with a shorter side than this gets a touch screen. */
const PHONE_PX = 500;

async function record(browser: Browser, address: string, { hash, play }: Script, options: Options): Promise<void> {
  const { id, size, language, folder } = options;
  const view = { size, language, first: true, touch: Math.min(size.width, size.height) < PHONE_PX };
  const { page, complaints } = await visit(await newContext(browser, view), view, address + hash);
  const board = new Storyboard(page, folder, console.log);
  try {
    await board.record(
      `${id}, ${size.width}×${size.height}, ${language}`,
      () => play(board, options),
      id in shopActions,
    );
  } finally {
    for (const complaint of new Set(complaints)) console.warn(`page: ${complaint}`);
  }
}

/** Copies a build until the process exits, so that another build doesn't break the run. */
function copyOfBuild({ dist: other }: Options): string {
  if (other && !existsSync(join(other, 'index.html')))
    throw new Error(`${other} has no index.html. Build the page there first.`);
  if (!other && !existsSync(join(dist, 'index.html')))
    throw new Error("The page isn't built. Run this without --no-build.");
  const folder = mkdtempSync(join(tmpdir(), 'kubeglass-storyboard-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  cpSync(other ?? dist, folder, { recursive: true });
  return folder;
}

async function main(args: string[]): Promise<void> {
  if (args.includes('--help')) return console.log(USAGE);
  const scripts = readScripts();
  const options = readOptions(args, Object.keys(scripts), process.env['INIT_CWD'] ?? process.cwd());
  if (options.builds) ensureBuilt();
  const server = await serveFolder(copyOfBuild(options), { basePath: '/' });
  try {
    const browser = await launchBrowser();
    await record(browser, `http://127.0.0.1:${server.port}/`, scripts[options.id]!, options).finally(() =>
      browser.close(),
    );
  } finally {
    await server.close();
  }
}

await main(process.argv.slice(2)).catch((error: Error) => {
  console.error(`storyboard: ${error.message}`);
  process.exitCode = 1;
});
