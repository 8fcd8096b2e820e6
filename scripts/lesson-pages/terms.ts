import { createMatcher, splitAtTerms } from '../../src/app/guide/glossary/matcher.ts';
import { glossary as en } from '../../src/app/i18n/en/glossary.ts';
import { glossary as ko } from '../../src/app/i18n/ko/glossary.ts';
import type { LessonLanguage } from '../../src/features/lesson/logic/lesson.ts';
import { fold } from './html.ts';
import { escapeHtml } from './tags.ts';
import { texts } from './texts.ts';

/** The glossary's entries for the terms in an article's prose, folded. A reader may not have read any other article. */
export function termsHtml(body: string, language: LessonLanguage): string {
  const prose = body.replace(/<(figure|pre|code)\b.*?<\/\1>|<[^>]+>/gs, ' ');
  const entries = splitAtTerms(prose, createMatcher({ en, ko }[language], language))
    .flatMap(({ term }) => term ?? [])
    .map(({ word, text }) => `<li><strong>${escapeHtml(word)}</strong>: ${escapeHtml(text)}</li>`);
  return entries.length === 0 ? '' : fold(texts[language].terms, `<ul class="soft">${entries.join('')}</ul>`, 'terms');
}
