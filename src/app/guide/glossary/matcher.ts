import type { Language } from '../../i18n/index.ts';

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
  'Lease',
  'watch',
  'desired state',
  'quorum',
  'object',
  'event',
  'DNS',
  'StorageClass',
  'Ready',
  'probe',
  'resource request',
  'resource limit',
  'affinity',
  'eviction',
  'operator',
];
/** The Korean word for Job also starts a common verb. */
const unlinkedIn: Record<Language, readonly string[]> = { en: unlinked, ko: [...unlinked, 'Job'] };

const escaped = (word: string): string => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

export interface Matcher {
  readonly pattern: RegExp;
  readonly byWord: ReadonlyMap<string, Term>;
}

/** Matches the longest term first ("controller manager" before "controller"), and not inside names such as node-2. */
export function createMatcher(all: readonly Term[], language: Language): Matcher | undefined {
  const terms = all.filter(({ english }) => !unlinkedIn[language].includes(english));
  if (terms.length === 0) return undefined;
  const byWord = new Map(terms.map((term) => [term.word, term]));
  const words = [...byWord.keys()]
    .toSorted((a, b) => b.length - a.length)
    .map(escaped)
    .join('|');
  const pattern =
    language === 'ko'
      ? new RegExp(`(?<![\\w\\p{Script=Hangul}-])(${words})(?![\\w-])`, 'gu')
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
