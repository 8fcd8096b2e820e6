import { useMemo } from 'react';
import { useTexts } from '../i18n/index.ts';
import { panels } from '../panels/registry.ts';
import { navigate, pageState } from '../state/index.ts';
import { openPanel, openRail } from './column/panes.ts';
import type { PageActions } from './palette/choice.ts';
import { bufferTyping } from '../ui/early-letters.ts';

/** The actions that the menus, the command palette and the keyboard share. */
export function usePageActions(): PageActions {
  const { t } = useTexts('shell');
  return useMemo(
    () => ({
      palette: () => {
        if (!document.querySelector('.palette')) bufferTyping();
        navigate({ dialog: 'palette' });
      },
      keyMap: () => navigate({ dialog: 'keys' }),
      explore: (isOn) => navigate({ mode: isOn ? 'explore' : 'stage' }),
      text: () => navigate({ mode: pageState.getState().mode === 'text' ? 'stage' : 'text' }),
      ways: () => navigate({ mode: 'platforms' }),
      cluster: () => navigate({ dialog: 'topology' }),
      sessions: () => navigate({ dialog: 'sessions' }),
      rail: openRail,
      panels: panels.map(({ id, title }) => ({ id, title: t(`panelTitles.${title}`), open: () => openPanel(id) })),
    }),
    [t],
  );
}
