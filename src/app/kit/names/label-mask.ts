import { createStore } from 'zustand/vanilla';

/** What to hide in any text. `pattern` is global, and doesn't match what `replace` returns for a match. */
export interface TextMask {
  readonly pattern: RegExp;
  readonly replace: (match: string) => string;
}

interface Masks {
  /** Replaces private parts of a name before it's shortened, because nothing can recognize them afterward. */
  readonly mask?: ((name: string) => string) | undefined;
  /** For the editors, which draw their own text. */
  readonly text?: TextMask | undefined;
}

export const labelMask = createStore<Masks>()(() => ({}));

export const masked = (name: string): string => labelMask.getState().mask?.(name) ?? name;
