import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, test } from 'vitest';
import { browserTargets } from '../../scripts/browser-targets.ts';
import { freshPage } from '../../scripts/fidelity.mjs';
import { anchorOf } from '../../scripts/manual/markdown.ts';
import { withSupportList } from '../harness/support-list.ts';
import { importTable } from './import-table.ts';
import { repository } from './sources.ts';

const read = (file: string): string => readFileSync(join(repository, file), 'utf8');
const exists = (path: string): boolean => existsSync(join(repository, path));

const notSources = new Set(['.git', 'node_modules', 'dist', 'server', 'coverage']);

/** Every Markdown file under `folder`, as a path from the repository's root. */
function pagesIn(folder: string): string[] {
  return readdirSync(join(repository, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = posix.join(folder, entry.name);
    if (entry.isDirectory()) return notSources.has(path) ? [] : pagesIn(path);
    return path.endsWith('.md') ? [path] : [];
  });
}

const pages = pagesIn('.');
/** The pages that describe the current product. Those in tests/ describe recorded data, and the rest is the course. */
const manual = pages.filter((page) => !/(^|\/)tests\/|^(lessons|answers)\//.test(page));

const withoutCodeBlocks = (text: string): string => text.replace(/^```.*?^```/gms, '');

/** The anchors that GitHub creates for a page's headings. */
const anchorsOf = (text: string): string[] =>
  [...withoutCodeBlocks(text).matchAll(/^#+ (.*)$/gm)].map(([, heading]) => anchorOf(heading!));

/** A page's links and images, except external ones. Each target is a path from the repository's root. */
const linksOf = (page: string) =>
  [...withoutCodeBlocks(read(page)).matchAll(/\]\((?!https?:)([^)#]*)(?:#([^)]*))?\)/g)].map(
    ([text, path, anchor]) => ({ text, anchor, target: path ? posix.join(posix.dirname(page), path) : page }),
  );

/** The first group of each match of `pattern` in the manual that fails `isValid`, with its page. */
const invalidMatches = (pattern: RegExp, isValid: (match: string) => boolean): string[] =>
  manual.flatMap((page) =>
    [...read(page).matchAll(pattern)].filter(([, match]) => !isValid(match!)).map(([, match]) => `${page}: ${match}`),
  );

test('every link in a Markdown page points to an existing file and heading', () => {
  const isLesson = (anchor = '') => pages.some((page) => page.endsWith(`-${/^lesson=(.+)/.exec(anchor)?.[1]}.md`));
  const broken = pages.flatMap((page) =>
    linksOf(page)
      .filter(({ anchor }) => !(page.startsWith('lessons/') && isLesson(anchor)))
      .filter(({ target, anchor }) => !exists(target) || (anchor && !anchorsOf(read(target)).includes(anchor)))
      .map(({ text }) => `${page}: ${text}`),
  );
  expect(broken).toEqual([]);
});

test('every page of the manual can be reached from the README', () => {
  const reached = new Set(['README.md']);
  for (const page of reached) for (const { target } of linksOf(page)) if (manual.includes(target)) reached.add(target);
  expect([...reached].sort()).toEqual([...manual].sort());
});

test('the source paths in the manual exist', () => {
  // Paths with placeholders, such as NAME or {en,ko}, don't match.
  expect(invalidMatches(/`((?:src|tests|scripts)\/[a-z0-9./-]+)`/g, exists)).toEqual([]);
});

test('the npm scripts in the manual exist', () => {
  const { scripts } = JSON.parse(read('package.json')) as { scripts: Record<string, string> };
  expect(invalidMatches(/npm run ([a-z:-]+)/g, (name) => name in scripts)).toEqual([]);
});

test('the build targets the browsers that INSTALL.md names', () => {
  const [, chrome, firefox, safari] = /Chrome or Edge (\d+), Firefox (\d+), Safari ([\d.]+),/.exec(
    read('docs/INSTALL.md'),
  )!;
  expect(browserTargets).toEqual([
    `chrome${chrome}`,
    `edge${chrome}`,
    `firefox${firefox}`,
    `safari${safari}`,
    `ios${safari}`,
  ]);
});

test('the ten files in the example in ARCHITECTURE.md contain the functions that it names', () => {
  const steps = [...read('docs/ARCHITECTURE.md').matchAll(/^\d+\. \[.*?\]\(\.\.\/(src\/.*?)\)(.*(?:\n {3}.*)*)/gm)];
  expect(steps).toHaveLength(10);
  for (const [, file, text] of steps) {
    const names = [...text!.matchAll(/`(\w+)`/g)].map(([, name]) => name);
    expect(names, file).not.toEqual([]);
    for (const name of names) expect(read(file!), `${file} has no ${name}`).toMatch(new RegExp(`\\b${name}\\b`));
  }
});

test('APPENDIX.md lists the current Differs notes (to update it, run node scripts/fidelity.mjs)', () => {
  expect(read('docs/APPENDIX.md')).toBe(freshPage());
});

test('APPENDIX.md lists the current Support declarations (to update it, run node scripts/fidelity.mjs)', async () => {
  expect(read('docs/APPENDIX.md')).toBe(await withSupportList(read('docs/APPENDIX.md')));
});

test('MODULES.md lists every module of the page', () => {
  const page = read('docs/MODULES.md');
  const modules = importTable.flatMap(({ room }) => /^app\/([a-z0-9-]+)/.exec(room)?.[1] ?? []);
  expect(modules.filter((name) => !page.includes(`\`${name}\``) && !page.includes(`\`${name}/*\``))).toEqual([]);
});
