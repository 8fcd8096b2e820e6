import { translate, type Language } from '../../../app/i18n/index.ts';
import type { WorkDescription } from '../../../app/feature-api/feature.ts';
import { freshSession, type OwnBookmark } from '../../../protocol/index.ts';
import { parseSessionFile } from '../../../protocol/sessions/session-file.ts';

/** The browser's copy, one per server address. It restores the slides of a server that was restarted without them. */
export const SLIDES_KEY = 'kubeglass.served-slides';

export function slidesIn(text = '[]'): readonly OwnBookmark[] {
  try {
    const checked = parseSessionFile({ ...freshSession(), bookmarks: JSON.parse(text) as unknown });
    return (checked.ok && checked.value.bookmarks) || [];
  } catch {
    return [];
  }
}

/** Describes the browser's copy of a server's slides. Returns undefined for other work. */
export function describeSlides(key: string, text: string, language: Language): WorkDescription | undefined {
  const slides = key === SLIDES_KEY ? slidesIn(text) : [];
  const t = translate('sessions', language);
  return (
    slides[0] && { title: t('servedSlides'), details: t('slides', { count: slides.length, first: slides[0].name }) }
  );
}

/** A server's page stores an empty list before it has any slides. Returns undefined if both lists have slides. */
export const mergeSlides = (key: string, stored: string, restored: string): string | undefined =>
  key !== SLIDES_KEY ? undefined : restored === '[]' ? stored : stored === '[]' ? restored : undefined;
