import { loadBundle } from '../../../app/i18n/index.ts';
import { setPage, type Store } from '../../../app/state/index.ts';
import { keepServedWork } from './served-work.ts';
import type { ServerFeed } from '../../../app/state/server-feed.ts';
import { askServer } from './server-request.ts';
import { followSlides } from './follow.ts';
import { applyRole, reportProgress, stayPresent } from './membership.ts';
import { publishSlides } from './publish.ts';

/** Starts everything that only a page from `kubeglass serve` does. */
export async function startServed(store: Store, feed: ServerFeed): Promise<void> {
  keepServedWork(store, feed, askServer);
  publishSlides(store, feed, askServer);
  applyRole(store, feed);
  const hasClass = document.querySelector('meta[name="kubeglass-class"]') !== null;
  if (hasClass) {
    stayPresent(store, feed);
    reportProgress(store, feed, askServer);
  }
  await loadBundle('classroom');
  setPage({ hasClass });
  followSlides(store, feed);
}
