// @vitest-environment jsdom
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { MANUAL_PLACES } from '../../src/app/ui/manual.ts';
import { articleOf } from '../../src/manual/markup.ts';
import { createManualSearch } from '../../src/manual/search.ts';
import { readManual } from './pages.ts';

const root = join(import.meta.dirname, '..', '..');
const pages = readManual(root);
const articles = new Map(pages.map((page, at) => [page, articleOf(page, pages[at + 1], './')]));
const all = (selector: string) => [...articles.values()].flatMap((article) => [...article.querySelectorAll(selector)]);
const ids = all('[id]').map(({ id }) => id);

test('every link in the built manual leads to one of its headings, to the app or to another site', () => {
  const links = all('a').map((link) => link.getAttribute('href') ?? link.outerHTML);
  const inside = links.filter((href) => href.startsWith('#')).map((href) => href.slice(1));
  expect(inside).toContain('install/install-the-package');
  expect(inside.filter((id) => !ids.includes(id))).toEqual([]);
  expect(links).toContain('./#start=minikube@1.37');
  expect(links.filter((href) => !/^(#|\.\/#|https:\/\/)/.test(href))).toEqual([]);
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
  const guides = [...articles].filter(([page]) => !page.isReference);
  expect(
    guides.flatMap(([, article]) => [...article.querySelectorAll('span[title]')].map(({ outerHTML }) => outerHTML)),
  ).toEqual([]);
  expect(all('span[title="src/diagnosis/english/causes.ts"]')).not.toEqual([]);
});

const search = createManualSearch(articles);

test.each([
  ['how do I print a handout', 'teaching/print-a-handout'],
  ['hando', 'teaching/print-a-handout'],
  ['handuot', 'teaching/print-a-handout'],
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

test.each(['', 'the', 'zzzzqqq', '(((*'])('a search for "%s" finds nothing', (query) => {
  expect(search(query)).toEqual([]);
});
