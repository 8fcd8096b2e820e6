import type { ComponentType } from 'react';
import type { Theme } from '../state/index.ts';
import type { Loadable } from '../ui/lazy.tsx';

/** What a feature shows in `notes.html`. It exports this as `notesWindow` from `page/FOLDER/notes-window.ts`. */
export interface NotesWindow {
  /** Tests the URL's fragment. */
  readonly matches: (hash: string) => boolean;
  readonly texts: Loadable;
  readonly View: ComponentType<{ readonly hash: string; readonly applyTheme: (theme: Theme) => void }>;
}
