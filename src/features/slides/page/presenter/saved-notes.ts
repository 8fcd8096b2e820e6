import { createStore } from 'zustand/vanilla';
import { StoredWork } from '../../../../app/state/storage/stored-work.ts';

const KEY = 'kubeglass.notes';

/** Both texts, unless one already contains the other. */
const joined = (one: string, other: string): string =>
  one.includes(other) ? one : other.includes(one) ? other : `${one}\n\n${other}`;

/** Adds a backup's notes to the stored ones. Returns undefined for other work. */
export const mergeNotes = (key: string, stored: string, restored: string): string | undefined =>
  key === KEY ? joined(stored, restored) : undefined;

/** The presenter's own notes. What was typed in another window is added to them, never overwritten. */
export class SavedNotes {
  private readonly stored = new StoredWork(KEY, {
    isWork: (text) => text.trim() !== '',
    keep: (other) => this.state.setState(({ text }) => ({ text: joined(text, other) })),
  });
  readonly state = createStore<{ text: string; hasFailed: boolean }>()(() => ({
    text: this.stored.read() ?? '',
    hasFailed: false,
  }));

  edit(text: string): void {
    this.state.setState({ text });
    this.state.setState({ hasFailed: this.stored.write(() => this.state.getState().text) === 'failed' });
  }

  /** Shows what another window stored, unless that would replace unsaved notes. */
  follow({ key }: StorageEvent): void {
    if (key === KEY && !this.state.getState().hasFailed) this.state.setState({ text: this.stored.read() ?? '' });
  }
}
