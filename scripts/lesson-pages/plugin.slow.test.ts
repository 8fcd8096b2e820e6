import { JSDOM } from 'jsdom';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { PNG } from 'pngjs';
import { build } from 'vite';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { placeholdersIn } from '../../src/features/lesson/logic/values.ts';
import { isLessonPageFile } from './addresses.ts';
import { readCourse } from './course.ts';
import { lessonPageFiles } from './pages.ts';
import { lessonPages } from './plugin.ts';
import { parseSiteUrl } from './site-url.ts';

const SITE = 'https://school.example/k8s/';
const step = (yaml: string): string => `\`\`\`yaml step\n${yaml}\n\`\`\``;

const lesson = `---
kubeglass: 1
id: pods
title: 'Pods & "<b>nodes</b>"'
summary: Delete a pod.
---
## Delete \`{{victim}}\`

It runs on {{hostNode}}. <script>alert(1)</script> See [the repair](#lesson=repair).

${step(`values:
  victim: {get: pods}
  hostNode: {get: pods, jsonpath: '{.items[0].spec.nodeName}'}
check: [{get: pods, count: 0, otherwise: SECRET otherwise}]
hints: [SECRET hint]
solution: kubectl delete pod SECRET`)}

## What happened?

${step('choices: [{text: SECRET right, correct: true, why: SECRET why}, {text: SECRET wrong, why: SECRET why}]')}
`;
const translation = `---
kubeglass: 1
id: pods
translation: ko
title: 파드
summary: 파드를 삭제합니다.
---
## \`{{victim}}\` 삭제

{{hostNode}}에서 실행 중입니다.

${step('check: [SECRET]\nhints: [SECRET]')}

## 어떻게 되었나요?

${step('choices: [{text: SECRET 1, why: SECRET}, {text: SECRET 2, why: SECRET}]')}
`;
const challenge = `---
kubeglass: 1
id: repair
title: The shop is down
challenge: true
---
## Nothing loads

> Customers get errors.

${step('check: [{get: pods, otherwise: SECRET}]\nsolution: kubectl run SECRET --image=nginx')}

## The SECRET cause
`;

/** Builds a small site with the plugin. */
async function buildSite(siteUrl = '', moreFiles: Record<string, string> = {}) {
  const root = mkdtempSync(join(tmpdir(), 'kubeglass-lesson-pages-'));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(root, { recursive: true });
  });
  const sources = {
    'index.html': '<!doctype html><html><head><title>App</title></head><body></body></html>',
    'lessons/2-workloads/01-pods.md': lesson,
    'lessons/2-workloads/01-pods.ko.md': translation,
    'lessons/7-challenges/01-repair.md': challenge,
    ...moreFiles,
  };
  for (const [path, text] of Object.entries(sources)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  vi.stubEnv('KUBEGLASS_SITE_URL', siteUrl);
  await build({ root, configFile: false, logLevel: 'silent', plugins: [lessonPages()] });
  const dist = join(root, 'dist');
  const files = readdirSync(dist, { recursive: true, encoding: 'utf8' }).filter((path) => path.includes('.'));
  const read = (path: string): string => readFileSync(join(dist, path), 'utf8');
  const open = (path: string): Document => new JSDOM(read(`${path}index.html`), { url: SITE + path }).window.document;
  return { files: files.sort(), read, open, picture: (path: string) => PNG.sync.read(readFileSync(join(dist, path))) };
}

const meta = (page: Document, name: string) =>
  page.querySelector<HTMLMetaElement>(`meta[name="${name}"], meta[property="${name}"]`)?.content;
const urls = (page: Document, selector: string): string[] =>
  [...page.querySelectorAll<HTMLAnchorElement>(selector)].map(({ href }) => href);

test('writes a page for each language of a lesson, and an index for each language', async () => {
  const { files, open } = await buildSite();
  expect(files.filter(isLessonPageFile)).toEqual([
    'ko/lessons/index.html',
    'ko/lessons/pods/index.html',
    'lessons/index.html',
    'lessons/pods/index.html',
    'lessons/repair/index.html',
  ]);
  expect(files.filter((path) => !isLessonPageFile(path))).toEqual(['index.html']);
  const index = open('ko/lessons/');
  expect([...index.querySelectorAll('h2')].map(({ textContent }) => textContent)).toEqual(['워크로드', '도전 과제']);
  expect(urls(index, 'li a')).toEqual([`${SITE}ko/lessons/pods/`, `${SITE}lessons/repair/`]);
});

