import { JSDOM } from 'jsdom';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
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
solved: The pod is gone.
solution: kubectl delete pod {{victim}}`)}

## What happened?

${step('choices: [{text: It stayed, why: Deleting is final.}, {text: It went, correct: true, why: You deleted it.}]')}
`;
const translation = `---
kubeglass: 1
id: pods
translation: ko
title: 파드
summary: 파드를 삭제합니다.
---
## \`{{victim}}\` 삭제

{{hostNode}}이(가) 실행합니다.

${step('check: [SECRET]\nhints: [SECRET]\nsolved: 파드가 사라졌습니다.')}

## 어떻게 되었나요?

${step('choices: [{text: 남음, why: 이유}, {text: 사라짐, why: 이유}]')}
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
  return { files: files.sort(), read, open };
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
    'lessons/live.js',
    'lessons/pods/index.html',
    'lessons/repair/index.html',
    'lessons/theme.css',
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
  expect(english.querySelector('body script, b')).toBeNull();
  expect(urls(english, '.goal a, a.start')).toEqual(
    ['lesson=repair', 'step=step-1&lesson=pods', 'lesson=pods'].map((hash) => `${SITE}?lang=en#${hash}`),
  );
  expect([korean.documentElement.lang, meta(korean, 'description')]).toEqual(['ko', '파드를 삭제합니다.']);
  expect(urls(korean, 'a.start')[0]).toBe(`${SITE}?lang=ko#lesson=pods`);
  expect(urls(korean, 'link[hreflang=en], link[hreflang=ko]')).toEqual([
    `${SITE}lessons/pods/`,
    `${SITE}ko/lessons/pods/`,
  ]);
});

test("no page has hints, or a challenge's solution or cause", async () => {
  const { files, read } = await buildSite();
  expect(read('lessons/repair/index.html')).toContain('<blockquote>Customers get errors.</blockquote>');
  expect(files.filter((path) => read(path).includes('SECRET'))).toEqual([]);
});

test('what follows the goal is folded, and so are the answer and the reasons of a question', async () => {
  const rest = (await buildSite()).open('lessons/pods/').querySelector('.goal + details:not([open])')!;
  const textsOf = (selector: string) => [...rest.querySelectorAll(selector)].map(({ textContent }) => textContent);
  expect(textsOf(':scope > :is(pre, p)').slice(1)).toEqual(['kubectl delete pod <pod-name>', 'The pod is gone.']);
  expect(textsOf('.question li')).toEqual(['It stayed', 'It went']);
  expect(textsOf('details.answer:not([open]) p')).toEqual([
    'Answer: B. It wentYou deleted it.',
    'Not A: Deleting is final.',
  ]);
});

const article = `pods:
  lead: {en: '**Pods can be deleted.** Here is how.', ko: '**삭제할 수 있습니다.**'}
  figures: {step-1: {en: 'On {{hostNode}}', ko: 그림}}
  reworded: {en: {See: Then read}}`;

test('an article has its lead and its own wording, and without a recording a figure is a button', async () => {
  const page = (await buildSite('', { 'articles/a.yaml': article })).open('lessons/pods/');
  expect(meta(page, 'description')).toBe('Pods can be deleted.');
  expect(page.body.textContent).toContain('Then read the repair');
  expect(page.querySelector('figure')!.textContent).toBe('On <host-node>Show this figure');
  expect(urls(page, 'figure a')).toEqual([`${SITE}?lang=en#step=step-1&lesson=pods`]);
  await expect(buildSite('', { 'articles/a.yaml': article.replace('figures', 'figure') })).rejects.toThrow(
    /a\.yaml.*pods\.figures/s,
  );
});

