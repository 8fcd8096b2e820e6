// @vitest-environment jsdom
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { MANUAL_PLACES } from '../../src/app/ui/manual.ts';
import { createManualSearch } from '../../src/manual/search.ts';
import { readManual } from './manual.ts';

const root = join(import.meta.dirname, '..', '..');
const { frame, pages } = readManual(root);
const parse = (innerHTML: string) => Object.assign(document.createElement('div'), { innerHTML });
const articles = new Map(pages.map((page) => [page, parse(page.html)]));
const all = (selector: string) =>
  [parse(frame), ...articles.values()].flatMap((parent) => [...parent.querySelectorAll(selector)]);
const ids = all('[id]').map(({ id }) => id);

test('every link in the built manual leads to one of its headings or to another site', () => {
  const links = all('a:not([data-app])').map((link) => link.getAttribute('href') ?? link.outerHTML);
  const inside = links.filter((href) => href.startsWith('#')).map((href) => href.slice(1));
  expect(inside).toContain('install/install-the-package');
  expect(inside.filter((id) => !ids.includes(id))).toEqual([]);
  expect(links.filter((href) => !/^(#|https:\/\/)/.test(href))).toEqual([]);
});

test('the places that the app links to exist, and no two headings have the same ID', () => {
  expect(MANUAL_PLACES.filter((place) => !ids.includes(place))).toEqual([]);
  expect(ids.filter((id, at) => ids.indexOf(id) !== at)).toEqual([]);
});

test("the manual has every page in docs/ except the contributors' pages", () => {
  const files = readdirSync(join(root, 'docs')).filter((file) => file.endsWith('.md'));
  expect(files.filter((name) => !pages.some(({ file }) => file === `docs/${name}`))).toEqual([
    'ARCHITECTURE.md',
    'COURSE.md',
    'MODULES.md',
    'TESTING.md',
  ]);
});

test('only the reference names files that a reader without the repository lacks', () => {
  const naming = pages.filter(({ html }) => / in the repository[)"]/.test(html));
  expect([...new Set(naming.map(({ part }) => part))]).toEqual(['Reference', 'Appendix']);
});

test("with the repository's address, those files and the repository itself become links", () => {
  const html = readManual(root, 'https://git.example/tree/abc/').pages.map((page) => page.html);
  expect(html.join()).toContain('<a href="https://git.example/tree/abc/src/diagnosis/english/causes.ts">');
  expect(html.join()).toContain('<a href="https://git.example/tree/abc/">');
});

test("a command's option doesn't wrap, and the command's text is unchanged", () => {
  const option = all('pre .whole').find(({ textContent }) => textContent === '--location=project');
  expect(option?.closest('pre')?.textContent).toContain('npm config set allow-git=root --location=project\n');
});

const search = createManualSearch(articles);

test.each([
  ['how do I print a handout', 'teaching/print-a-handout'],
  ['hando', 'teaching/print-a-handout'],
  ['handuot', 'teaching/print-a-handout'],
  ['can students cheat', 'homework/can-students-cheat'],
  ['start over', 'features/save-your-work-or-start-over'],
  ['curl', 'terminal/send-a-request-with-curl'],
  ['--fail-on', 'drill/options-and-exit-codes'],
  ['back up etcd', 'kubeadm/back-up-and-restore-etcd'],
  ['docs/SCENARIOS.md', 'scenarios'],
])('a search for "%s" finds %s first', (query, id) => {
  expect(search(query)[0]?.heading.id).toBe(id);
});

test('a result quotes the passage that matches, and marks the words of the query', () => {
  const { block, excerpt } = search('certificateValidityPeriod')[0]!;
  expect(block.textContent).toContain('certificateValidityPeriod');
  expect(excerpt.filter((_, at) => at % 2 === 1)).toEqual(['certificateValidityPeriod']);
});

test('a result for a misspelled word says that it is a guess', () => {
  expect([search('handout')[0]!.isGuess, search('handuot')[0]!.isGuess]).toEqual([false, true]);
});

test.each(['', 'the', 'zzzzqqq', '(((*'])('a search for "%s" finds nothing', (query) => {
  expect(search(query)).toEqual([]);
});
