// What was typed into an open editor. A replay opens the editor again, but the log only has the texts that were saved.
import type { OutputRecord } from '../../../protocol/index.ts';
import { keep, kept, store } from '../../state/index.ts';

const KEY = 'kubeglass.editors';
/** An editor that is never closed leaves its text behind, so only the latest ones are kept. */
const MAX_EDITS = 20;
/** A reloaded tab finds its own text, and a new tab the one that any tab typed last. */
const SCOPES = ['tab', 'local'] as const;

function editsIn(scope: (typeof SCOPES)[number]): Map<string, unknown> {
  try {
    return new Map(JSON.parse(kept(KEY, scope) ?? '[]') as [string, unknown][]);
  } catch {
    return new Map();
  }
}

/** Identifies an `editor` record in every replay of its session. */
export const editId = ({ terminal, edit, atUs, file }: OutputRecord): string =>
  JSON.stringify([store().session.file.seed, terminal, edit, atUs, file]);

export const unsavedEdit = (id: string): string | undefined =>
  SCOPES.map((scope) => editsIn(scope).get(id)).find((text) => typeof text === 'string');

/** Stores an editor's text, or forgets it if `text` is undefined. */
export function keepEdit(id: string, text: string | undefined): void {
  for (const scope of SCOPES) {
    const edits = editsIn(scope);
    edits.delete(id);
    if (text !== undefined) edits.set(id, text);
    keep(KEY, edits.size === 0 ? undefined : JSON.stringify([...edits].slice(-MAX_EDITS)), scope);
  }
}
