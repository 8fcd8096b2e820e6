// How the pods on the stage differ from their records, because of a trip or the latest action.
import { createContext, useMemo } from 'react';
import { useStore } from 'zustand';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { type Store, useAppStore, viewUs } from '../../state/index.ts';
import { stepOf } from '../../kit/steps/names.ts';
import { shownAction, tracedAction, useStageValue } from '../../kit/steps/useShownAction.ts';
import { isCrowded } from '../../kit/look/crowd.ts';
import { shownTrips, travelUs } from '../../kit/steps/travelers.ts';
import { podsDeletedIn } from '../../state/queries/earlier.ts';
import { keyOf } from '../../../read-cluster/objects.ts';

export interface PodNote {
  /**
   * `arriving`: its traveler hasn't reached this place. `away`: it has left. `doomed`: its deletion is on the way.
   * `reporting`: the status that it shows is out of date, and the new one is on the way.
   */
  readonly transit?: 'arriving' | 'away' | 'doomed' | 'reporting';
  /** Its container runs, which its status may not say yet. */
  readonly isStarted?: true;
  /** The node that it was deleted from. It leaves a trace there once it's gone. */
  readonly lostOn?: string;
  /** The key of the pod that replaced it. */
  readonly replacement?: string;
  readonly isNew?: true;
}

/** By pod key. */
export type PodNotes = Readonly<Partial<Record<string, PodNote>>>;

const NONE: PodNotes = {};
export const PodNotesContext = createContext(NONE);

function notesOf(store: Store, deleted: readonly ObjectRecord[]): PodNotes {
  if (isCrowded(store.world)) return NONE;
  const notes: Record<string, PodNote> = {};
  const add = (key: string, note: PodNote): void => void (notes[key] = { ...notes[key], ...note });
  for (const pod of deleted) if (nodeNameOf(pod)) add(keyOf(pod), { lostOn: nodeNameOf(pod) });
  const traced = tracedAction(store);
  const action = traced ?? shownAction(store, 'steps');
  const started = action && stepOf(action, 'started');
  if (action && !action.result && !stepOf(action, 'stuck'))
    for (const key of started?.objects ?? []) add(key, { isStarted: true });
  for (const { key, node, replacement } of traced?.lost ?? []) {
    // Until the new pods start, more of them may come.
    const isNamed = replacement !== undefined && started !== undefined;
    add(key, { lostOn: node, ...(isNamed && { replacement }) });
    if (isNamed) add(replacement, { isNew: true });
  }
  const us = travelUs(store);
  for (const { cargo, key, legs, failure } of shownTrips(store)) {
    const isStored = us >= (legs[2]?.sentUs ?? Infinity);
    if (failure && us >= failure.atUs && cargo.type === 'deletion') continue;
    if (cargo.type === 'deletion') add(key, { transit: 'doomed' });
    else if (cargo.type === 'binding') add(key, { transit: isStored ? 'arriving' : 'away' });
    else if (cargo.type === 'ready' && !isStored) add(key, { transit: 'reporting' });
    else if (cargo.type === 'new-pod') add(key, { transit: 'arriving' });
  }
  return notes;
}

/** The value for `PodNotesContext`. It stays the same object until a note changes. */
export function usePodNotes(): PodNotes {
  const { world, playback, highlight } = useAppStore();
  const fromUs = useStore(highlight, (state) => state.explainsFromUs);
  // Renders again when a pod goes, but only in a step that keeps its trace.
  useStore(world.byResource.cell('pods'), (keys) => fromUs !== undefined && keys);
  const deleted = podsDeletedIn(world, fromUs, viewUs(playback.getState()));
  const json = useStageValue((store) => JSON.stringify(notesOf(store, deleted)));
  return useMemo(() => JSON.parse(json) as PodNotes, [json]);
}
