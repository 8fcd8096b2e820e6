import { useEffect, useState } from 'react';
import type { Headline } from './headline.ts';

const READING_MS = 3_000;
/** The other topics change rarely, and must agree with the timeline or the prompt below them. */
const FLEETING: ReadonlySet<Headline['topic']> = new Set(['news', 'summary', 'problem']);

interface Readable {
  readonly headline: Headline;
  /** Whether it reports a decision, which stays true after the clock has raced past it. */
  readonly isDecision?: boolean;
}

interface Held<T> {
  readonly shown: T;
  readonly occasion: string;
  readonly isRead: boolean;
  /** The last decision that came in the meantime. It's shown before the summary. */
  readonly missed?: T;
}

/** Counts the clicks in the guide, such as on another problem. */
function useGuideClicks(): number {
  const [clicks, setClicks] = useState(0);
  useEffect(() => {
    const count = (event: Event): void => {
      if (event.composedPath().some((one) => one instanceof Element && one.matches('.guide'))) setClicks((n) => n + 1);
    };
    document.addEventListener('click', count);
    return () => document.removeEventListener('click', count);
  }, []);
  return clicks;
}

/**
 * Follows `latest`, but keeps each headline long enough to read. `action` identifies what the user last did, and a new
 * one ends the wait. Without one, nothing is kept.
 */
export function useReadable<T extends Readable>(latest: T, action: string | undefined): T {
  const occasion = `${action} ${useGuideClicks()}`;
  const [held, setHeld] = useState<Held<T>>({ shown: latest, occasion, isRead: true });
  useEffect(() => {
    const timer = held.isRead ? undefined : setTimeout(() => setHeld((one) => ({ ...one, isRead: true })), READING_MS);
    return () => clearTimeout(timer);
  }, [held.shown, held.isRead]);
  const isSame = latest.headline.title === held.shown.headline.title;
  const canWait = action !== undefined && [latest, held.shown].every(({ headline }) => FLEETING.has(headline.topic));
  if (occasion === held.occasion && isSame) return latest;
  const isQueued = occasion === held.occasion && canWait;
  if (isQueued && !held.isRead) {
    if (latest.isDecision && latest.headline.title !== held.missed?.headline.title)
      setHeld({ ...held, missed: latest });
    return held.shown;
  }
  const shown = (isQueued && latest.headline.topic === 'summary' && held.missed) || latest;
  setHeld({ shown, occasion, isRead: isSame });
  return shown;
}
