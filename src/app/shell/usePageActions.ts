import { useMemo } from 'react';
import { useTexts } from '../i18n/index.ts';
import { panels } from '../panels/registry.ts';
import { pageState, setPage } from '../state/index.ts';
import { openPanel, openRail } from './column/panes.ts';
import type { PageActions } from './palette/choice.ts';
import { bufferTyping } from './palette/early-letters.ts';
import { useNotes } from '../../features/slides/page/useNotes.ts';
import { showLesson } from '../../features/lesson/page/activity.ts';

/** The actions that the menus, the command palette and the keyboard share. */
export function usePageActions(): PageActions {
  const { t } = useTexts('panels');
  const notes = useNotes();
  return useMemo(
    () => ({
      palette: () => (bufferTyping(), setPage({ dialog: 'palette' })),
      keyMap: () => setPage({ dialog: 'keys' }),
      share: () => setPage({ dialog: 'share' }),
      explore: (isOn) => setPage({ mode: isOn ? 'explore' : 'stage' }),
      text: () => setPage({ mode: pageState.getState().mode === 'text' ? 'stage' : 'text' }),
      ways: () => setPage({ mode: 'platforms' }),
      present: () => setPage({ presenting: true }),
      cluster: () => setPage({ dialog: 'topology' }),
      sessions: () => setPage({ dialog: 'sessions' }),
      notes,
      rail: openRail,
      tour: () => showLesson('first-visit'),
      panels: panels.map(({ id, title }) => ({ id, title: t(`titles.${title}`), open: () => openPanel(id) })),
    }),
    [notes, t],
  );
}
