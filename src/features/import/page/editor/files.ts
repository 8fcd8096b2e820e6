// The editor's files. Only this tab stores their exact text, and `draft` gets a copy without Secret values.
import { createStore } from 'zustand/vanilla';
import { translate } from '../../../../app/i18n/index.ts';
import { Draft } from '../../../../app/state/storage/draft.ts';
import { keep, kept, store } from '../../../../app/state/index.ts';
import { unsavedWork } from '../../../../app/state/storage/stored-work.ts';
import type { FileSource } from '../../../../app/ui/dropped-files.ts';
import { memoized } from '../../../../protocol/collections.ts';
import { excessOf } from '../../../../protocol/index.ts';
import { fnv1a32 } from '../../../../simulation/apimachinery/hash.ts';
import { expandedLength } from '../../logic/read.ts';
import { type ImportFile, isRendered } from '../../logic/types.ts';
import { type OutlineEntry, outlineOf } from '../../logic/user-files/outline.ts';
import { type StorableFile, storableFiles } from '../../logic/user-files/storable.ts';
import type { Skipped } from '../read-input.ts';
import { bundleOf, filesIn } from './bundle.ts';

/** A longer file runs, but isn't shown or saved, because parsing it would block the page. In characters. */
export const MAX_SHOWN_LENGTH = 1_000_000;
const SAVE_AFTER_MS = 400;

export interface OwnFiles {
  /** One for each tab. There are none until a chart or a kustomization has been rendered. */
  readonly files: readonly StorableFile[];
  /** The files of a chart or a kustomization, and what they were read from. They're never stored. */
  readonly sources?: { readonly files: readonly ImportFile[]; readonly dropped: readonly FileSource[] } | undefined;
  readonly skipped?: readonly Skipped[];
  /** The path of the open tab. By default, it's the first. */
  readonly active?: string;
  /** Why the stored text isn't the latest. `lost`: it wasn't when the page was last closed. */
  readonly unsaved?: 'invalid' | 'large' | 'lost' | undefined;
}

export const draft = new Draft('kubeglass.own-yaml', '', (notice) => store().tell(notice), 'app.yaml');

export const ownFiles = createStore<OwnFiles>()(() => {
  try {
    return JSON.parse(kept('kubeglass.own-yaml.typed', 'tab') ?? '') as OwnFiles;
  } catch {
    return {
      files: filesIn(draft.text),
      unsaved: kept('kubeglass.own-yaml.behind') === undefined ? undefined : 'lost',
    };
  }
});

export const isShowable = memoized(({ text }: ImportFile) => text.length <= MAX_SHOWN_LENGTH && !excessOf(text));
const outlineOfFile = memoized((file: ImportFile) => (isShowable(file) ? outlineOf(file) : []));
export const outlineOfAll = memoized((files: readonly ImportFile[]): OutlineEntry[] => files.flatMap(outlineOfFile));

const isLarge = (files: readonly ImportFile[]): boolean =>
  !files.every(isShowable) || expandedLength(files) > MAX_SHOWN_LENGTH;

/** The files without Secret values. Undefined if they're too large, or are invalid and may hold a Secret. */
export const withoutSecrets = memoized((files: readonly ImportFile[]) =>
  isLarge(files) ? undefined : storableFiles(files),
);

export const isBlank = ({ files, sources }: OwnFiles): boolean =>
  !sources && files.every(({ text }) => text.trim() === '');

/** The files in `changed` replace those with their paths, or are added. */
export const merged = <File extends ImportFile>(files: readonly File[], changed: readonly File[]): File[] => [
  ...new Map([...files, ...changed].map((file) => [file.path, file])).values(),
];

/** What an import gets. */
export const inputOf = ({ files, sources }: OwnFiles): readonly ImportFile[] =>
  sources
    ? merged(
        sources.files,
        files.filter(({ path }) => !isRendered(path)),
      )
    : files;

let saving: ReturnType<typeof setTimeout> | undefined;

/** Stores the last change now, if it's still waiting. */
export function saveFiles(): void {
  if (saving === undefined) return;
  clearTimeout(saving);
  saving = undefined;
  const { files, active } = ownFiles.getState();
  const storable = withoutSecrets(files);
  const unsaved = storable ? undefined : isLarge(files) ? 'large' : 'invalid';
  // After a reload, the draft can be another tab's text, which this tab never showed.
  const isOwn = [undefined, String(fnv1a32(draft.text))].includes(kept('kubeglass.own-yaml.seen', 'tab'));
  if (!isOwn && draft.isWork) draft.addEarlier(draft.text);
  if (storable) draft.edit(bundleOf(storable));
  const typed = isBlank({ files }) ? undefined : JSON.stringify({ files, active, unsaved });
  if (!keep('kubeglass.own-yaml.typed', typed, 'tab')) keep('kubeglass.own-yaml.typed', undefined, 'tab');
  keep('kubeglass.own-yaml.seen', String(fnv1a32(draft.text)), 'tab');
  keep('kubeglass.own-yaml.behind', storable ? undefined : '');
  ownFiles.setState({ unsaved });
}

// This outlasts the editor, because its text does.
addEventListener('beforeunload', (event) => {
  saveFiles();
  const { unsaved } = ownFiles.getState();
  if (unsaved === 'invalid' || unsaved === 'large' || 'kubeglass.own-yaml' in unsavedWork.getState())
    event.preventDefault();
});

export function changeFiles(changes: Partial<OwnFiles>): void {
  ownFiles.setState(changes);
  clearTimeout(saving);
  saving = setTimeout(saveFiles, SAVE_AFTER_MS);
}

export function editFile(path: string, text: string): void {
  const { files } = ownFiles.getState();
  const file = files.find((one) => one.path === path);
  if (!file || file.text === text) return;
  const isRedacted = file.isRedacted && /placeholder|cGxhY2Vob2xkZXI/.test(text);
  changeFiles({ files: merged(files, [{ ...file, text, isRedacted }]) });
}

export function addFile(): void {
  const { files } = ownFiles.getState();
  const paths = Array.from({ length: files.length + 1 }, (_, index) => `file-${index + 2}.yaml`);
  const path = paths.find((one) => !files.some((file) => file.path === one))!;
  changeFiles({ files: [...files, { path, text: '', isChosen: true }], active: path });
}

/** Puts other files in the editor. The user's own become an earlier draft, and Undo brings them back whole. */
export function replaceFiles(next: OwnFiles, isExample = false): void {
  saveFiles();
  const before = ownFiles.getState();
  const isWork = !isBlank(before) && (draft.isWork || before.unsaved !== undefined);
  const isSame = bundleOf(before.files) === bundleOf(next.files);
  if (draft.isWork && !isSame) draft.addEarlier(draft.text);
  if (isExample) draft.markAsExample(bundleOf(withoutSecrets(next.files)!));
  changeFiles({ sources: undefined, skipped: [], ...next });
  saveFiles();
  if (!isWork || isSame) return;
  const params = { message: translate('ownYaml')('replaced') };
  store().forget((notice) => notice.params['message'] === params.message);
  store().tell({ tone: 'info', key: 'refused', params, action: { label: 'undo', run: () => replaceFiles(before) } });
}
