// Decides what the page opens: what its URL names, or else what was open last.
import { latestLink, restoreRetry } from '../../guide/status/retry.ts';
import { contributions } from '../../feature-api/index.ts';
import { store } from '../../state/index.ts';
import { askedBy } from '../../state/session/link-request.ts';
import { closePane } from '../column/panes.ts';
import { replaceAddress } from '../history/address.ts';
import { arrive } from './sessions.ts';

/** How many links have named something to open. */
let linkCount = 0;

/**
 * Opens the URL's link and then removes it from the URL, so that a reload resumes what the link opened. The page can
 * also give a `hash` of its own.
 */
export async function openAddress(cause: 'load' | 'hashchange', hash = location.hash): Promise<void> {
  const { options, playback } = store();
  const asked = askedBy(hash);
  const namesTarget = asked.opens !== '';
  const isLink = namesTarget || asked.at !== undefined || asked.slide !== undefined;
  const count = namesTarget ? ++linkCount : linkCount;
  if (cause === 'load') restoreRetry();
  const lastOpen = cause === 'load' && !options.embedded ? contributions('lastOpen') : [];
  for (const { forget, resume } of lastOpen) {
    if (namesTarget) forget();
    else resume(() => count === linkCount);
  }
  const isResuming = lastOpen.some((last) => last.usesSavedCluster?.());
  // Learn, Build or Break would cover what the link opens.
  if (namesTarget && store().settings.getState().railTab !== 'slides') closePane('rail');
  latestLink.isChallenge = asked.challenge !== undefined;
  // A challenge has to be ready to start in the cluster's first frame.
  if (asked.challenge) await arrive(asked, playback.getState().topology);
  else if (isLink) void arrive(asked, playback.getState().topology);
  if (cause === 'load' || namesTarget) await store().open(asked.opens, isResuming);
  // An embedded stage isn't saved, so it needs its link again after a reload.
  const stays = options.embedded || contributions('links').some((route) => route.stays?.(asked));
  if (isLink && !stays) replaceAddress(location.pathname + location.search);
}
