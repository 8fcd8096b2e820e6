import { getOrInsert } from '../protocol/collections.ts';

/** An observable value that works with zustand's `useStore`. */
export interface Cell<T> {
  getState(): T;
  getInitialState(): T;
  subscribe(listener: (state: T, before: T) => void): () => void;
}

/** Keyed cells for values that are stored elsewhere. Notifying visits only the subscribers of the changed keys. */
export class Cells<T> {
  private readonly cells = new Map<string, Cell<T>>();
  private readonly listeners = new Map<string, Set<() => void>>();
  private readonly read: (key: string) => T;

  constructor(read: (key: string) => T) {
    this.read = read;
  }

  /** Returns the cell for a key. It stays the same object while it has subscribers. */
  cell(key: string): Cell<T> {
    return getOrInsert(this.cells, key, () => {
      const getState = (): T => this.read(key);
      return {
        getState,
        getInitialState: getState,
        subscribe: (listener) => this.subscribe(key, listener as () => void),
      };
    });
  }

  /** Notifies the subscribers of these keys. */
  tell(keys: Iterable<string>): void {
    for (const key of keys) for (const listener of this.listeners.get(key) ?? []) listener();
  }

  private subscribe(key: string, listener: () => void): () => void {
    const watchers = getOrInsert(this.listeners, key, () => new Set());
    // Wrap the listener so that subscribing the same function twice creates two subscriptions.
    const own = (): void => listener();
    watchers.add(own);
    return () => {
      watchers.delete(own);
      if (watchers.size === 0 && this.listeners.get(key) === watchers) {
        this.listeners.delete(key);
        this.cells.delete(key);
      }
    };
  }
}

/** Derives a cell that notifies only when the selected value changes. It never unsubscribes from `whole`. */
export function cellOf<S, T>(whole: Cell<S>, read: (state: S) => T): Cell<T> {
  const cells = new Cells(() => read(whole.getState()));
  whole.subscribe((state, before) => void (Object.is(read(state), read(before)) || cells.tell([''])));
  return cells.cell('');
}
