import { createStore } from 'zustand/vanilla';
import type { Divergence } from '../../../protocol/sessions/differences.ts';
import type { CommandResult, SimulationCommand } from '../../../protocol/index.ts';

/** A one-time notification. `key` is a key of the `notices` texts. `code` is a copyable command line or fault. */
export interface Notice {
  readonly id: number;
  readonly tone: 'done' | 'info' | 'error';
  readonly key: string;
  readonly params: Readonly<Record<string, string | number>>;
  readonly code?: string;
  /** The command that this error is about, and its output. */
  readonly failed?: { readonly command: SimulationCommand; readonly result: CommandResult };
  /** How a replay differs from the saved session. The text gets it as `details`. */
  readonly divergence?: Divergence | undefined;
  /** It gives back a command that didn't run, so later notices don't push it out. */
  readonly isRefusal?: boolean;
  /** Stays visible until the user dismisses it. */
  readonly stays?: boolean;
  /** Shows a reload button that calls this function. */
  readonly reloads?: () => void;
  /** A button, such as one that brings back what was replaced. `label` is a key of the `notices` texts. */
  readonly action?: {
    readonly label:
      | 'undo'
      | 'goBack'
      | 'open'
      | 'openPrevious'
      | 'tryAgain'
      | 'import'
      | 'details'
      | 'backUp'
      | 'updateCopy'
      | 'playRun'
      | 'setRequest'
      | 'stopAutoscaling';
    readonly run: () => void;
  };
  /** Makes this a storage warning, which is also shown above dialogs. It closes when the signal aborts. */
  readonly unsaved?: AbortSignal;
  /** Shows a button that starts the clock. */
  readonly plays?: boolean;
  /** A file that can be saved, such as a session that could not be read. */
  readonly download?: { readonly name: string; readonly content: string | (() => string) };
}

export interface NoticesState {
  readonly notices: readonly Notice[];
  tell(notice: Omit<Notice, 'id'>): number;
  dismiss(id: number): void;
}

/** The maximum number of open notices. The oldest are removed first, except for storage warnings and refusals. */
const SHOWN = 4;

/** Whether two notices have the same content. A repeated notice replaces the earlier one. */
const says = (a: Omit<Notice, 'id'>, b: Omit<Notice, 'id'>): boolean =>
  a.key === b.key &&
  a.code === b.code &&
  a.download?.name === b.download?.name &&
  JSON.stringify(a.params) === JSON.stringify(b.params);

export const createNotices = () => {
  let nextId = 1;
  return createStore<NoticesState>()((set, get) => ({
    notices: [],
    tell: (notice) => {
      const id = nextId++;
      // A confirmation also replaces the one before it.
      const isReplaced = (shown: Notice): boolean =>
        says(shown, notice) || (shown.tone === 'done' && notice.tone === 'done');
      const others = get().notices.filter((shown) => !isReplaced(shown));
      const all = [...others, { ...notice, id }];
      set({
        notices: all.filter(({ unsaved, isRefusal }, index) => unsaved || isRefusal || index >= all.length - SHOWN),
      });
      notice.unsaved?.addEventListener('abort', () => get().dismiss(id));
      return id;
    },
    dismiss: (id) => set({ notices: get().notices.filter((notice) => notice.id !== id) }),
  }));
};
