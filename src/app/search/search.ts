import MiniSearch from 'minisearch';
import { topicOfCommand } from './commands.ts';
import { ideasIn } from './questions.ts';
import { synonyms } from './synonyms.ts';

/** Something to find by its label or by its keywords, which aren't shown. */
export interface Entry {
  readonly label: string;
  /** The label in the other language. */
  readonly translation?: string | undefined;
  /** The most important one first. */
  readonly words?: readonly string[];
  /** Only an entry with a description can be the answer to a question. */
  readonly description?: string;
}

const split = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];

/** A name without case, spaces or punctuation, so that "Power off: node-3" equals "power off node-3". */
export const plainName = (text: string): string => split(text).join('');

const singular = (word: string): string =>
  word.length <= 3 ? word : word.replace(/ies$/, 'y').replace(/(?<=ss)es$|(?<!s)s$/, '');

/** Hangul is decomposed into letters, so a syllable that is still being typed matches as a prefix. */
const normalize = (word: string): string => singular(word).normalize('NFD');

/** Korean compounds are written with or without spaces, so they are indexed joined and from every syllable on. */
function tokensOf(phrase: string): string[] {
  const words = split(phrase);
  const joined = words.join('');
  if (!/\p{Script=Hangul}/u.test(joined)) return words.length === 2 ? [...words, joined] : words;
  return [...words, ...Array.from(joined.slice(1), (_, start) => joined.slice(start))];
}

const topicKey = (name: string): string => singular(plainName(name));
const topics = new Map(synonyms.flatMap((names) => names.map((name) => [topicKey(name), names] as const)));
const withSynonyms = (name: string): readonly string[] => topics.get(topicKey(name)) ?? [name];

const topicOf = (name: string): string => topicKey(withSynonyms(name)[0]!);

/** How much an entry is about a topic: 2 if it's named after it, 1 for its first keyword, less for other mentions. */
function focusOn(topic: string, { label, translation = '', words = [] }: Entry): number {
  if (topicOf(label) === topic || topicOf(translation) === topic) return 2;
  const isInLabel = split(`${label} ${translation}`).some((word) => topicOf(word) === topic);
  const position = words.findIndex((word) => topicOf(word) === topic);
  return Math.max(isInLabel ? 0.6 : 0, position < 0 ? 0 : 1 / (position + 1));
}

/** An answer to a question must score at least this share of the best one. */
const CUTOFF = 0.5;
const ALL_FIELDS = ['label', 'keywords', 'description'];

/** The IDs of the entries that have the most of a question's ideas. A rare idea counts for more than a common one. */
function answer(question: string, index: MiniSearch, entries: readonly Entry[]): number[] {
  const totals = new Map<number, number>();
  const isAnswer = ({ id }: { readonly id: number }): boolean => entries[id]!.description !== undefined;
  for (const texts of ideasIn(question)) {
    const strengths = new Map<number, number>();
    for (const [at, text] of texts.entries()) {
      const options = { fields: ALL_FIELDS, filter: isAnswer, prefix: normalize(text).length > 3 };
      for (const { id, match } of index.search(text, options)) {
        const fields = Object.values(match).flat();
        const place = fields.includes('label') ? 1.2 : fields.includes('keywords') ? 1 : 0.6;
        const strength = (place + 0.3 * Math.min(1, focusOn(topicOf(text), entries[id]!))) * (at === 0 ? 1 : 0.9);
        strengths.set(id, Math.max(strengths.get(id) ?? 0, strength));
      }
    }
    const rarity = 1 + 2 / Math.sqrt(strengths.size);
    for (const [id, strength] of strengths) totals.set(id, (totals.get(id) ?? 0) + strength * rarity);
  }
  const least = CUTOFF * Math.max(...totals.values());
  return [...totals]
    .filter(([, total]) => total >= least)
    .toSorted(([a, first], [b, second]) => second - first || a - b)
    .map(([id]) => id);
}

/**
 * Indexes the entries and returns a function that finds those that match every word of a query, best first. Words
 * match as prefixes, and a command line stands for its topic. If nothing matches as typed, typos are tolerated, and
 * then the query is read as a question.
 */
export function createSearch<T extends Entry>(entries: readonly T[]): (query: string) => T[] {
  const index = new MiniSearch({
    fields: ALL_FIELDS,
    tokenize: (text) => [...new Set(text.split('\n').flatMap(tokensOf))],
    processTerm: normalize,
    searchOptions: {
      fields: ['label', 'keywords'],
      tokenize: split,
      prefix: true,
      combineWith: 'AND',
      boost: { label: 3 },
    },
  });
  index.addAll(
    entries.map(({ label, translation = '', words = [], description = '' }, id) => ({
      id,
      label: `${label}\n${translation}`,
      keywords: [label, translation, ...words].flatMap(withSynonyms).join('\n'),
      // One word per line, so that a Korean sentence isn't indexed as a compound.
      description: split(description).join('\n'),
    })),
  );
  const match = (query: string): number[] => {
    const asTyped = index.search(query);
    const results = asTyped.length > 0 ? asTyped : index.search(query, { fuzzy: (word) => word.length > 4 && 1 });
    const topic = topicOf(query);
    return results
      .map(({ id, score }) => ({ id: id as number, score, focus: focusOn(topic, entries[id as number]!) }))
      .toSorted((a, b) => b.focus - a.focus || b.score - a.score || a.id - b.id)
      .map(({ id }) => id);
  };
  return (query) => {
    const text = topicOfCommand(query) ?? query;
    const ids = match(text);
    return (ids.length > 0 ? ids : answer(text, index, entries)).map((id) => entries[id]!);
  };
}
