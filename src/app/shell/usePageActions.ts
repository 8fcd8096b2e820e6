import { useMemo } from 'react';
import { useTexts } from '../i18n/index.ts';
import { panels } from '../panels/registry.ts';
import { pageState, setPage } from '../state/index.ts';
import { openPanel, openRail } from './column/panes.ts';
import type { PageActions } from './palette/choice.ts';
import { bufferTyping } from './palette/early-letters.ts';

/** The actions that the menus, the command palette and the keyboard share. */
export function usePageActions(): PageActions {
  const { t } = useTexts('shell');
  return useMemo(
    () => ({
      palette: () => (bufferTyping(), setPage({ dialog: 'palette' })),
      keyMap: () => setPage({ dialog: 'keys' }),
      explore: (isOn) => setPage({ mode: isOn ? 'explore' : 'stage' }),
      text: () => setPage({ mode: pageState.getState().mode === 'text' ? 'stage' : 'text' }),
      ways: () => setPage({ mode: 'platforms' }),
      cluster: () => setPage({ dialog: 'topology' }),
      sessions: () => setPage({ dialog: 'sessions' }),
      rail: openRail,
      panels: panels.map(({ id, title }) => ({ id, title: t(`panelTitles.${title}`), open: () => openPanel(id) })),
    }),
    [t],
  );
}
