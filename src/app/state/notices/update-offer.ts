import { CURRENT_REVISION, type SessionFile } from '../../../protocol/index.ts';
import type { Store } from '../store.ts';

/** The same commands and slides under the current rules. It keeps the outcomes, so its replay reports what changed. */
function updated({ bookmarks, engine: _, ...session }: SessionFile): SessionFile {
  const revision = CURRENT_REVISION;
  const slides = bookmarks?.map((slide) =>
    slide.cluster ? { ...slide, cluster: { ...slide.cluster, revision } } : slide,
  );
  return { ...session, revision, ...(slides && { bookmarks: slides }) };
}

/** The offer would interrupt a lesson, an exam, a game or a talk, and a copy wouldn't continue them. */
const isUpdatable = ({ session, activity, deck, options }: Store): boolean =>
  session.file.revision < CURRENT_REVISION &&
  activity.current.kind === 'sandbox' &&
  !deck.state.getState().shown &&
  !session.keeper.held &&
  !session.isServed &&
  !options.embedded;

/** Offers to continue in a copy with the current rules, for as long as the user works in a session with earlier ones. */
export function offerUpdate(store: Store): void {
  if (!isUpdatable(store)) return;
  const { session, activity, deck, notices, playback } = store;
  // Signing also saves the original, and gives the copy a summary to compare its objects with.
  const run = (): void => void session.signed().then((file) => store.start(updated(file)));
  const action = { label: 'updateCopy', run } as const;
  const id = notices.getState().tell({ tone: 'info', key: 'earlier-rules', params: {}, stays: true, action });
  const withdraw = (): void => {
    if (isUpdatable(store)) return;
    for (const stop of subscriptions) stop();
    notices.getState().dismiss(id);
  };
  const subscriptions = [playback, activity.state, deck.state].map((state) => state.subscribe(withdraw));
}
