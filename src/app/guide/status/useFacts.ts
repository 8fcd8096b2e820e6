import { useMemo } from 'react';
import { useBareStep } from '../../registry/components/use-bare-step.ts';
import { store, type PlaybackState } from '../../state/index.ts';
import { useThrottled } from '../../ui/index.ts';
import { useCourses } from './challenge.ts';
import { readFacts, type StatusFacts } from './facts.ts';

const REFRESH_MS = 250;

const wholeState = (state: PlaybackState): PlaybackState => state;

/** The facts for the status, refreshed a few times a second. */
export function useFacts(exploring: boolean): StatusFacts {
  const tick = useThrottled(store().playback, wholeState, REFRESH_MS);
  const setup = useBareStep();
  const hasCourses = useCourses();
  return useMemo(() => {
    void [tick, hasCourses];
    return readFacts(store(), { exploring, setup });
  }, [tick, hasCourses, exploring, setup]);
}
