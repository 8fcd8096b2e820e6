import { messagesOf, type Language } from '../../i18n/index.ts';
import { createMatcher, splitAtTerms, termsOf, type Matcher, type Piece, type Term } from './matcher.ts';

export type { Piece, Term };

/** Empty until the glossary text has loaded. */
export function termsIn(language: Language): readonly Term[] {
  const glossary = messagesOf('glossary', language);
  return glossary ? termsOf(glossary) : [];
}

const matchers: Partial<Record<Language, Matcher | undefined>> = {};

/** Splits a sentence at the first use of each of the glossary's terms. */
export function glossed(text: string, language: Language): readonly Piece[] {
  const glossary = messagesOf('glossary', language);
  return splitAtTerms(text, (matchers[language] ??= glossary && createMatcher(glossary, language)));
}
