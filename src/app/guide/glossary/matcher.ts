import type { glossary } from '../../i18n/en/glossary.ts';
import type { Language } from '../../i18n/index.ts';
import type { Translation } from '../../i18n/translation.ts';

/** A glossary entry in one language. */
export interface Term {
  readonly english: string;
  readonly word: string;
  readonly text: string;
}

/** Part of a sentence, with its glossary entry if it is a term. */
export interface Piece {
  readonly text: string;
  readonly term?: Term;
}

/** These are listed in the glossary but not linked in sentences, where they often mean something else. */
const unlinked = [
  'watch',
  'desired state',
  'quorum',
  'object',
  'event',
  'StorageClass',
  'Ready',
  'probe',
  'resource request',
  'resource limit',
  'affinity',
  'operator',
];

const escaped = (word: string): string => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

type Glossary = Translation<typeof glossary>;

export const termsOf = ({ terms }: Glossary): Term[] =>
  Object.entries(terms).map(([english, term]) => ({ english, word: english, ...term }));

export interface Matcher {
  readonly pattern: RegExp;
  readonly byWord: ReadonlyMap<string, Term>;
}

/** Matches the longest term first ("controller manager" before "controller"), and not inside names such as node-2. */
export function createMatcher(texts: Glossary, language: Language): Matcher {
  const terms = termsOf(texts).filter(({ english }) => !unlinked.includes(english));
  const byWord = new Map(terms.map((term) => [term.word, term]));
  for (const [word, meant] of Object.entries(texts.otherWords)) byWord.set(word, byWord.get(meant)!);
  for (const [word, text] of Object.entries(texts.controllers)) byWord.set(word, { english: word, word, text });
  const words = [...byWord.keys()]
    .toSorted((a, b) => b.length - a.length)
    .map(escaped)
    .join('|');
  const pattern =
    language === 'ko'
      ? new RegExp(`(?<![\\w\\p{Script=Hangul}-])(?!${texts.notTerms})(${words})(?![\\w-])`, 'gu')
      : new RegExp(`(?<![\\w/-])(${words})s?(?![\\w/-])`, 'gi');
  return { pattern, byWord };
}

/** Splits a sentence at the first use of each term. Text in quotation marks is a name or a command, and is skipped. */
export function splitAtTerms(text: string, matcher: Matcher | undefined): readonly Piece[] {
  if (!matcher) return [{ text }];
  const pieces: Piece[] = [];
  const seen = new Set<Term>();
  let from = 0;
  for (const match of text.matchAll(matcher.pattern)) {
    const word = match[1]!;
    // "Pod" at the start of a sentence is a pod, but "service" isn't a Service.
    const term = matcher.byWord.get(word) ?? matcher.byWord.get(word[0]!.toLowerCase() + word.slice(1));
    const isQuoted = (text.slice(0, match.index).match(/"/g)?.length ?? 0) % 2 === 1;
    if (!term || seen.has(term) || isQuoted) continue;
    seen.add(term);
    pieces.push({ text: text.slice(from, match.index) }, { text: match[0], term });
    from = match.index + match[0].length;
  }
  return [...pieces, { text: text.slice(from) }].filter((piece) => piece.text !== '');
}
