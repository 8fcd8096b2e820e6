import { translate } from '../../app/i18n/index.ts';
import type { Feature } from '../../app/registry/feature/feature.ts';
import { useCurrentActivity } from '../../app/state/index.ts';
import { lazy, lazyModule } from '../../app/ui/lazy.tsx';
import { drillOffer } from './page/offer.ts';
import { openDrill } from './page/open.ts';
import { drillTexts, texts } from './text/index.ts';

declare module '../../app/state/page-state.ts' {
  interface DialogNames {
    drill: true;
  }
}

const withText = { needs: [drillTexts] };

export const drillFeature: Feature = {
  texts,
  dialogs: {
    drill: { View: lazy(() => import('./page/DrillDialog.tsx').then((module) => module.DrillDialog), withText) },
  },
  slots: {
    aboveStage: {
      View: lazy(() => import('./page/FailureBar.tsx').then((module) => module.FailureBar), withText),
      useIsShown: () => useCurrentActivity().kind === 'drill',
    },
    breakPanel: { View: lazy(() => import('./page/DrillButton.tsx').then((module) => module.DrillButton)) },
  },
  statusBlocks: drillOffer,
  palette: lazyModule(() => import('./page/palette.ts').then((module) => module.drillChoices)),
  afterImport: { label: () => translate('drillMenu')('afterImport'), run: openDrill },
};