test('a recording gives an article its names, its output and its stills', () => {
  const course = readCourse(join(import.meta.dirname, '../../lessons')).filter(
    ({ lesson }) => lesson.id === 'pod-dies',
  );
  const values = { pod: 'shop-abc11' };
  const commands = [
    { atUs: 0, line: 'kubectl delete pod shop-abc11', output: '\u001b[1m<deleted>\u001b[0m\n' },
    { atUs: 0, line: 'kubectl label SECRET', output: 'SECRET' },
  ];
  const svg = '<svg><defs><clipPath id="d0"/></defs><g clip-path="url(#d0)"/></svg>';
  const still = { svg, caption: '', steps: ['2. A <pod> starts'], text: ['node-1'], isWhole: true, stageHeight: 400 };
  const steps = course[0]!.lesson.steps.map(({ id }) => ({ id, values, commands }));
  const recording = { steps, stills: { 'replaced.ko': { wide: still, narrow: still } } };
  const files = lessonPageFiles(course, undefined, new Map([['pod-dies', recording]]));
  const page = new JSDOM(String(files.get('ko/lessons/pod-dies/index.html'))).window.document;
  expect(page.body.textContent).toContain('shop-abc11을 삭제');
  expect([...page.querySelectorAll('.output')].map(({ textContent }) => textContent)).toEqual(['<deleted>']);
  expect([...page.querySelectorAll('.still')].map((one) => one.innerHTML.match(/replaced-\w+-0/g))).toEqual([
    ['replaced-wide-0', 'replaced-wide-0'],
    ['replaced-narrow-0', 'replaced-narrow-0'],
  ]);
  expect(page.querySelector('.terms')!.textContent).toMatch(/파드: .*kubelet: /);
  expect(page.querySelector('.key')!.innerHTML).toBe('<li value="2">A &lt;pod&gt; starts</li>');
  expect(page.querySelector('figure .unseen')!.textContent).toBe('node-1');
  expect(files.get('ko/lessons/index.html')).toContain('ko/lessons/pod-dies/cover.svg');
});

test('without a site address, there is no absolute URL and no preview image', async () => {
  const { files, read } = await buildSite();
  expect(files.filter((path) => /https?:|og:image|og:url|canonical/.test(read(path)))).toEqual([]);
});

test("with a site address, the app and the pages have absolute URLs and the site's picture, and there is a sitemap", async () => {
  const { files, read, open } = await buildSite(SITE.slice(0, -1));
  const paths = ['', 'lessons/', 'ko/lessons/', 'lessons/pods/', 'ko/lessons/pods/', 'lessons/repair/'];
  expect(paths.map((path) => meta(open(path), 'og:url'))).toEqual(paths.map((path) => SITE + path));
  expect(paths.map((path) => meta(open(path), 'og:image'))).toEqual(paths.map(() => `${SITE}preview.png`));
  expect(files.filter((path) => path.endsWith('.png') || read(path).includes('<img'))).toEqual([]);
  expect(read('lessons/pods/index.html')).toContain(`hreflang="ko" href="${SITE}ko/lessons/pods/"`);
  const sitemap = new JSDOM(read('sitemap.xml'), { contentType: 'text/xml' }).window.document;
  expect([...sitemap.querySelectorAll('loc')].map(({ textContent }) => textContent)).toEqual(
    paths.map((path) => SITE + path),
  );
});

test("only a page with a preview of its own points to one, and all others get the site's", () => {
  const course = readCourse(join(import.meta.dirname, '../../lessons'));
  const png = new Uint8Array([1]);
  const files = lessonPageFiles(course, SITE, undefined, undefined, new Map([['ko/lessons/pod-dies/', png]]));
  const images = [...files.values()].flatMap((html) => /"og:image" content="(.*?)"/.exec(String(html))?.[1] ?? []);
  expect(images.filter((url) => url !== `${SITE}preview.png`)).toEqual([`${SITE}ko/lessons/pod-dies/preview.png`]);
  expect(files.get('ko/lessons/pod-dies/preview.png')).toBe(png);
});

test('a bad address, a mistake in a lesson or a repeated ID fails the build', async () => {
  await expect(buildSite('school.example')).rejects.toThrow('KUBEGLASS_SITE_URL must be an http or https URL');
  const path = 'lessons/7-challenges/02-other.md';
  await expect(buildSite('', { [path]: challenge.replace('challenge:', 'chalenge:') })).rejects.toThrow(
    '02-other.md:5: chalenge: unknown field',
  );
  await expect(buildSite('', { [path]: challenge })).rejects.toThrow('another lesson has the ID "repair"');
});

test("a step's figure shows its start, so it comes before the step's command", () => {
  const files = lessonPageFiles(readCourse(join(import.meta.dirname, '../../lessons')), SITE);
  expect(files.get('lessons/deployment/index.html')).toMatch(
    /step=undo&.*kubectl rollout undo deployment.*step=trigger&/s,
  );
});

test('a solution that includes a fault is explained, but not shown in part', () => {
  const files = lessonPageFiles(readCourse(join(import.meta.dirname, '../../lessons')), SITE);
  expect(files.get('lessons/the-house/index.html')).not.toContain('--replicas=6');
  expect(files.get('lessons/the-house/index.html')).toContain('The controller manager still creates pods');
});

test('every built-in lesson has a small page without unfilled values', () => {
  const course = readCourse(join(import.meta.dirname, '../../lessons'));
  const files = lessonPageFiles(course, SITE);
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
