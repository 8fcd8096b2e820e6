import { useStore } from 'zustand';
import { isImported } from '../../app/guide/status/imported.ts';
import { messagesOf, translate } from '../../app/i18n/index.ts';
import type { Feature } from '../../app/feature-api/feature.ts';
import { store } from '../../app/state/index.ts';
import { lazy, lazyModule } from '../../app/ui/lazy.tsx';
import { drillPanel, lastDrill, openDrill } from './page/open.ts';
import { drillTexts, texts } from './text/index.ts';

function useIsOpen(): boolean {
  const isAsked = useStore(drillPanel, ({ isOpen }) => isOpen);
  // A story has its turn first.
  return useStore(store().storyPlayer.state, ({ story }) => story === null) && isAsked;
}

export const drillFeature: Feature = {
  texts,
  guide: {
    View: lazy(() => import('./page/DrillGuide.tsx').then((module) => module.DrillGuide), { needs: [drillTexts] }),
    useIsOpen,
    role: 'lesson',
    isOnTop: true,
  },
  slots: {
    breakPanel: { View: lazy(() => import('./page/DrillButton.tsx').then((module) => module.DrillButton)) },
  },
  lastOpen: lastDrill,
  menus: {
    // After an import, the drill is the next thing to do. The offer appears once its text has loaded.
    status: () => {
      const text = isImported() && messagesOf('drillMenu');
      return [!!text && { id: 'drill', place: 'primary', label: text.run, description: text.offer, run: openDrill }];
    },
  },
  palette: lazyModule(() => import('./page/palette.ts').then((module) => module.drillChoices)),
  afterImport: {
    label: () => translate('drillMenu')('afterImport'),
    shortLabel: () => translate('drillMenu')('run'),
    run: openDrill,
  },
};
