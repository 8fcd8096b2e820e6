import type { ComponentType } from 'react';
import type { ViewName } from '../../protocol/teaching/views.ts';
import { lazy } from '../ui/lazy.tsx';
import { appViewTexts } from './app/text/index.ts';
import { capacityTexts } from './capacity/text/index.ts';
import { controlPlaneTexts } from './control-plane/text/index.ts';
import { dataViewTexts } from './stored-state/text/index.ts';
import type { ViewProps } from './drawing/Controls.tsx';
import { networkTexts } from './network/text/index.ts';
import { nodeTexts } from './node/text/index.ts';
import { historyTexts } from './history/text/index.ts';
import { podTexts } from './pod/text/index.ts';
import { versionsTexts } from './versions/text/index.ts';
import { creationTexts } from './creation/text/index.ts';
import { helmTexts } from './helm/text/index.ts';
import { dnsTexts } from './dns/text/index.ts';
import { webhookTexts } from './webhook/text/index.ts';
import { queueTexts } from './queue/text/index.ts';

/** The views that are drawn from a `Drawing`. Each loads with its text when it is first shown. */
export const drawnViews: Record<Exclude<ViewName, 'cluster'>, ComponentType<ViewProps>> = {
  app: lazy(() => import('./app/AppView.tsx').then((module) => module.AppView), { needs: [appViewTexts] }),
  storage: lazy(() => import('./stored-state/StorageView.tsx').then((module) => module.StorageView), {
    needs: [dataViewTexts],
  }),
  config: lazy(() => import('./stored-state/ConfigView.tsx').then((module) => module.ConfigView), {
    needs: [dataViewTexts],
  }),
  desired: lazy(() => import('./stored-state/DesiredView.tsx').then((module) => module.DesiredView), {
    needs: [dataViewTexts],
  }),
  capacity: lazy(() => import('./capacity/CapacityView.tsx').then((module) => module.CapacityView), {
    needs: [capacityTexts],
  }),
  'control-plane': lazy(
    () => import('./control-plane/ControlPlaneView.tsx').then((module) => module.ControlPlaneView),
    { needs: [controlPlaneTexts] },
  ),
  network: lazy(() => import('./network/NetworkView.tsx').then((module) => module.NetworkView), {
    needs: [networkTexts],
  }),
  node: lazy(() => import('./node/NodeView.tsx').then((module) => module.NodeView), { needs: [nodeTexts] }),
  history: lazy(() => import('./history/HistoryView.tsx').then((module) => module.HistoryView), {
    needs: [historyTexts],
  }),
  versions: lazy(() => import('./versions/VersionsView.tsx').then((module) => module.VersionsView), {
    needs: [versionsTexts],
  }),
  creation: lazy(() => import('./creation/CreationView.tsx').then((module) => module.CreationView), {
    needs: [creationTexts],
  }),
  helm: lazy(() => import('./helm/HelmView.tsx').then((module) => module.HelmView), { needs: [helmTexts] }),
  dns: lazy(() => import('./dns/DnsView.tsx').then((module) => module.DnsView), { needs: [dnsTexts, networkTexts] }),
  webhook: lazy(() => import('./webhook/WebhookView.tsx').then((module) => module.WebhookView), {
    needs: [webhookTexts],
  }),
  queue: lazy(() => import('./queue/QueueView.tsx').then((module) => module.QueueView), { needs: [queueTexts] }),
  pod: lazy(() => import('./pod/PodView.tsx').then((module) => module.PodView), { needs: [podTexts] }),
};
