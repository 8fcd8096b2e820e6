import { useCallback, useEffect, useRef } from 'react';
import { pageState, setPage } from '../../../app/state/index.ts';
import { isSingleFile } from '../../../app/ui/single-file.ts';

/** Kept in sessionStorage, so that the page reconnects to its presenter window after a reload. */
const KEY = 'kubeglass.notes-window';

/** Returns a function that opens the presenter window and connects to it. The code loads on first use. */
export function useNotes(): () => void {
  const connected = useRef('');
  const connect = useCallback((id: string): void => {
    if (connected.current === id) return;
    connected.current = id;
    void import('./presenter/stage-end.ts').then(({ connectNotes }) =>
      connectNotes(id, {
        isShown: () => pageState.getState().dialog === 'classCode',
        show: (isShown) => setPage({ dialog: isShown ? 'classCode' : null }),
      }),
    );
  }, []);
  useEffect(() => {
    const id = remembered();
    if (id !== '') connect(id);
  }, [connect]);
  return useCallback(() => {
    const id = connected.current || remembered() || Math.random().toString(36).slice(2);
    remember(id);
    const page = isSingleFile() ? '?notes' : './notes.html';
    window.open(`${page}#${id}`, `kubeglass-notes-${id}`, 'popup,width=560,height=820');
    connect(id);
  }, [connect]);
}

function remember(id: string): void {
  try {
    sessionStorage.setItem(KEY, id);
  } catch {
    // If storage is blocked, the presenter window just won't reconnect after a reload.
  }
}

function remembered(): string {
  try {
    return sessionStorage.getItem(KEY) ?? '';
  } catch {
    return '';
  }
}
