import type { Language } from './settings.ts';

/** The first of the browser's languages that Kubeglass has, or else English. */
export const preferredLanguage = (languages: readonly string[]): Language =>
  languages.find((language) => /^(ko|en)\b/.test(language))?.startsWith('ko') ? 'ko' : 'en';
