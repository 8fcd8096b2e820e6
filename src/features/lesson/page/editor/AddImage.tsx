import { EditorView } from '@codemirror/view';
import { useEffect } from 'react';
import { translate, useTexts } from '../../../../app/i18n/index.ts';
import { FileButton } from '../../../../app/ui/FileButton.tsx';
import { IMAGE_FILE } from '../../logic/format/images.ts';
import { addImage, readImage } from './add-images.ts';
import { drafts } from './drafts.ts';
import { cursor } from './Source.tsx';
import { claimFiles } from '../../../../app/panels/files/claim-files.ts';

/** The end of the line after which an image can go: that of the cursor, but not in front matter or a code block. */
function placeIn(text: string, line: number): number {
  const lines = text.split('\n');
  const firstHeading = lines.findIndex((row) => row.startsWith('## '));
  const frontEnd = lines.findIndex((row, at) => at > 0 && row.trimEnd() === '---');
  const from = line - 1 <= frontEnd ? Math.max(frontEnd, firstHeading) : line - 1;
  let isInCode = false;
  const at = lines.findIndex((row, index) => {
    if (row.startsWith('```') && index > frontEnd) isInCode = !isInCode;
    return index >= from && !isInCode;
  });
  return at < 0 ? text.length : lines.slice(0, at + 1).join('\n').length;
}

/** Inserts the Markdown for an image, and selects its description for the author to replace. */
function insert(view: EditorView, name: string): void {
  const text = view.state.doc.toString();
  const from = placeIn(text, cursor.getState().line);
  const alt = name.replace(IMAGE_FILE, '');
  const before = text[from - 1] === '\n' ? '\n![' : '\n\n![';
  const anchor = from + before.length;
  view.dispatch({
    changes: { from, insert: `${before}${alt}](${name})${text.startsWith('\n\n', from) ? '' : '\n'}` },
    selection: { anchor, head: anchor + alt.length },
    scrollIntoView: true,
  });
  view.focus();
}

async function addFiles(files: readonly File[], onMessage: (text: string) => void): Promise<void> {
  if (await claimFiles(files)) return;
  const messages: string[] = [];
  for (const file of files) {
    const bytes = await readImage(file);
    const editor = document.querySelector<HTMLElement>('.lesson-editor__source');
    const view = editor && EditorView.findFromDOM(editor);
    if (!view) return onMessage(translate('lessonEditor')('image.noText'));
    const { source, translation } = drafts;
    const [draft, other] = cursor.getState().file === 'source' ? [source, translation] : [translation, source];
    const added = addImage(draft.text, other.text, file, bytes);
    draft.edit(added.source);
    if (added.newName !== undefined) insert(view, added.newName);
    messages.push(added.message);
  }
  onMessage(messages.join(' '));
}

/** The button that adds images. While it's shown, so does pasting or dropping them. */
export function AddImage({ onMessage }: { readonly onMessage: (text: string) => void }) {
  const { t } = useTexts('lessonEditor');
  useEffect(() => {
    const take = (event: Event, transfer: DataTransfer | null): void => {
      const files = [...(transfer?.files ?? [])].filter(
        ({ name, type }) => type.startsWith('image/') || IMAGE_FILE.test(name),
      );
      // A word processor copies text together with a picture of it.
      const isText = event.type === 'paste' && transfer?.types.includes('text/html') && transfer.getData('text/plain');
      if (event.defaultPrevented || files.length === 0 || isText) return;
      event.preventDefault();
      event.stopPropagation();
      void addFiles(files, onMessage);
    };
    const onDrop = (event: DragEvent): void => take(event, event.dataTransfer);
    const onPaste = (event: ClipboardEvent): void => take(event, event.clipboardData);
    document.addEventListener('drop', onDrop, true);
    document.addEventListener('paste', onPaste, true);
    return () => {
      document.removeEventListener('drop', onDrop, true);
      document.removeEventListener('paste', onPaste, true);
    };
  }, [onMessage]);
  return (
    <FileButton
      label={t('image.add')}
      accept=".png,.jpg,.jpeg,.gif,.webp,.svg"
      onFiles={(files) => void addFiles(files, onMessage)}
    />
  );
}
