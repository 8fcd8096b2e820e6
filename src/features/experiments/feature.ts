import { messagesOf } from '../../app/i18n/index.ts';
import type { Feature } from '../../app/feature-api/feature.ts';
import { lazy } from '../../app/ui/lazy.tsx';
import { isClosed, question, useIsAsking } from './page/pulled.ts';
import { texts } from './text/index.ts';

export const experimentsFeature: Feature = {
  guide: {
    View: lazy(() => import('./page/ExperimentGuide.tsx').then((module) => module.ExperimentGuide), { needs: [texts] }),
    useIsOpen: useIsAsking,
    role: 'status',
  },
  menus: {
    // Brings the experiments back after they have given way to the status.
    status: () => {
      const label = isClosed() && messagesOf('experiments')?.title;
      return [!!label && { id: 'experiments', place: 'quiet', label, run: () => question.setState({ closedIn: '' }) }];
    },
  },
};
