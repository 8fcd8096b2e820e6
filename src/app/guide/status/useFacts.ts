import { useMemo } from 'react';
import type { MarkRecord } from '../../../protocol/index.ts';
import { useBareStep } from '../../registry/components/use-bare-step.ts';
import { useGravest, useSpare } from '../../stage/failures/useOutage.ts';
import { currentNamespace, store, viewUs, type PlaybackState } from '../../state/index.ts';
import { useThrottled } from '../../ui/index.ts';
import { forClass } from './class-facts.ts';
import { readFacts, type StatusFacts } from './facts.ts';
import { isHeadline } from './news.ts';

const REFRESH_MS = 250;
/** Older events aren't shown in the status. */
const NEWS_US = 20_000_000;

const wholeState = (state: PlaybackState): PlaybackState => state;

function latestNews(state: PlaybackState): MarkRecord | undefined {
  const mark = store().marks.lastBefore(viewUs(state), isHeadline);
  return mark && mark.atUs > viewUs(state) - NEWS_US ? mark : undefined;
}

/** The facts for the status, refreshed a few times a second. */
export function useFacts(exploring: boolean): StatusFacts {
  const { playback } = store();
  const tick = useThrottled(playback, wholeState, REFRESH_MS);
  const news = latestNews(tick);
  const { outage, failure } = useGravest();
  const standby = useSpare();
  const setup = useBareStep();
  const watched = useMemo(
    () => ({ exploring, news, outage, failure, standby, setup }),
    [exploring, news, outage, failure, standby, setup],
  );
  return useMemo(() => {
    void tick;
    const facts = readFacts(store(), watched);
    return store().isInClass ? forClass(facts, currentNamespace()) : facts;
  }, [tick, watched]);
}
