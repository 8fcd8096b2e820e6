import { useEffect, useState } from 'react';
import { holdsCredential } from '../../protocol/commands/credentials.ts';
import type { SessionFile } from '../../protocol/index.ts';
import { cutAt, isAnswerHidden } from '../../protocol/teaching/slide-audience.ts';
import { withClusters, withSharedClusters } from '../state/activities/slide-clusters.ts';
import { writtenInstant } from '../state/session/link-request.ts';
import { Interrupted } from '../state/session/index.ts';
import { store, isPast } from '../state/index.ts';
import { viewFields } from '../state/navigation/stage-view.ts';
import { pageAddress, withView } from '../ui/page-address.ts';
import { ImportedValues, logsOf } from './imported-values.ts';
import { secretsIn } from './private-data.ts';

/** What the sender has agreed to put in a link. Everything is off by default. */
export interface Included {
  readonly notes?: boolean;
  readonly answers?: boolean;
  readonly secrets?: boolean;
  /** The environment values of imported objects. */
  readonly env?: boolean;
  /** The link opens at the first slide, if there are slides. */
  readonly fromStart?: boolean;
  /** While the audience waits for an answer, the link ends at the current slide. */
  readonly isLive?: boolean;
}

export type ShareLink =
  | { readonly status: 'ready'; readonly address: string }
  /** The sender has to agree first. `names` (`namespace/name`) is empty if no Secret was ever stored. */
  | { readonly status: 'has-secrets'; readonly names: readonly string[] }
  /** `withheld`: the server doesn't give this viewer the session, because it contains Secrets. */
  | { readonly status: 'loading' | 'too-long' | 'withheld' };

function forAudience(session: SessionFile, included: Included): SessionFile {
  const bookmarks = session.bookmarks?.map(({ notes, right, why, whyNot, translation: _, ...slide }) => ({
    ...slide,
    ...(included.notes && notes !== undefined ? { notes } : {}),
    ...(included.answers && right !== undefined ? { right, why, whyNot } : {}),
  }));
  return bookmarks ? { ...session, bookmarks } : session;
}

/** The session without anything that happens after the slide at `at`. */
function upToSlide(
  { version, seed, naming, revision, topology, commands, bookmarks }: SessionFile,
  at: number,
): SessionFile {
  const slides = withClusters(bookmarks!).slice(0, at + 1);
  const { cluster, atUs } = slides[at]!;
  const untilUs = Math.max(atUs, ...slides.map((slide) => (slide.cluster === cluster ? slide.atUs : 0)));
  const last = cutAt(cluster ?? { seed, naming, revision, topology, commands, playheadUs: 0 }, untilUs);
  const kept = slides.map((slide) => (cluster && slide.cluster === cluster ? { ...slide, cluster: last } : slide));
  return { version, ...last, bookmarks: withSharedClusters(kept) };
}

/** A link that replays the session and then shows the current slide, or this view at `atUs` (null for the present). */
async function shareLinkAt(atUs: number | null, included: Included): Promise<ShareLink> {
  await store().deck.whenComplete();
  const [{ shareLink }, session] = await Promise.all([
    import('../state/session/share-link.ts'),
    store().session.signed(),
  ]);
  // Asked after the session, so that the answer covers all of it.
  const { names: stored, withheld } = await store().session.ask({ about: 'secrets' });
  if (withheld) return { status: 'withheld' };
  const imported = new ImportedValues(session);
  const names = secretsIn(session, stored, imported);
  const { at, shown, open } = store().deck.state.getState();
  const { bookmarks = [] } = session;
  const isCut = included.isLive === true && isAnswerHidden(bookmarks, at, open);
  // Showing slides leaves branches behind, which mean nothing to the recipient. Each slide has its own log.
  const futures = at >= 0 ? undefined : session.futures;
  const shared = forAudience(isCut ? upToSlide(session, at) : { ...session, futures }, included);
  const content = included.env ? shared : imported.hideIn(shared);
  const hasPassword = logsOf(content).some(({ commands }) => holdsCredential(commands));
  if ((names || hasPassword) && !included.secrets) return { status: 'has-secrets', names: names ?? [] };
  const link = await shareLink(content);
  if (link === undefined) return { status: 'too-long' };
  if (included.fromStart && bookmarks.length > 0)
    return { status: 'ready', address: pageAddress() + link.replace('#', '#slide=1&') };
  // Link to the current slide, unless the user is viewing the past and chose to share the present.
  const isSlide = shown && (atUs !== null || !isPast(store().playback.getState()));
  if (isSlide) return { status: 'ready', address: pageAddress() + link.replace('#', `#slide=${at + 1}&`) };
  const page = withView(pageAddress(), viewFields(store().view.getState()));
  return { status: 'ready', address: page + link.replace('#', atUs === null ? '#' : `#at=${writtenInstant(atUs)}&`) };
}

/** Builds the share link. A link that was built with other options is never returned, not even for one render. */
export function useShareLink(
  atUs: number | null,
  { notes, answers, secrets, env, fromStart, isLive }: Included = {},
): ShareLink {
  const key = [atUs, notes, answers, secrets, env, fromStart, isLive].join();
  const [built, setBuilt] = useState<{ readonly key: string; readonly link: ShareLink }>();
  useEffect(() => {
    let isWanted = true;
    const build = (): void =>
      void shareLinkAt(atUs, { notes, answers, secrets, env, fromStart, isLive }).then(
        (link) => isWanted && setBuilt({ key, link }),
        (error: unknown) => {
          if (!(error instanceof Interrupted)) throw error;
          if (isWanted) build();
        },
      );
    build();
    return () => void (isWanted = false);
  }, [key, atUs, notes, answers, secrets, env, fromStart, isLive]);
  return built?.key === key ? built.link : { status: 'loading' };
}
