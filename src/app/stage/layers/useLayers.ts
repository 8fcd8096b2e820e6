import { useMemo } from 'react';
import { useStore } from 'zustand';
import { type PlaybackState, useAppStore, useConcealed } from '../../state/index.ts';
import { useThrottled } from '../../ui/index.ts';
import { momentOf } from '../desired-state/useWorkloads.ts';
import { listedWorkloads } from '../desired-state/workloads.ts';
import { isCrowded } from '../../kit/look/crowd.ts';
import { layerNames, namedLayers, neededLayers, type Layers } from './layers.ts';
import { usePlayedCards } from '../played-cards.ts';

const REFRESH_MS = 200;

/** The layers that the user, the guide's step or the cluster's state asks for. The value stays until they change. */
export function useLayers(): Layers {
  const { world, playback, settings, highlight } = useAppStore();
  const stored = useStore(settings, (state) => state.layers);
  const shown = useStore(highlight, (state) => state.shown);
  // In a challenge, a layer that appears by itself would point at the cause.
  const isConcealed = useConcealed();
  const read = useMemo(() => {
    let [moment, json] = ['', '{}'];
    return (state: PlaybackState): string => {
      if (isConcealed || momentOf(state) === moment) return json;
      moment = momentOf(state);
      // In a crowd, pods are too small for their images.
      return (json = JSON.stringify(neededLayers(world, isCrowded(world) ? [] : listedWorkloads(world))));
    };
  }, [world, isConcealed]);
  // With more roles, the pods need the meters' room.
  const isScheduler = Object.keys(usePlayedCards() ?? {}).join() === 'kube-scheduler';
  const needed = useThrottled(playback, read, REFRESH_MS);
  return useMemo(() => {
    const chosen = layerNames.filter((name) => stored.includes(name));
    const asked = [...chosen, ...namedLayers(shown)];
    return {
      ...(JSON.parse(needed) as Layers),
      ...(isScheduler && { meters: true as const }),
      ...Object.fromEntries(asked.map((name) => [name, true])),
      ...(asked.includes('images') && { steadyVersions: [] }),
      podLines: chosen.filter((name) => /^(images|addresses|labels)$/.test(name)).length,
    };
  }, [needed, isScheduler, stored, shown]);
}
