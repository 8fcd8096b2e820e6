import { useContext, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { isPast, useAppStore } from '../../state/index.ts';
import { SharedGridContext } from './shared-grid.ts';
import { closeGaps, occupy, settle, vacant, type Occupancy } from './slots.ts';

/** How long a deleted pod is still drawn, so that it can fade out. */
const FADE_OUT_MS = 320;
/** Gaps close after no pod has come or gone for this long. */
const QUIET_MS = 2_000;

function withOnly(occupancy: Occupancy, keys: readonly string[]): Occupancy {
  const staying = occupy(
    occupancy,
    occupancy.keys.filter((key) => keys.includes(key)),
  );
  return settle(staying, staying.round);
}

/** The slots of a node's pods, including those that are fading out. `waits` is true for the pending pods. */
export function usePodSlots(keys: readonly string[], waits: boolean): Occupancy {
  const { playback, world, highlight, lesson, deck, stepView } = useAppStore();
  const [occupancy, setOccupancy] = useState(() => occupy(vacant, keys));
  if (occupancy.keys !== keys) {
    // A jump to a step's moment can exchange many pods, and those that come take the places of those that go.
    const next = occupy(stepView.moment ? withOnly(occupancy, keys) : occupancy, keys);
    // Skip the fade-out when showing the past, and for pending pods that were only assigned to a node.
    const wereOnlyScheduled = [...next.leaving.keys()].every((key) => world.object(key) && waits);
    setOccupancy(isPast(playback.getState()) || wereOnlyScheduled ? settle(next, next.round) : next);
  }
  const { round } = occupancy;
  const isFading = occupancy.leaving.size > 0;
  useEffect(() => {
    // The timer isn't canceled by the next round, because this round's pods still have to be removed on time.
    if (isFading) setTimeout(() => setOccupancy((before) => settle(before, round)), FADE_OUT_MS);
  }, [round, isFading]);
  // A pod in a late slot would keep all pods small after the others have gone.
  const { packed } = useContext(SharedGridContext) ?? {};
  useEffect(() => {
    if (packed === undefined || isFading) return undefined;
    const timer = setTimeout(() => setOccupancy((before) => closeGaps(before, packed)), QUIET_MS);
    return () => clearTimeout(timer);
  }, [round, isFading, packed]);
  // The gaps that deleted pods leave depend on how a slide was reached, so they close once its change has played.
  const isOnSlide = useStore(highlight, (state) => state.previousSlideUs !== undefined);
  const isChanging = useStore(deck.state, ({ change }) => change !== undefined);
  const closesGaps = useStore(playback, (state) => isOnSlide && !isFading && state.clock.paused && !isChanging);
  useEffect(() => {
    if (!closesGaps) return;
    // Oldest first, so that a new pod doesn't push the others aside. The trace of a deleted one comes last.
    const createdOf = (key: string): string => world.object(key)?.object.metadata.creationTimestamp ?? '9999';
    const byAge = keys.toSorted((a, b) => createdOf(a).localeCompare(createdOf(b)));
    setOccupancy((before) => ({ ...occupy(vacant, byAge), keys, round: before.round }));
  }, [closesGaps, keys, world]);
  // A lesson's step or a slide's change starts without the gaps that earlier steps' pods have left.
  const step = useStore(lesson, (state) => state.step);
  useEffect(() => setOccupancy((before) => closeGaps(before, 0)), [step, isChanging]);
  return occupancy;
}
