import type { Store } from '../../../app/state/index.ts';
import type { MessageRecord, OwnBookmark } from '../../../protocol/index.ts';
import { type StepId, type CreationFacts, creationFacts } from '../../../app/views/creation/facts.ts';
import { snapshotOf } from '../../../app/views/drawing/snapshot.ts';
import { withClusters } from '../../../app/state/activities/slide-clusters.ts';
import { endOf } from '../../../protocol/teaching/slide-audience.ts';
import { canRunOn, replayUpTo, runOn } from './deck-clusters.ts';

/** The page keeps decisions for longer than messages, so they tell which arrows a diagram must have. */
const ARROW_OF: Readonly<Record<string, StepId>> = {
  'kube-scheduler.bound': 'bound',
  'kube-scheduler.bound-only': 'bound',
  'kubelet.started-container': 'started',
  'kubelet.ready': 'kept',
};

const factsOf = (store: Store, { view, show = [], atUs }: OwnBookmark): CreationFacts | undefined =>
  view === 'creation' ? creationFacts({ ...snapshotOf(store), subjects: [], shown: show, atUs }) : undefined;

/** The messages that a slide's diagram has as numbered arrows, oldest first. */
export const arrowsOf = (store: Store, slide: OwnBookmark): MessageRecord[] =>
  factsOf(store, slide)?.steps.map(({ message }) => message) ?? [];

/**
 * A replay reports only its latest messages. If the diagram of the slide at `index` has lost any, this
 * replays up to the pod's creation, and runs on from there. Resolves to false if the user canceled.
 */
export async function recoverArrows(store: Store, index: number): Promise<boolean> {
  const slideNow = (): OwnBookmark => withClusters(store.deck.slides)[index]!;
  if (slideNow().view !== 'creation' || store.session.isServed) return true;
  // Which pod is the newest depends on the time being viewed.
  store.seek(slideNow().atUs);
  const toUs = endOf(slideNow());
  const { storedUs = Infinity, steps = [], key = '' } = factsOf(store, { ...slideNow(), atUs: toUs }) ?? {};
  const expected = store.marks.about(key).flatMap(({ method, atUs }) => (atUs <= toUs && ARROW_OF[method]) || []);
  const isWhole = ['asked', ...expected].every((arrow) => steps.some(({ id }) => id === arrow));
  if (isWhole || storedUs > toUs) return true;
  if (!(await replayUpTo(store, index, storedUs))) return false;
  // The replay has given the slide a cluster of its own.
  const cluster = slideNow().cluster!;
  if (!canRunOn(store, cluster, toUs)) return replayUpTo(store, index, toUs);
  await runOn(store, cluster, toUs);
  return true;
}
