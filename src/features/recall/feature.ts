import type { Feature } from '../../app/feature-api/feature.ts';
import { translate } from '../../app/i18n/index.ts';
import { store, useCurrentActivity, type Activity } from '../../app/state/index.ts';
import { lazy, lazyAction, lazyModule } from '../../app/ui/lazy.tsx';
import { texts } from './text/index.ts';

const moveToRound = lazyAction(() => import('./page/start.ts').then((module) => module.moveToRound));
const startOnArrival = lazyAction(() => import('./page/start.ts').then((module) => module.startOnArrival), {
  skipsText: true,
});
const resumeReview = lazyAction(() => import('./page/review.ts').then((module) => module.resumeReview));

/** The open round's ID, or `review` for a review's question. */
const placeOf = (activity: Activity): string | undefined =>
  activity.kind === 'recall' ? activity.round.id : activity.kind === 'review' ? 'review' : undefined;

export const recallFeature: Feature = {
  texts,
  guide: {
    View: lazy(() => import('./page/RecallGuide.tsx').then((module) => module.RecallGuide)),
    useIsOpen: () => placeOf(useCurrentActivity()) !== undefined,
    role: 'story',
  },
  slots: {
    afterHour: { View: lazy(() => import('./page/Rounds.tsx').then((module) => module.Rounds)) },
    reviewOffer: { View: lazy(() => import('./page/ReviewOffer.tsx').then((module) => module.ReviewOffer)) },
  },
  hourExercise: () => {
    const t = translate('recall');
    return { text: t('invitation'), label: t('title'), run: () => void moveToRound('scale-up') };
  },
  palette: lazyModule(() => import('./page/listings.ts').then((module) => module.roundChoices)),
  describeSession: lazyModule(() => import('./page/listings.ts').then((module) => module.describeRound)),
  placeParts: [
    {
      name: 'recall',
      sources: () => [store().activity.state],
      read: () => placeOf(store().activity.current),
      show: moveToRound,
      resume: (place) => (place === 'review' ? resumeReview() : place && startOnArrival(null)),
    },
  ],
  links: {
    matches: ({ opens }) => opens.startsWith('#recall='),
    sessionOf: lazyAction(() => import('./page/start.ts').then((module) => module.linkedSession), { skipsText: true }),
    // A link with a time shows the round's cluster at that time instead.
    arrive: async ({ at }, before) => (typeof at === 'number' ? undefined : startOnArrival(before)),
  },
};
