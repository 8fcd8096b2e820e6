import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { SlotsReading } from '../../../protocol/index.ts';
import { isPast, listedPods, useAppStore, useConcealed } from '../../state/index.ts';
import { assignSlots, type Slots } from './slots.ts';

/** How long a deleted pod is still drawn, so that it can fade out. */
const FADE_OUT_MS = 320;

interface PodSlots {
  readonly slots: Slots;
  /** The pods that are fading out. */
  readonly leaving: readonly string[];
  /** The number of slots to make room for. */
  readonly places: number;
}

/** The slots of a node's pods, as recorded for the moment that is shown. Hidden pods leave no gaps. */
export function usePodSlots(node: string, keys: readonly string[]): PodSlots {
  const { world } = useAppStore();
  const reading = useStore(world.cell('readings', `nodes/${node}/@slots`)) as SlotsReading | undefined;
  const [isConcealed, removed] = [useConcealed(), useRemoved(keys)];
  return useMemo(() => {
    const { pods = [], room = 0 } = reading ?? {};
    const view = { isConcealed, filter: world.filter };
    const recorded = new Map(listedPods(pods, view).map((key, slot) => [key, slot]));
    const leaving = removed.filter((key) => recorded.has(key));
    const slots = assignSlots(recorded, [...keys, ...leaving]);
    const places = Math.max(1, listedPods(pods.slice(0, room), view).length, Math.max(...slots.values()) + 1);
    return { slots, leaving, places };
  }, [reading, keys, removed, isConcealed, world]);
}

/** The pods that were deleted just now. Nothing fades out in the past. */
function useRemoved(keys: readonly string[]): readonly string[] {
  const { world, playback } = useAppStore();
  const [last, setLast] = useState({ keys, removed: [] as readonly string[] });
  if (last.keys !== keys) {
    const present = new Set(keys);
    const removed = [...last.removed, ...last.keys].filter((key) => !present.has(key) && !world.object(key));
    setLast({ keys, removed: isPast(playback.getState()) ? [] : removed });
  }
  const { removed } = last;
  useEffect(() => {
    // The timer isn't canceled by the next change, because these pods still have to be removed on time.
    const forget = (): void =>
      setLast((now) => ({ ...now, removed: now.removed.filter((key) => !removed.includes(key)) }));
    if (removed.length > 0) setTimeout(forget, FADE_OUT_MS);
  }, [removed]);
  return removed;
}
