import { useStore } from 'zustand';
import { translate } from '../../app/i18n/index.ts';
import type { Feature } from '../../app/feature-api/feature.ts';
import { learnLink } from '../../app/shell/rail/learn-link.ts';
import { store } from '../../app/state/index.ts';
import { lazy, lazyAction, lazyModule } from '../../app/ui/lazy.tsx';
import { useStoryPrefetch } from './page/useStoryPrefetch.ts';
import { OpenStory } from './page/view.ts';
import { texts } from './text/index.ts';

export const storyFeature: Feature = {
  texts,
  useStartup: useStoryPrefetch,
  guide: {
    View: OpenStory,
    useIsOpen: () => useStore(store().storyPlayer.state, ({ story }) => story !== null),
    role: 'story',
  },
  slots: {
    learnPanel: { id: 'stories', View: lazy(() => import('./page/Stories.tsx').then((module) => module.Stories)) },
    inspector: { View: lazy(() => import('./page/TellStory.tsx').then((module) => module.TellStory)) },
  },
  menus: {
    ending: ({ evicted, node }) => [
      evicted > 0 && {
        id: 'story',
        before: 'compare',
        label: translate('storyMenu')('steps'),
        run: () => store().storyPlayer.begin({ id: 'loss', about: `nodes/${node}` }),
      },
    ],
    learn: () => [learnLink('stories', translate('stories')('contents'))],
  },
  palette: lazyModule(() => import('./page/listings.ts').then((module) => module.storyChoices)),
  describeSession: lazyModule(() => import('./page/listings.ts').then((module) => module.describeStory)),
  links: {
    matches: ({ opens }) => opens.startsWith('#story='),
    sessionOf: lazyAction(() => import('./page/link.ts').then((module) => module.storySession), { skipsText: true }),
    arrive: lazyAction(() => import('./page/link.ts').then((module) => module.openStoryOnArrival), { skipsText: true }),
  },
};
