import { Readline } from 'xterm-readline';
import { History } from 'xterm-readline/lib/history.js';
import { keep, kept } from '../../state/storage/local-storage.ts';

/** The library's own key, which is why it has no prefix. */
const KEY = 'history';

/** The stored lines, newest first. */
function storedLines(): string[] {
  try {
    const lines: unknown = JSON.parse(kept(KEY) ?? '[]');
    return Array.isArray(lines) ? lines.filter((line) => typeof line === 'string') : [];
  } catch {
    return [];
  }
}

// The library uses localStorage directly, even in its constructor, and throws if storage is blocked or full.
History.prototype.restoreFromLocalStorage = function (this: History): void {
  this.entries = storedLines();
};
History.prototype.saveToLocalStorage = function (this: History): void {
  // Other tabs add lines too.
  const lines = new Set([...this.entries.slice(0, 1), ...storedLines()]);
  keep(KEY, JSON.stringify([...lines].slice(0, this.maxEntries)));
};

/** Whether the editor is still drawing its prompt, which takes several writes and then empties the line. */
export const isDrawingPrompt = (editor: Readline): boolean => editor['printingPrompt'] as boolean;

/** Creates a line editor that works without storage. */
export const createLineEditor = (): Readline => new Readline();
