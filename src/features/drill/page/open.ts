import { createStore } from 'zustand/vanilla';
import type { LastOpen } from '../../../app/feature-api/feature.ts';
import { keep, kept } from '../../../app/state/index.ts';

/** Whether the guide shows the drill. `requests` counts how often the user has asked for it since the page loaded. */
export const drillPanel = createStore<{ readonly isOpen: boolean; readonly requests: number }>()(() => ({
  isOpen: false,
  requests: 0,
}));

/**
 * Opens the failure drill, which starts unless it already has a report on this cluster. If another session is still
 * starting, the drill waits for that one.
 */
export const openDrill = (): void => drillPanel.setState(({ requests }) => ({ isOpen: true, requests: requests + 1 }));

export const lastDrill: LastOpen = {
  resume: () => drillPanel.setState({ isOpen: kept('kubeglass.drill.open', 'tab') !== undefined }),
  forget: () => void keep('kubeglass.drill.open', undefined, 'tab'),
};
