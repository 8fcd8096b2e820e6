// What was typed into an open editor. A replay opens the editor again, but the log only has the texts that were saved.
import type { OutputRecord } from '../../../protocol/index.ts';
import { translate, type Language } from '../../i18n/index.ts';
import { keep, kept, store } from '../../state/index.ts';
import { StorageWarning } from '../../state/storage/storage-warning.ts';
import { StoredWork, workText } from '../../state/storage/stored-work.ts';

const KEY = 'kubeglass.editors';
/** An editor that is never closed leaves its text behind, so only the latest ones are kept. */
const MAX_EDITS = 20;

// Each write starts from what is stored, so it already has the other tabs' texts.
const stored = new StoredWork(KEY, { isAhead: () => false });
const warning = new StorageWarning((notice) => void (store().options.embedded || store().tell(notice)));

function editsIn(text = '[]'): Map<string, unknown> {
  try {
    return new Map(JSON.parse(text) as [string, unknown][]);
  } catch {
    return new Map();
  }
}

/** Identifies an `editor` record in every replay of its session. */
export const editId = ({ terminal, edit, atUs, file }: OutputRecord): string =>
  JSON.stringify([store().session.file.seed, terminal, edit, atUs, file]);

/** A reloaded tab finds its own text, and a new tab the one that any tab typed last. */
export const unsavedEdit = (id: string): string | undefined =>
  [kept(KEY, 'tab'), workText(KEY)].map((all) => editsIn(all).get(id)).find((text) => typeof text === 'string');

function withEdit(all: string | undefined, id: string, text: string | undefined): string | undefined {
  const edits = editsIn(all);
  // A restore may have gone over the limit.
  const limit = Math.max(MAX_EDITS, edits.size);
  edits.delete(id);
  if (text !== undefined) edits.set(id, text);
  return edits.size === 0 ? undefined : JSON.stringify([...edits].slice(-limit));
}

/** Stores an editor's text, or forgets it if `text` is undefined. */
export function keepEdit(id: string, text: string | undefined): void {
  keep(KEY, withEdit(kept(KEY, 'tab'), id, text), 'tab');
  const all = withEdit(workText(KEY), id, text);
  if (all === undefined) stored.remove();
  warning.report(all !== undefined && stored.write(() => all) === 'failed', { key: 'work-not-saved' });
}

/** See `Feature.mergeWork`. Two different texts for the same editor can't be combined. */
export function mergeEdits(key: string, ownText: string, restoredText: string): string | undefined {
  if (key !== KEY) return undefined;
  const own = editsIn(ownText);
  const added = [...editsIn(restoredText)].filter(([id, text]) => own.get(id) !== text);
  return added.some(([id]) => own.has(id)) ? undefined : JSON.stringify([...own, ...added]);
}

/** See `Feature.describeWork`. */
export function describeEdits(key: string, text: string, language: Language) {
  if (key !== KEY) return undefined;
  const t = translate('backup', language);
  const edits = [...editsIn(text).values()];
  return {
    title: t('edits.title'),
    details: t('edits.details', { count: edits.length, length: edits.join('').length }),
    beforeSwitch: () => void keep(KEY, undefined, 'tab'),
  };
}
