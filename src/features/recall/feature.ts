import type { Feature } from '../../app/feature-api/feature.ts';
import { translate } from '../../app/i18n/index.ts';
import { learnLink } from '../../app/shell/rail/learn-link.ts';
import { useCurrentActivity } from '../../app/state/index.ts';
import { lazy, lazyAction, lazyModule } from '../../app/ui/lazy.tsx';
import { texts } from './text/index.ts';

const startRound = lazyAction(() => import('./page/start.ts').then((module) => module.startRound));

export const recallFeature: Feature = {
  texts,
  guide: {
    View: lazy(() => import('./page/RecallGuide.tsx').then((module) => module.RecallGuide)),
    useIsOpen: () => /^(recall|review)$/.test(useCurrentActivity().kind),
    role: 'story',
  },
  slots: {
    learnPanel: { before: 'stories', View: lazy(() => import('./page/Rounds.tsx').then((module) => module.Rounds)) },
    hourRow: { View: lazy(() => import('./page/Rounds.tsx').then((module) => module.FirstRound)) },
    reviewOffer: { View: lazy(() => import('./page/ReviewOffer.tsx').then((module) => module.ReviewOffer)) },
  },
  menus: { learn: () => [learnLink('recall', translate('recall')('contents'), 'stories')] },
  hourExercise: () => {
    const t = translate('recall');
    return { text: t('invitation'), label: t('title'), run: () => void startRound('scale-up') };
  },
  palette: lazyModule(() => import('./page/listings.ts').then((module) => module.roundChoices)),
  describeSession: lazyModule(() => import('./page/listings.ts').then((module) => module.describeRound)),
  links: {
    matches: ({ opens }) => opens.startsWith('#recall='),
    sessionOf: lazyAction(() => import('./page/start.ts').then((module) => module.linkedSession), { skipsText: true }),
    arrive: lazyAction(() => import('./page/start.ts').then((module) => module.startOnArrival), { skipsText: true }),
  },
};
