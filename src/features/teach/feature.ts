import { useEffect } from 'react';
import type { Feature } from '../../app/feature-api/feature.ts';
import { kept, store } from '../../app/state/index.ts';
import { lazy, lazyAction } from '../../app/ui/lazy.tsx';
import { shopTexts } from '../classroom/text/index.ts';
import { orderTexts } from './text/index.ts';

const resumeClass = lazyAction(() => import('./page/decks.ts').then((module) => module.resumeClass));

/** Only a browser that has been used for teaching downloads this at startup. */
function useRunningOrder(): void {
  useEffect(() => void (!store().options.embedded && kept('kubeglass.running-order') && resumeClass()), []);
}

export const teachFeature: Feature = {
  useStartup: useRunningOrder,
  slots: {
    teachPanel: {
      before: 'slides',
      View: lazy(() => import('./page/RunningOrder.tsx').then((module) => module.RunningOrder), {
        needs: [orderTexts, shopTexts],
      }),
    },
    presenterBar: {
      View: lazy(() => import('./page/NextPart.tsx').then((module) => module.NextPart), { needs: [orderTexts] }),
    },
  },
};
