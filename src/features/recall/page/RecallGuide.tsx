import { useEffect } from 'react';
import { store, useCurrentActivity } from '../../../app/state/index.ts';
import { ReviewGuide } from './ReviewGuide.tsx';
import { RoundGuide } from './RoundGuide.tsx';

/** The guide's source during a round, and during a review's question. */
export function RecallGuide() {
  const activity = useCurrentActivity();
  const { present } = store().session.saved;
  // A learner who has no cluster of their own keeps this one, which then has to run.
  useEffect(() => () => void (store().session.saved.present === present && store().clock({ type: 'play' })), [present]);
  if (activity.kind === 'review') return <ReviewGuide key={present} activity={activity} />;
  return activity.kind === 'recall' && <RoundGuide key={present} activity={activity} />;
}
