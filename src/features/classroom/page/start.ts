import type { Store } from '../../../app/state/index.ts';
import { keepServedWork } from './served-work.ts';
import type { ServerFeed } from '../../../app/state/activities/server-feed.ts';
import { askServer } from './server-request.ts';
import { followSlides } from './follow.ts';
import { applyRole, reportProgress, showOwnNamespace, stayPresent } from './membership.ts';
import { followPolls } from './poll/poll.ts';
import { publishSlides } from './publish.ts';
import { serverTag } from '../../../app/ui/server-tags.ts';
import { classroomTexts } from '../text/index.ts';
import { classroomState } from './state.ts';
import { followShops } from './shops/show.ts';
import { followHiddenNames } from './wall/names.tsx';

const started = new WeakSet<Store>();

/** Starts everything that only a page from `kubeglass serve` does. A second call does nothing. */
export async function startServed(store: Store, feed: ServerFeed): Promise<void> {
  if (started.has(store)) return;
  started.add(store);
  keepServedWork(store, feed, askServer);
  publishSlides(store, feed, askServer);
  applyRole(store, feed);
  const hasClass = serverTag('class') !== undefined;
  if (hasClass) {
    followHiddenNames(feed);
    showOwnNamespace(store, feed);
    stayPresent(store, feed);
    reportProgress(store, feed, askServer);
  } else followPolls(store);
  await classroomTexts.load();
  classroomState.setState({ hasClass });
  followSlides(store, feed);
  followShops(store, feed);
}
