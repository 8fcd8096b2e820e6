import { isSingleFile } from './single-file.ts';

/** The places in the manual that the app links to. scripts/manual/manual.test.ts checks that they exist. */
export type ManualPlace = (typeof MANUAL_PLACES)[number];
export const MANUAL_PLACES = ['contents', 'install/install-the-package', 'lesson-format'] as const;

/** The URL of a place in the manual, which then has this page's theme. */
export function manualUrl(place: ManualPlace): string {
  // A host may need the query to find the single file.
  const query = new URLSearchParams(isSingleFile() ? `${location.search}&manual` : '');
  query.set('theme', document.documentElement.dataset['theme'] ?? 'light');
  return `${isSingleFile() ? location.pathname : 'manual.html'}?${query}#${place}`;
}

/** Opens the manual in another tab, so that the cluster keeps running. Call it from a user gesture. */
export const openManual = (): void => void window.open(manualUrl('contents'), '_blank', 'noreferrer');
