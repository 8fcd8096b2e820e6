import { useMemo } from 'react';
import { clusterAt } from '../../../app/guide/status/diagnosis/page-cluster.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { type PlaybackState, store, viewUs } from '../../../app/state/index.ts';
import { useThrottled } from '../../../app/ui/index.ts';
import { reviewApp } from '../logic/app/review.ts';
import { untestedText } from './review-text.ts';

const REFRESH_MS = 500;

const wholeState = (state: PlaybackState): PlaybackState => state;

/** The workloads that nothing tests at the time being viewed. */
export function UntestedNote() {
  const { t } = useTexts('importing');
  const tick = useThrottled(store().playback, wholeState, REFRESH_MS);
  const text = useMemo(() => untestedText(reviewApp(clusterAt(store(), viewUs(tick))), t), [tick, t]);
  return text && <p className="guide__note">{text}</p>;
}
