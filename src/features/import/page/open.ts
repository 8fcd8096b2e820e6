import { hasLesson, pageState, setPage, store } from '../../../app/state/index.ts';
import type { FileSource } from '../../../app/ui/dropped-files.ts';

/** Opens the import dialog, which starts reading the files if there are any. */
export const openImport = (files?: readonly FileSource[]): void =>
  setPage({ dialog: 'import', droppedFiles: files?.length ? files : null });

/** In a lesson, a class, a presentation or an embedded page, files are meant for the cluster that is open. */
export function isGuided(): boolean {
  const { activity, isInClass, options } = store();
  return hasLesson(activity.current) || pageState.getState().presenting || isInClass || options.embedded === true;
}
