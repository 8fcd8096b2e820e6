import { createStore, type StoreApi } from 'zustand/vanilla';
import { excessOf } from '../../../protocol/index.ts';
import { beforeReplacing, type WorkKind } from '../session/index.ts';
import { keep, kept } from './local-storage.ts';
import type { Notice } from '../notices/notices.ts';
import type { DraftKey, WorkKey } from './storage-keys.ts';
import { StorageWarning } from './storage-warning.ts';
import { StoredWork, unsavedWork, workKeys, workText, writeWork } from './stored-work.ts';

/** In characters. Longer texts would use up the five million or so that a browser gives a site. */
const MAX_STORED = 1_000_000;

/** A text that was replaced in the editor. */
export interface EarlierDraft {
  /** Its key in localStorage. */
  readonly id: WorkKey;
  /** Wall-clock time. */
  readonly savedAtMs: number;
  readonly text: string;
}

export interface DraftState {
  readonly text: string;
  /** The latest first. There is no limit: a draft leaves the list only when the user opens it. */
  readonly earlier: readonly EarlierDraft[];
}

/** The text of an editor. It survives a reload, and whatever replaces it first moves it to a list of earlier drafts. */
export class Draft {
  readonly state: StoreApi<DraftState>;
  private readonly key: DraftKey;
  private readonly fileName: string;
  private readonly stored: StoredWork;
  private readonly tell: (notice: Omit<Notice, 'id'>) => void;
  private readonly kind: WorkKind<string>;
  /** The text that the user didn't write: the initial one, or the example that this page opened last. */
  private example: string;
  private readonly warning: StorageWarning;
  private hasFailed = false;

  /** `key` is the localStorage key of the text, and the prefix of the other keys. */
  constructor(key: DraftKey, initial: string, tell: (notice: Omit<Notice, 'id'>) => void, fileName = 'draft.yaml') {
    this.key = key;
    this.fileName = fileName;
    this.tell = tell;
    this.warning = new StorageWarning(tell);
    this.example = initial;
    this.kind = {
      isWork: (text) => text.trim() !== '' && ![initial, this.example, kept(`${key}.example`)].includes(text),
      keep: (text) => this.addEarlier(text),
    };
    this.stored = new StoredWork(key, this.kind, MAX_STORED);
    this.state = createStore<DraftState>()(() => {
      const text = this.stored.read();
      // Ignore a text that exceeds the editor's limits, or the panel could never open again.
      return { text: text === undefined || excessOf(text) ? initial : text, earlier: this.readEarlier() };
    });
  }

  get text(): string {
    return this.state.getState().text;
  }

  /** Whether the user wrote or opened the text. */
  get isWork(): boolean {
    return this.kind.isWork(this.text);
  }

  /** The user changed the text. */
  edit(text: string): void {
    if (text === this.text) return;
    this.state.setState({ text });
    this.store();
  }

  /** Puts another text in the editor. An `example` can be opened again at any time, so it isn't kept in turn. */
  replace(text: string, source: 'example' | 'file'): void {
    const previous = this.text;
    const wasKept = text !== previous && beforeReplacing(previous, this.kind);
    if (source === 'example') this.markAsExample(text);
    this.edit(text);
    if (!wasKept) return;
    const run = (): void => this.restore(previous);
    this.tell({ tone: 'info', key: 'draft-kept', params: {}, action: { label: 'undo', run } });
  }

  /** Declares that a text exists elsewhere, so that it can be replaced without being kept. */
  markAsExample(text: string): void {
    this.example = text;
    if (text.length <= MAX_STORED) keep(`${this.key}.example`, text);
  }

  /** Moves an earlier draft back into the editor. */
  restore(text: string): void {
    if (text !== this.text) beforeReplacing(this.text, this.kind);
    this.state.setState({ text });
    // It leaves the list only once it is stored as the editor's text.
    if (!this.store()) return;
    for (const draft of this.readEarlier()) if (draft.text === text) writeWork(draft.id, undefined);
    this.refresh();
  }

  /** Reads the earlier drafts again, because other tabs add to them. */
  refresh(): void {
    this.state.setState({ earlier: this.readEarlier() });
  }

  /** Adds a text to the earlier drafts, unless it is one already. */
  addEarlier(text: string): void {
    if (!this.readEarlier().some((draft) => draft.text === text)) writeWork(newEarlierKey(this.key), text, MAX_STORED);
    this.refresh();
    this.warn();
  }

  private store(): boolean {
    const isStored = this.stored.write(() => this.text) === 'stored';
    this.hasFailed = !isStored;
    if (isStored) for (const { id, text } of this.unsavedEarlier()) writeWork(id, text, MAX_STORED);
    this.warn();
    return isStored;
  }

  private readEarlier(): readonly EarlierDraft[] {
    const prefix = `${this.key}.earlier.`;
    return workKeys()
      .filter((id) => id.startsWith(prefix))
      .map((id) => ({ id, savedAtMs: parseInt(id.slice(prefix.length), 10), text: workText(id) ?? '' }))
      .sort((a, b) => b.savedAtMs - a.savedAtMs);
  }

  private unsavedEarlier(): readonly EarlierDraft[] {
    return this.state.getState().earlier.filter(({ id }) => id in unsavedWork.getState());
  }

  private warn(): void {
    const unsaved = (): string | undefined =>
      this.hasFailed && this.isWork ? this.text : this.unsavedEarlier()[0]?.text;
    const download = { name: this.fileName, content: () => unsaved() ?? this.text };
    this.warning.report(unsaved() !== undefined, { key: 'draft-not-saved', download });
  }
}

/** Each earlier draft has a key of its own, so that two tabs never rewrite the same list. */
export const newEarlierKey = (key: DraftKey): WorkKey =>
  `${key}.earlier.${Date.now()}.${Math.random().toString(36).slice(2, 8)}`;
