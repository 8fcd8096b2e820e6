import type { Feature } from '../../app/registry/feature/feature.ts';
import { lazy } from '../../app/ui/lazy.tsx';
import { useIsAsking, useIsClosed } from './page/pulled.ts';
import { texts } from './text/index.ts';

const code = () => import('./page/ExperimentGuide.tsx');
const withText = { needs: [texts] };

export const experimentsFeature: Feature = {
  guide: {
    View: lazy(async () => (await code()).ExperimentGuide, withText),
    useIsOpen: useIsAsking,
    role: 'status',
  },
  slots: { aboveGuide: { View: lazy(async () => (await code()).Reopen, withText), useIsShown: useIsClosed } },
};
