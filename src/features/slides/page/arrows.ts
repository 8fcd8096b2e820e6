import type { MessageRecord, OwnBookmark } from '../../../protocol/index.ts';
import type { Store } from '../../../app/state/store.ts';
import { type CreationFacts, creationFacts } from '../../../app/views/creation/facts.ts';
import { snapshotOf } from '../../../app/views/drawing/snapshot.ts';
import { withClusters } from '../../../app/state/slide-clusters.ts';
import { endOf } from '../../../protocol/slide-audience.ts';
import { canRunOn, replayUpTo, runOn } from './deck-clusters.ts';

const factsOf = (store: Store, { view, show = [], atUs }: OwnBookmark): CreationFacts | undefined =>
  view === 'creation' ? creationFacts({ ...snapshotOf(store), subjects: [], shown: show, atUs }) : undefined;

/** The messages that a slide's diagram has as numbered arrows, oldest first. */
export const arrowsOf = (store: Store, slide: OwnBookmark): MessageRecord[] =>
  factsOf(store, slide)?.steps.map(({ message }) => message) ?? [];

/**
 * A replay reports only its last few hundred messages. If the diagram of the slide at `index` has lost its own, this
 * replays up to the pod's creation, and runs on from there. Resolves to false if the user canceled.
 */
export async function recoverArrows(store: Store, index: number): Promise<boolean> {
  const slideNow = (): OwnBookmark => withClusters(store.deck.slides)[index]!;
  if (slideNow().view !== 'creation' || store.session.isServed) return true;
  // Which pod is the newest depends on the time being viewed.
  store.seek(slideNow().atUs);
  const toUs = endOf(slideNow());
  const { storedUs = Infinity, steps = [] } = factsOf(store, { ...slideNow(), atUs: toUs }) ?? {};
  if (steps.length > 0 || storedUs > toUs) return true;
  if (!(await replayUpTo(store, index, storedUs))) return false;
  // The replay has given the slide a cluster of its own.
  const cluster = slideNow().cluster!;
  if (!canRunOn(store, cluster, toUs)) return replayUpTo(store, index, toUs);
  await runOn(store, cluster, toUs);
  return true;
}
