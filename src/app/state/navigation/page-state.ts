import { createStore } from 'zustand/vanilla';

/** What the main area shows: the stage, the object graph, the stage as text, or the comparison of platforms. */
export type Mode = 'stage' | 'explore' | 'text' | 'platforms';

/** A part of the page around the stage. `drawer` holds the terminal and the other panels. */
export type Pane = 'guide' | 'rail' | 'inspector' | 'drawer';

/** The dialogs, as keys. Each feature adds its own in its descriptor. */
export interface DialogNames {
  keys: true;
  palette: true;
  topology: true;
  sessions: true;
  files: true;
  release: true;
}
export type DialogName = keyof DialogNames;

/** The fields that only `navigate` changes. */
export interface OpenParts {
  readonly mode: Mode;
  readonly dialog: DialogName | null;
  /** What the `files` dialog copies to the terminal's home directory, or what the `import` dialog reads. */
  readonly droppedFiles: readonly (File | FileSystemEntry)[] | null;
  /** Any mode can be presented. */
  readonly presenting: boolean;
}

/** How the panes share their room. */
interface PaneLayout {
  /** All panes, open or not, starting with the one that was asked for last. */
  readonly paneOrder: readonly Pane[];
  /** The pane that is expanded to the full height. */
  readonly maximized: Pane | null;
  /** The pixels that the guide needs to show its step's controls, or 0. The sheet on a phone grows to fit. */
  readonly guideHeight: number;
  /** The guide asks the user to watch the stage, so the sheet leaves it more room. */
  readonly isWatching: boolean;
  /** The guide is on the screen, so a notice doesn't have to repeat it. */
  readonly isGuideShown: boolean;
}

/** What is open on the page. Unlike the settings, this isn't stored. */
export type PageState = OpenParts & PaneLayout;

export const pageState = createStore<PageState>()(() => ({
  mode: 'stage',
  dialog: null,
  droppedFiles: null,
  presenting: false,
  paneOrder: ['drawer', 'rail', 'inspector', 'guide'],
  maximized: null,
  guideHeight: 0,
  isWatching: false,
  isGuideShown: false,
}));

export const setPage = (changes: Partial<PaneLayout>): void => pageState.setState(changes);

/** Puts a pane in front of those that compete with it for the column. */
export function raisePane(pane: Pane): void {
  const { paneOrder, maximized } = pageState.getState();
  if (paneOrder[0] === pane) return;
  setPage({
    paneOrder: [pane, ...paneOrder.filter((other) => other !== pane)],
    maximized: maximized === pane ? pane : null,
  });
}
