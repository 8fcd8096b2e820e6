import type { MessageRecord, OwnBookmark } from '../../../protocol/index.ts';
import type { Store } from '../../../app/state/store.ts';
import { creationFacts } from '../../../app/views/creation/facts.ts';
import { snapshotOf } from '../../../app/views/drawing/snapshot.ts';

/** The messages that a slide's diagram has as numbered arrows, oldest first. */
export function arrowsOf(store: Store, { view, show = [], atUs }: OwnBookmark): MessageRecord[] {
  if (view !== 'creation') return [];
  return creationFacts({ ...snapshotOf(store), subjects: [], shown: show, atUs }).steps.map(({ message }) => message);
}
