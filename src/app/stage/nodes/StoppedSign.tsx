import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { MarkRecord } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { useLanguage, whyText } from '../../i18n/index.ts';
import { type PlaybackState, useAppStore, viewUs } from '../../state/index.ts';

/** How long the sign stays after a packet is blocked, in virtual time. */
const SHOWN_US = 5_000_000;
/** The sign stays at least this long in real time, even if the clock runs fast. */
const SEEN_MS = 4_000;

/** The displayed time in µs, rounded down to a second to limit renders. */
const secondOf = (state: PlaybackState): number => Math.floor(viewUs(state) / SECOND_US) * SECOND_US;

const isRefusal = ({ method }: MarkRecord): boolean => method.startsWith('network-policy.');

/** Marks a pod whose incoming or outgoing packet was just blocked by a NetworkPolicy. */
export function StoppedSign({ podKey }: { readonly podKey: string }) {
  const { marks, playback } = useAppStore();
  const language = useLanguage();
  const refusals = useStore(marks.cell(podKey)).filter(isRefusal);
  const last = useStore(playback, (state) => refusals.findLast(({ atUs }) => atUs <= secondOf(state) + SECOND_US));
  const isNew = useLately(last?.id);
  const isRecent = useStore(playback, (state) => last !== undefined && secondOf(state) - last.atUs <= SHOWN_US);
  if (!last || !(isNew || isRecent)) return null;
  return (
    <span key={last.id} className="pod__stopped" title={whyText(language, last.method, last.params, last)}>
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <circle cx="8" cy="8" r="7" />
        <path d="M4.5 8h7" />
      </svg>
    </span>
  );
}

/** True for `SEEN_MS` of real time after `id` changes. False for its initial value. */
function useLately(id: number | undefined): boolean {
  const [known, setKnown] = useState(id);
  useEffect(() => {
    const timer = setTimeout(() => setKnown(id), SEEN_MS);
    return () => clearTimeout(timer);
  }, [id]);
  return id !== undefined && known !== id;
}
