import type { Notice } from '../notices/notices.ts';

type Message = Pick<Notice, 'key' | 'download'> & Partial<Pick<Notice, 'params'>>;

/** Tells the user once that some work isn't being saved, and takes the warning back when it is saved again. */
export class StorageWarning {
  private readonly tell: (notice: Omit<Notice, 'id'>) => void;
  private shown: AbortController | undefined;

  constructor(tell: (notice: Omit<Notice, 'id'>) => void) {
    this.tell = tell;
  }

  /** Call this after every attempt to save. */
  report(hasFailed: boolean, message: Message): void {
    if (!hasFailed) return this.clear();
    if (this.shown) return;
    this.shown = new AbortController();
    this.tell({ tone: 'error', params: {}, ...message, unsaved: this.shown.signal });
  }

  clear(): void {
    this.shown?.abort();
    this.shown = undefined;
  }
}
