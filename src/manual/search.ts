import MiniSearch, { type SearchOptions } from 'minisearch';
import { stemmer } from 'stemmer';
import { split } from '../app/search/words.ts';
import type { ManualPage } from './pages.ts';

/** A heading, and the paragraphs, list items, table rows and code blocks under it. */
interface Section {
  readonly page: ManualPage;
  readonly heading: Element;
  readonly blocks: Element[];
}

export interface Result {
  readonly page: ManualPage;
  readonly heading: Element;
  /** The part of the section that has the most words of the query. Rare words count more. */
  readonly block: Element;
  /** Some of the block's text, in pieces. Every second piece is a word of the query. */
  readonly excerpt: readonly string[];
  /** Whether it only has words that are spelled like those of the query. */
  readonly isGuess: boolean;
}

const FILLER = new Set('a an and are can do does for how i in is it me my of on the to what when where why'.split(' '));
const MAX_RESULTS = 20;
/** How many pieces an excerpt has before the first match, and in all. Words and their separators both count. */
const [LEAD, LENGTH] = [24, 80];
/** A guide usually answers a question better than these parts, which have the same words more often. */
const PART_WEIGHTS: Readonly<Record<string, number>> = { Reference: 0.5, Appendix: 0.15 };
/** The weight of a section that has the query's words in a row. */
const PHRASE_WEIGHT = 5;

const termOf = (word: string): string | null => (FILLER.has(word) ? null : stemmer(word));
/** Hyphens stay, so that a flag such as `--set` is a phrase of its own. */
const phraseOf = (text: string): string =>
  ` ${text
    .toLowerCase()
    .replace(/[^\p{L}\p{N}-]+/gu, ' ')
    .trim()} `;

const textOf = (block: Element): string =>
  block.matches('tr') ? Array.from(block.children, textOf).join(' · ') : block.textContent;

function sectionsOf(page: ManualPage, content: Element): Section[] {
  const sections: Section[] = [];
  for (const element of content.querySelectorAll('h1, h2, h3, :not(li) > p, li, tbody > tr, pre'))
    if (element.matches('h1, h2, h3')) sections.push({ page, heading: element, blocks: [] });
    else sections.at(-1)?.blocks.push(element);
  return sections;
}

function resultOf({ page, heading, blocks }: Section, terms: readonly string[], isGuess: boolean): Result {
  const isMatch = (word: string): boolean => terms.includes(stemmer(word));
  const matches = blocks.map((block) => new Set(split(textOf(block)).filter(isMatch).map(stemmer)));
  const weightOf = (term: string): number => 1 / matches.filter((found) => found.has(term)).length;
  const scores = matches.map((found) => [...found].reduce((sum, term) => sum + weightOf(term), 0));
  const block = blocks[scores.indexOf(Math.max(...scores))] ?? heading;
  const pieces = textOf(block).split(/([\p{L}\p{N}]+)/u);
  const start = Math.max(0, pieces.findIndex(isMatch) - LEAD);
  const excerpt = [start > 0 ? '…' : ''];
  for (const piece of pieces.slice(start, start + LENGTH))
    if (isMatch(piece)) excerpt.push(piece, '');
    else excerpt[excerpt.length - 1] += piece;
  if (pieces.length > start + LENGTH) excerpt[excerpt.length - 1] += '…';
  return { page, heading, block, excerpt, isGuess };
}

/**
 * Indexes the pages and returns a function that finds their sections, best first. A section needs only some of the
 * query's words. If nothing matches as typed, typos are tolerated. A page's file name finds the page.
 */
export function createManualSearch(contents: ReadonlyMap<ManualPage, Element>): (query: string) => Result[] {
  const sections = [...contents].flatMap(([page, content]) => (page.part ? sectionsOf(page, content) : []));
  const documents = sections.map(({ page, heading, blocks }, id) => ({
    id,
    heading: heading.textContent,
    page: page.title,
    file: heading.matches('h1') ? page.file : '',
    text: blocks.map(textOf).join('\n'),
  }));
  const phrases = documents.map(({ heading, text }) => phraseOf(`${heading} ${text}`));
  const index = new MiniSearch({ fields: ['heading', 'page', 'file', 'text'], tokenize: split, processTerm: termOf });
  index.addAll(documents);
  return (query) => {
    const phrase = phraseOf(query);
    const options: SearchOptions = {
      boost: { heading: 3, file: 3 },
      boostDocument: (id: number) =>
        (PART_WEIGHTS[sections[id]!.page.part] ?? 1) * (phrases[id]!.includes(phrase) ? PHRASE_WEIGHT : 1),
      // The last word may not be complete yet.
      prefix: (term, at, terms) => at === terms.length - 1 && term.length > 2,
    };
    const asTyped = index.search(query, options);
    const isGuess = asTyped.length === 0;
    const found = isGuess ? index.search(query, { ...options, fuzzy: (term) => (term.length > 5 ? 2 : 1) }) : asTyped;
    return found.slice(0, MAX_RESULTS).map(({ id, terms }) => resultOf(sections[id as number]!, terms, isGuess));
  };
}
