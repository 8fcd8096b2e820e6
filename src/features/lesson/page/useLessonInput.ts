import { useEffect } from 'react';
import { pageState } from '../../../app/state/index.ts';
import { takeHomeDrop } from '../../../app/shell/files/drop-target.ts';

const opener = () => import('./editor/open.ts');

/** Takes Markdown files, unless there are manifests among them, such as a README.md next to YAML files. */
function takeFiles(event: Event, transfer: DataTransfer | null): boolean {
  const all = [...(transfer?.files ?? [])];
  const files = all.filter(({ name }) => /\.md$/i.test(name));
  if (files.length === 0 || all.some(({ name }) => /\.(ya?ml|json)$/i.test(name))) return false;
  event.preventDefault();
  event.stopPropagation();
  void opener().then(({ openLessonFiles }) => openLessonFiles(files));
  return true;
}

/** These dialogs take whatever is dropped or pasted. */
const isInDialog = (): boolean => ['homework', 'import'].includes(pageState.getState().dialog ?? '');

function onDrop(event: DragEvent): void {
  if (isInDialog()) return;
  // The drop zone under the pointer doesn't get this drop, so tell it to remove its highlight.
  if (takeHomeDrop(event) || takeFiles(event, event.dataTransfer))
    event.target?.dispatchEvent(new MouseEvent('dragleave', { bubbles: true }));
}

function onPaste(event: ClipboardEvent): void {
  if (isInDialog()) return;
  const text = event.clipboardData?.getData('text/plain') ?? '';
  if (takeFiles(event, event.clipboardData) || !/^\s*---/.test(text) || !/^kubeglass:/m.test(text)) return;
  const field = (event.target as Partial<Element>).closest?.('input, textarea, [contenteditable="true"]');
  if (field && !field.closest('.manifest')) return;
  event.preventDefault();
  event.stopPropagation();
  void opener().then(({ offerLesson, openLesson }) => (field ? offerLesson(text) : openLesson(text)));
}

/** Allows dropping files anywhere, and keeps the browser from leaving the page to show one. */
const allowFiles = (event: DragEvent): void =>
  void (event.dataTransfer?.types.includes('Files') && event.preventDefault());

/** Opens a lesson that is dropped on the page or pasted outside a text field, and passes on dropped folders. */
export function useLessonInput(): void {
  useEffect(() => {
    addEventListener('drop', onDrop, true);
    addEventListener('paste', onPaste, true);
    addEventListener('dragover', allowFiles);
    addEventListener('drop', allowFiles);
    return () => {
      removeEventListener('drop', onDrop, true);
      removeEventListener('paste', onPaste, true);
      removeEventListener('dragover', allowFiles);
      removeEventListener('drop', allowFiles);
    };
  }, []);
}
