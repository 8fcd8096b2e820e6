import { translate } from '../../app/i18n/index.ts';
import type { Feature } from '../../app/feature-api/feature.ts';
import { learnLink } from '../../app/shell/rail/learn-link.ts';
import { useCurrentActivity } from '../../app/state/index.ts';
import { lazy, lazyAction } from '../../app/ui/lazy.tsx';
import { texts } from './text/index.ts';

const admitsStorm = lazyAction(() => import('./page/link.ts').then((module) => module.admitsStorm), {
  skipsText: true,
});

export const stormFeature: Feature = {
  texts,
  guide: {
    View: lazy(() => import('./page/Storm.tsx').then((module) => module.Storm)),
    useIsOpen: () => useCurrentActivity().kind === 'storm',
    role: 'activity',
  },
  slots: {
    learnPanel: {
      before: 'stories',
      View: lazy(() => import('./page/StormCard.tsx').then((module) => module.StormCard)),
    },
  },
  menus: { learn: () => [learnLink('storm', translate('storm')('contents'), 'stories')] },
  links: {
    matches: ({ opens }) => opens.startsWith('#storm='),
    sessionOf: lazyAction(() => import('./page/link.ts').then((module) => module.stormSession), { skipsText: true }),
  },
  admitsSession: async (session) => !session.topology.storm || (await admitsStorm(session)) === true,
};
