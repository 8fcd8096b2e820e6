import { messagesOf, type Language } from '../../i18n/index.ts';
import { createMatcher, splitAtTerms, type Matcher, type Piece, type Term } from './matcher.ts';

export type { Piece, Term };

/** Empty until the glossary text has loaded. */
export const termsIn = (language: Language): readonly Term[] =>
  Object.entries(messagesOf('glossary', language)?.terms ?? {}).map(([english, term]) => ({ english, ...term }));

const matchers: Partial<Record<Language, Matcher | undefined>> = {};

/** Splits a sentence at the first use of each of the glossary's terms. */
export const glossed = (text: string, language: Language): readonly Piece[] =>
  splitAtTerms(text, (matchers[language] ??= createMatcher(termsIn(language), language)));
