import { isViewName } from '../../../protocol/teaching/views.ts';
import type { Destination } from '../../state/navigation/navigation.ts';

/** Something that can be open beside the view, and that the browser's Back and Forward buttons close and open. */
export interface PlacePart {
  readonly name: string;
  /** It lies over the page. Closing it removes the entry that opening it added, so Back doesn't open it again. */
  readonly isOverlay?: boolean;
  /** Whether opening an overlay adds an entry, given what it showed before. By default it does. */
  readonly addsEntry?: (before: string | undefined) => boolean;
  /** The stores that `read` depends on. */
  readonly sources: () => readonly { subscribe(listener: () => void): () => void }[];
  /** What is open, or undefined if nothing is. */
  readonly read: () => string | undefined;
  /** Opens what `read` returned earlier, if that is still possible, or closes the part. It must not undo a command. */
  readonly show: (value: string | undefined) => unknown;
  /** Called after a reload with what was open, before any cluster is. Without it, the part stays as it starts. */
  readonly resume?: (value: string | undefined) => unknown;
}

/** Where the user is: the view, and what is open by the names of the parts. */
export interface Place {
  readonly view: Destination;
  readonly open: Readonly<Record<string, string | undefined>>;
}

/** The state of an entry in the browser's history. */
export interface Entry extends Place {
  /** Counted from the entry at which the visitor arrived. */
  readonly index: number;
  /** The overlay whose opening added the entry. */
  readonly overlay?: string | undefined;
}

const MODES: readonly unknown[] = ['stage', 'explore', 'text', 'platforms'] satisfies Destination['mode'][];

/** Returns undefined for an entry that a link added, or that another version wrote in a form that this one lacks. */
export function entryIn(state: unknown): Entry | undefined {
  const { index, view, open } = (state ?? {}) as Partial<Entry>;
  const isKnown = Number.isInteger(index) && open && isViewName(view?.view ?? '') && MODES.includes(view?.mode);
  return isKnown ? (state as Entry) : undefined;
}

export const isSameView = ({ view: a }: Place, { view: b }: Place): boolean => a.view === b.view && a.mode === b.mode;

/** The names of the parts that differ. */
export const changedParts = (a: Place, b: Place): string[] =>
  Object.keys({ ...a.open, ...b.open }).filter((name) => a.open[name] !== b.open[name]);

export const isSamePlace = (a: Place, b: Place): boolean =>
  isSameView(a, b) && a.view.subject === b.view.subject && changedParts(a, b).length === 0;
