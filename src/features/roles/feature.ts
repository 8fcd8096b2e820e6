import { useStore } from 'zustand';
import { translate } from '../../app/i18n/index.ts';
import type { Feature } from '../../app/feature-api/feature.ts';
import { store } from '../../app/state/index.ts';
import { lazy, lazyModule } from '../../app/ui/lazy.tsx';
import { enterLesson } from '../lesson/page/startup.ts';
import { roleItems, useHasHandedBack, useIsPlaying, useRolesOnStage } from './page/played.ts';
import { roleTexts, texts } from './text/index.ts';

const withText = { needs: [roleTexts] };

export const rolesFeature: Feature = {
  texts,
  useStartup: useRolesOnStage,
  targetItems: roleItems,
  palette: lazyModule(() => import('./page/palette.ts').then((module) => module.roleChoices)),
  slots: {
    overStage: {
      View: lazy(() => import('./page/Runs.tsx').then((module) => module.Runs), withText),
      useIsShown: () => useStore(store().lesson, ({ id, comparesRuns }) => id !== '' && comparesRuns === true),
    },
    playedCard: { View: lazy(() => import('./page/PlayedCard.tsx').then((module) => module.PlayedCard), withText) },
    playedRequest: {
      View: lazy(() => import('./page/PlayedCard.tsx').then((module) => module.PlayedRequest), withText),
    },
    lessonTask: {
      View: lazy(() => import('./page/MoveLog.tsx').then((module) => module.MoveLog), withText),
      useIsShown: useIsPlaying,
    },
  },
  guide: {
    View: lazy(() => import('./page/RoleGuide.tsx').then((module) => module.RoleGuide), withText),
    useIsOpen: () => [useIsPlaying(), useHasHandedBack()].includes(true),
    role: 'activity',
  },
  menus: {
    ending: () => [
      {
        id: 'roles',
        before: 'compare',
        label: translate('roleMenu')('lesson'),
        run: () => enterLesson('be-the-control-plane'),
      },
    ],
  },
};
