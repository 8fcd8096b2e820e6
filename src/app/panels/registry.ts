import type { ComponentType } from 'react';
import type { shell as texts } from '../i18n/en/shell.ts';
import { lazy } from '../ui/lazy.tsx';
import { slotCode } from '../feature-api/Slot.tsx';

/** A panel: its title, and its code, which loads when it's first opened. */
export interface Panel {
  readonly id: string;
  readonly title: keyof typeof texts.panelTitles;
  readonly component: ComponentType;
  /** It shows what kubectl can't, so it is off during a challenge. */
  readonly showsInsides?: true;
}

/** The panels of the drawer, in the order of their tabs. */
export const panels: readonly Panel[] = [
  {
    id: 'terminal',
    title: 'terminal',
    component: lazy(() => import('./terminal/TerminalTabs.tsx').then((module) => module.TerminalTabs)),
  },
  {
    id: 'manifest',
    title: 'manifest',
    component: lazy(() => import('./manifest/ManifestPanel.tsx').then((module) => module.ManifestPanel)),
  },
  {
    id: 'events',
    title: 'events',
    component: lazy(() => import('./events/EventsPanel.tsx').then((module) => module.EventsPanel)),
  },
  {
    id: 'requests',
    title: 'requests',
    showsInsides: true,
    component: lazy(() => import('./requests/RequestsPanel.tsx').then((module) => module.RequestsPanel)),
  },
  {
    id: 'metrics',
    title: 'metrics',
    showsInsides: true,
    component: lazy(() => import('./metrics/MetricsPanel.tsx').then((module) => module.MetricsPanel)),
  },
  {
    id: 'causes',
    title: 'causes',
    showsInsides: true,
    component: lazy(() => import('./causes/CausesPanel.tsx').then((module) => module.CausesPanel)),
  },
];

export const Inspector = lazy(() => import('./inspector/Inspector.tsx').then((module) => module.Inspector), {
  needs: [slotCode('inspector')],
});
