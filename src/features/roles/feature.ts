import { translate } from '../../app/i18n/index.ts';
import type { Feature } from '../../app/registry/feature/feature.ts';
import { lazy, lazyModule } from '../../app/ui/lazy.tsx';
import { enterLesson } from '../lesson/page/startup.ts';
import { roleItems, useIsPlaying, useRoleConcealment } from './page/played.ts';
import { boardTexts, texts } from './text/index.ts';

const withText = { needs: [boardTexts] };

export const rolesFeature: Feature = {
  texts,
  useStartup: useRoleConcealment,
  targetItems: roleItems,
  palette: lazyModule(() => import('./page/palette.ts').then((module) => module.roleChoices)),
  slots: {
    overStage: {
      View: lazy(() => import('./page/Board.tsx').then((module) => module.Board), withText),
      useIsShown: useIsPlaying,
    },
    lessonTask: {
      View: lazy(() => import('./page/MoveLog.tsx').then((module) => module.MoveLog), withText),
      useIsShown: useIsPlaying,
    },
  },
  guide: {
    View: lazy(() => import('./page/RoleGuide.tsx').then((module) => module.RoleGuide), withText),
    useIsOpen: useIsPlaying,
    role: 'status',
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
