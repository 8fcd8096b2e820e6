import { useEffect } from 'react';
import { findDialog } from '../../feature-api/index.ts';
import { pageState } from '../../state/index.ts';
import { takeHomeDrop } from './drop-target.ts';
import { claimFiles } from '../../panels/files/claim-files.ts';

/** Whether the open dialog takes whatever is dropped or pasted. */
export const dialogTakesFiles = (): boolean => findDialog(pageState.getState().dialog)?.takesFiles === true;

/** Tells the drop zone under the pointer, which doesn't get a drop that was taken, to remove its highlight. */
export const leaveDropZone = (event: DragEvent): void =>
  void event.target?.dispatchEvent(new MouseEvent('dragleave', { bubbles: true }));

function onDrop(event: DragEvent): void {
  if (!dialogTakesFiles() && takeHomeDrop(event)) leaveDropZone(event);
}

/** Keeps the browser from leaving the page to show a file. */
const allowFiles = (event: DragEvent): void =>
  void (event.dataTransfer?.types.includes('Files') && event.preventDefault());

/** Handles a drop outside every drop zone. */
function onStrayDrop(event: DragEvent): void {
  if (!event.defaultPrevented && !dialogTakesFiles()) void claimFiles([...(event.dataTransfer?.files ?? [])]);
  allowFiles(event);
}

/** Allows dropping files anywhere, and takes folders and the files that are meant for the terminal. */
export function usePageDrop(): void {
  useEffect(() => {
    addEventListener('drop', onDrop, true);
    addEventListener('dragover', allowFiles);
    addEventListener('drop', onStrayDrop);
    return () => {
      removeEventListener('drop', onDrop, true);
      removeEventListener('dragover', allowFiles);
      removeEventListener('drop', onStrayDrop);
    };
  }, []);
}
