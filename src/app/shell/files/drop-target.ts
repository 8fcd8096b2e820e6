import { hasLesson, navigate, pageState, store } from '../../state/index.ts';
import { type FileSource, isFolder, sourcesOf } from '../../ui/dropped-files.ts';
import { contributions } from '../../feature-api/index.ts';

/** Opens the dialog that copies files to the terminal's home directory, and starts the copy. */
export const copyToHome = (droppedFiles: readonly FileSource[]): void => navigate({ dialog: 'files', droppedFiles });

/** In a lesson, a class, a presentation or an embedded page, files are meant for the cluster that is open. */
export function isGuided(): boolean {
  const { activity, isInClass, options } = store();
  return hasLesson(activity.current) || pageState.getState().presenting || isInClass || options.embedded === true;
}

/** Passes files that can't be applied as they are to the feature that opens them. Without one, copies them. */
export const openSources = (sources: readonly FileSource[]): void =>
  (contributions('files').find((handlers) => handlers.openSources)?.openSources ?? copyToHome)(sources);

/** Opens a folder or several files, or copies them if they're for the cluster that is open. */
export const openFiles = (sources: readonly FileSource[]): void => (isGuided() ? copyToHome : openSources)(sources);

/**
 * Takes anything that is dropped on the terminal or the copy dialog, and a folder anywhere but the Manifest panel.
 * Another open dialog is never replaced. Returns whether it took the drop.
 */
export function takeHomeDrop(event: DragEvent): boolean {
  const sources = event.dataTransfer ? sourcesOf(event.dataTransfer) : [];
  const isIn = (selector: string): boolean => Boolean((event.target as Partial<Element>).closest?.(selector));
  const isWanted = document.querySelector('.dialog__veil')
    ? pageState.getState().dialog === 'files'
    : isIn('.shells') || (sources.some(isFolder) && !isIn('.manifest'));
  if (!isWanted || sources.length === 0) return false;
  event.preventDefault();
  event.stopPropagation();
  if (isIn('.shells') || pageState.getState().dialog === 'files') copyToHome(sources);
  else openFiles(sources);
  return true;
}
