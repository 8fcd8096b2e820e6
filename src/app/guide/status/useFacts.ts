import { useMemo } from 'react';
import { useStore } from 'zustand';
import { legAt } from '../../../protocol/index.ts';
import { useBareStep } from '../../kit/components/use-bare-step.ts';
import { useStageValue } from '../../kit/steps/useShownAction.ts';
import { shownTrips, travelUs } from '../../kit/steps/travelers.ts';
import { isPast, store, type PlaybackState, type Store } from '../../state/index.ts';
import { useThrottled } from '../../ui/index.ts';
import { stoppedEarly } from './steps/results.ts';
import { useCourses } from './challenge.ts';
import { readFacts, type StatusFacts } from './facts.ts';
import { lastRetry, retryIn } from './retry.ts';

const REFRESH_MS = 250;

const wholeState = (state: PlaybackState): PlaybackState => state;

const momentOf = (page: Store): string =>
  [
    isPast(page.playback.getState()),
    page.stepView.moment !== undefined,
    ...shownTrips(page).map((trip) => `${trip.id} ${legAt(trip, travelUs(page)) >= 2}`),
  ].join();

/** The facts for the status, refreshed a few times a second. */
export function useFacts(exploring: boolean): StatusFacts {
  const tick = useThrottled(store().playback, wholeState, REFRESH_MS);
  // A click gets its answer at once, and a step appears in the list together with its number on the stage.
  const moment = useStageValue(momentOf);
  const setup = useBareStep();
  const offersLesson = retryIn(store()) !== undefined || [...store().world.tables.actions.values()].some(stoppedEarly);
  const hasCourses = useCourses(offersLesson);
  const namespace = useStore(store().world.filter.state);
  const retry = useStore(lastRetry);
  return useMemo(() => {
    void [tick, moment, hasCourses, namespace, retry];
    return readFacts(store(), { exploring, setup });
  }, [tick, moment, hasCourses, namespace, retry, exploring, setup]);
}
