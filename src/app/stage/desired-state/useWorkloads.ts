import { useMemo } from 'react';
import { type PlaybackState, useAppStore } from '../../state/index.ts';
import { useThrottled } from '../../ui/index.ts';
import { redrawMs } from '../../kit/look/crowd.ts';
import { listedWorkloads, type ListedWorkload } from './workloads.ts';

/** Changes whenever the objects that are shown may have changed. */
export const momentOf = ({ seed, branch, revision, playheadUs }: PlaybackState): string =>
  `${seed} ${branch} ${revision} ${playheadUs}`;

/** A value that changes with the stored objects, at most 12 times a second, or 3 times if there are many pods. */
export function useRevision(): string {
  const { world, playback } = useAppStore();
  return useThrottled(playback, momentOf, redrawMs(world));
}

/** The user's workloads at the moment that is shown. */
export function useWorkloads(): readonly ListedWorkload[] {
  const { world } = useAppStore();
  const revision = useRevision();
  // oxlint-disable-next-line react-hooks/exhaustive-deps -- `revision` says when the world has changed
  return useMemo(() => listedWorkloads(world), [world, revision]);
}