test('a page has the escaped text, placeholders for values, and links into the app', async () => {
  const { open } = await buildSite();
  const [english, korean] = [open('lessons/pods/'), open('ko/lessons/pods/')];
  expect(english.title).toBe('Pods & "<b>nodes</b>" | Kubeglass');
  expect(meta(english, 'og:title')).toBe('Pods & "<b>nodes</b>"');
  expect(english.querySelector('h2')!.textContent).toBe('Delete <pod-name>');
  expect(english.body.textContent).toContain('It runs on <host-node>. <script>alert(1)</script>');
  expect(english.querySelector('script, b')).toBeNull();
  expect(urls(english, 'main a').slice(0, 2)).toEqual([`${SITE}#lesson=pods`, `${SITE}#lesson=repair`]);
  expect([korean.documentElement.lang, meta(korean, 'description')]).toEqual(['ko', '파드를 삭제합니다.']);
  expect(urls(korean, 'a.start')[0]).toBe(`${SITE}?lang=ko#lesson=pods`);
  expect(urls(korean, 'link[hreflang=en], link[hreflang=ko]')).toEqual([
    `${SITE}lessons/pods/`,
    `${SITE}ko/lessons/pods/`,
  ]);
});

test("no page has choices, hints, solutions or a challenge's cause", async () => {
  const { files, read } = await buildSite();
  expect(read('lessons/repair/index.html')).toContain('<blockquote>Customers get errors.</blockquote>');
  expect(files.filter((path) => read(path).includes('SECRET'))).toEqual([]);
});

test('without a site address, there is no absolute URL and no preview image', async () => {
  const { files, read } = await buildSite();
  expect(files.filter((path) => /https?:|og:image|og:url|canonical/.test(read(path)))).toEqual([]);
});

test('with a site address, the app and the pages have absolute URLs and pictures, and there is a sitemap', async () => {
  const { read, open, picture } = await buildSite(SITE.slice(0, -1));
  const paths = ['', 'lessons/', 'ko/lessons/', 'lessons/pods/', 'ko/lessons/pods/', 'lessons/repair/'];
  expect(paths.map((path) => meta(open(path), 'og:url'))).toEqual(paths.map((path) => SITE + path));
  // The lesson about pods can't be played, since its cluster has none, so it keeps the general preview.
  const own = `${SITE}lessons/repair/preview.png`;
  expect(paths.map((path) => meta(open(path), 'og:image'))).toEqual([
    ...Array<string>(5).fill(`${SITE}preview.png`),
    own,
  ]);
  expect(open('lessons/repair/').querySelector('img')!.src).toBe(own);
  const { width, height, data } = picture('lessons/repair/preview.png');
  expect([width, height]).toEqual([1200, 630]);
  expect(new Set(data).size).toBeGreaterThan(100);
  expect(read('lessons/pods/index.html')).toContain(`hreflang="ko" href="${SITE}ko/lessons/pods/"`);
  const sitemap = new JSDOM(read('sitemap.xml'), { contentType: 'text/xml' }).window.document;
  expect([...sitemap.querySelectorAll('loc')].map(({ textContent }) => textContent)).toEqual(
    paths.map((path) => SITE + path),
  );
});

test('a bad address, a mistake in a lesson or a repeated ID fails the build', async () => {
  await expect(buildSite('school.example')).rejects.toThrow('KUBEGLASS_SITE_URL must be an http or https URL');
  const path = 'lessons/7-challenges/02-other.md';
  await expect(buildSite('', { [path]: challenge.replace('challenge:', 'chalenge:') })).rejects.toThrow(
    '02-other.md:5: chalenge: unknown field',
  );
  await expect(buildSite('', { [path]: challenge })).rejects.toThrow('another lesson has the ID "repair"');
});

test('every built-in lesson has a small page without unfilled values', () => {
  const course = readCourse(join(import.meta.dirname, '../../lessons'));
  const files = lessonPageFiles(course, SITE, new Map());
  expect(files.has('ko/lessons/pod-dies/index.html')).toBe(true);
  expect([...files].filter(([, html]) => placeholdersIn(String(html)).length > 0).map(([path]) => path)).toEqual([]);
  expect(Math.max(...[...files.values()].map((html) => Buffer.byteLength(html)))).toBeLessThan(30_000);
});

describe('KUBEGLASS_SITE_URL', () => {
  test.each([
    [undefined, undefined],
    [' ', undefined],
    ['https://School.example', 'https://school.example/'],
    ['http://localhost:8080/a/b//', 'http://localhost:8080/a/b/'],
    ['https://school.example/"a"', 'https://school.example/%22a%22/'],
  ])('%j is read as %j', (value, url) => expect(parseSiteUrl(value)).toBe(url));

  test.each([
    ['/kubeglass/', 'http or https'],
    ['ftp://school.example/', 'http or https'],
    ['https://', 'http or https'],
    ['https://school.example:port/', 'http or https'],
    ['https://teacher:chalk@school.example/', 'user name or password'],
    ['https://school.example/?lang=ko', 'query or fragment'],
    ['https://school.example/#', 'query or fragment'],
    ['https://school.example/index.html', 'not a page'],
  ])('%j is refused', (value, reason) => expect(() => parseSiteUrl(value)).toThrow(reason));
});
