import { useEffect } from 'react';
import { dialogTakesFiles, leaveDropZone } from '../../../../app/shell/files/usePageDrop.ts';
import { lazyAction } from '../../../../app/ui/lazy.tsx';
import { openLessonFiles } from '../editor/pick.ts';
import { isLessonText } from '../../../../protocol/teaching/lesson-text.ts';

const openLesson = lazyAction(() => import('../editor/open.ts').then((module) => module.openLesson));
const offerLesson = lazyAction(() => import('../editor/open.ts').then((module) => module.offerLesson));

/** Takes Markdown files and their images, unless there are manifests among them, such as a README.md next to YAML files. */
function takeFiles(event: Event, transfer: DataTransfer | null): boolean {
  const all = [...(transfer?.files ?? [])];
  const files = all.filter(({ name }) => /\.md$/i.test(name));
  if (files.length === 0 || all.some(({ name }) => /\.(ya?ml|json)$/i.test(name))) return false;
  event.preventDefault();
  event.stopPropagation();
  void openLessonFiles([...files, ...all.filter(({ type }) => type.startsWith('image/'))]);
  return true;
}

function onDrop(event: DragEvent): void {
  // The shell's listener comes first, and takes what is dropped on the terminal.
  if (!event.defaultPrevented && !dialogTakesFiles() && takeFiles(event, event.dataTransfer)) leaveDropZone(event);
}

function onPaste(event: ClipboardEvent): void {
  if (dialogTakesFiles()) return;
  const text = event.clipboardData?.getData('text/plain') ?? '';
  if (takeFiles(event, event.clipboardData) || !isLessonText(text)) return;
  const field = (event.target as Partial<Element>).closest?.('input, textarea, [contenteditable="true"]');
  if (field && !field.closest('.manifest')) return;
  event.preventDefault();
  event.stopPropagation();
  void (field ? offerLesson(text) : openLesson(text));
}

/** Opens a lesson that is dropped on the page or pasted outside a text field. */
export function useLessonInput(): void {
  useEffect(() => {
    addEventListener('drop', onDrop, true);
    addEventListener('paste', onPaste, true);
    return () => {
      removeEventListener('drop', onDrop, true);
      removeEventListener('paste', onPaste, true);
    };
  }, []);
}
