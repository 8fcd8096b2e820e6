import { useStore } from 'zustand';
import { shownWin } from '../../app/guide/status/zero/win.ts';
import { translate } from '../../app/i18n/index.ts';
import type { Feature } from '../../app/feature-api/feature.ts';
import { lazy, lazyModule } from '../../app/ui/lazy.tsx';
import { openShareDialog } from './page/open.ts';
import { texts } from './text/index.ts';

declare module '../../app/state/navigation/page-state.ts' {
  interface DialogNames {
    share: true;
  }
}

const shareAction = (label: 'share' | 'ending') => ({
  id: 'share',
  label: translate('shareMenu')(label),
  run: openShareDialog,
});

export const shareFeature: Feature = {
  texts,
  dialogs: { share: { View: lazy(() => import('./page/ShareDialog.tsx').then((module) => module.ShareDialog)) } },
  slots: {
    presenterTools: { View: lazy(() => import('./page/SaveFigure.tsx').then((module) => module.SaveFigure)) },
    overStage: {
      View: lazy(() => import('./page/win/WinCard.tsx').then((module) => module.WinCard)),
      useIsShown: () => useStore(shownWin) !== null,
    },
  },
  menus: {
    topBar: () => [{ ...shareAction('share'), icon: 'share' }],
    ending: () => [shareAction('ending')],
  },
  palette: lazyModule(() => import('./page/palette.ts').then((module) => module.shareChoices)),
};
