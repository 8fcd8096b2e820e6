import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { Excess } from '../../../protocol/index.ts';
import { translate } from '../../i18n/index.ts';
import { notTextMessage } from '../../panels/files/file-text.ts';
import { MAX_ENTRIES, readFiles, type ReadFiles, type SkippedFile } from '../../panels/files/read-files.ts';
import { pageState, store } from '../../state/index.ts';
import type { FileSource } from '../../ui/dropped-files.ts';
import { labFilesFirst } from './copy-order.ts';
import { isLessonText } from '../../../protocol/teaching/lesson-text.ts';

/** In the units that the dialog shows. A session's log has room for about four full copies. */
export const LIMITS = { fileMb: 1, totalMb: 4, files: 5_000 } as const;

/** The paths of a copy, by what happened to them. `skipped` also has the reason, as text for the user. */
export interface Report {
  readonly created: string[];
  readonly overwritten: string[];
  readonly unchanged: string[];
  readonly skipped: { readonly path: string; readonly reason: string }[];
  /** The copied files that look like Kubernetes manifests. */
  readonly manifests: string[];
}

/** `message` is shown above the buttons that choose files. */
export type Copy =
  | { readonly phase: 'choosing'; readonly message?: string }
  | { readonly phase: 'reading'; readonly done: number }
  | { readonly phase: 'copying' }
  | { readonly phase: 'done'; readonly report: Report; readonly message?: string };

const isManifest = ({ path, text }: ReadFiles['files'][number]): boolean =>
  /\.(ya?ml|json)$/i.test(path) &&
  !/(^|\/)kustomization\.ya?ml$/.test(path) &&
  !(/(^|\/)templates\//.test(path) && text.includes('{{')) &&
  /\bapiVersion"?:/.test(text) &&
  /\bkind"?:/.test(text);

/** `stdout` is that of `write-files`: one line per file. */
function reportOf({ files, skipped }: ReadFiles, stdout: string): Report {
  const explain = ({ path, reason, problem }: SkippedFile) => ({
    path,
    reason: reason === 'binary' ? notTextMessage(problem!) : translate('homeFiles')(`reasons.${reason}`, LIMITS),
  });
  const report: Report = { created: [], overwritten: [], unchanged: [], skipped: skipped.map(explain), manifests: [] };
  const lines = stdout.split('\n');
  for (const [i, file] of files.entries()) {
    const outcome = lines[i]!.slice(file.path.length + ': '.length);
    if (outcome === 'created' || outcome === 'overwritten' || outcome === 'unchanged') {
      report[outcome].push(file.path);
      if (isManifest(file)) report.manifests.push(file.path);
    } else report.skipped.push({ path: file.path, reason: outcome });
  }
  return report;
}

async function copyFiles(sources: readonly FileSource[], signal: AbortSignal, show: (copy: Copy) => void) {
  const t = translate('homeFiles');
  show({ phase: 'reading', done: 0 });
  const read = await readFiles(sources, {
    maxFileBytes: LIMITS.fileMb * 1e6,
    maxTotalBytes: LIMITS.totalMb * 1e6,
    maxFiles: LIMITS.files,
    keepsArchives: true,
    order: labFilesFirst,
    signal,
    onProgress: (done) => show({ phase: 'reading', done }),
  });
  signal.throwIfAborted();
  if (!read)
    return show({ phase: 'choosing', message: t('tooManyEntries', { entries: MAX_ENTRIES.toLocaleString('en-US') }) });
  if (read.files.length + read.skipped.length === 0) return show({ phase: 'choosing', message: t('empty') });
  if (read.files.length === 0) return show({ phase: 'done', report: reportOf(read, '') });
  show({ phase: 'copying' });
  const { stdout, stderr } = await store().act({ type: 'write-files', files: read.files });
  if (stdout === '') throw new Error(stderr);
  const lesson = read.files.find(({ text }) => isLessonText(text));
  show({
    phase: 'done',
    report: reportOf(read, stdout),
    ...(lesson && { message: t('lesson', { file: lesson.path }) }),
  });
}

/** Copies `pageState.droppedFiles` to the home directory. Unmounting cancels a copy that is still reading files. */
export function useCopy() {
  const sources = useStore(pageState, (state) => state.droppedFiles);
  const [copy, setCopy] = useState<Copy>({ phase: 'choosing' });
  useEffect(() => {
    if (!sources) return;
    const controller = new AbortController();
    const show = (next: Copy): void => void (controller.signal.aborted || setCopy(next));
    copyFiles(sources, controller.signal, show).catch((error: Error) => {
      const reason = error instanceof Excess ? translate('notices')(`excess.${error.reason}`) : error.message;
      show({ phase: 'choosing', message: translate('homeFiles')('failed', { reason }) });
    });
    return () => controller.abort();
  }, [sources]);
  const undo = async (report: Report): Promise<void> => {
    const t = translate('homeFiles');
    setCopy({ phase: 'choosing' });
    // In a shared cluster, somebody else may have run a command since.
    const { commands } = await store().session.whole();
    if (commands.at(-1)?.command.type !== 'write-files')
      return setCopy({ phase: 'done', report, message: t('cannotUndo') });
    const done = (): void => setCopy({ phase: 'choosing', message: t('undone') });
    const keep = (): void => setCopy({ phase: 'done', report });
    await store().branches.undo().ended({ done, canceled: keep, failed: keep });
  };
  return { copy, undo };
}
