import { useRef, useState, type DragEvent } from 'react';
import { MAX_FILE_BYTES } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { fileText, notTextMessage } from '../../panels/files/file-text.ts';
import { pageState } from '../../state/index.ts';
import { Button } from '../../ui/Button.tsx';
import { openSources } from '../files/drop-target.ts';
import { openFile } from '../files/open-file.ts';
import { claimFiles } from '../../panels/files/claim-files.ts';

/** Imports a session, lesson, scenario or manifest file from a file picker or a drop, and shows any errors. */
export function ImportFile({ onOpened }: { readonly onOpened: () => void }) {
  const { t } = useTexts('sessions');
  const input = useRef<HTMLInputElement>(null);
  const [over, setOver] = useState(false);
  const [problem, setProblem] = useState<string>();
  const open = async (files: readonly File[]): Promise<void> => {
    const [file] = files;
    if (!file || (await claimFiles(files))) return;
    if (/\.gz$/i.test(file.name)) return openSources([file]);
    if (file.size > MAX_FILE_BYTES) return setProblem(t('large', { file: file.name, limit: '48 MiB' }));
    const read = await fileText(file);
    if (read.problem) return setProblem(notTextMessage(read.problem, file.name));
    const refusal = await openFile(file.name, read.text, 'cluster');
    if (refusal !== undefined) return setProblem(refusal);
    // The file may have opened a dialog of its own.
    if (pageState.getState().dialog === 'sessions') onOpened();
  };
  const drop = (event: DragEvent): void => {
    event.preventDefault();
    setOver(false);
    void open([...event.dataTransfer.files]);
  };
  return (
    <div
      className="sessions__import"
      data-over={over || undefined}
      onDragOver={(event) => (event.preventDefault(), setOver(true))}
      onDragLeave={() => setOver(false)}
      onDrop={drop}
    >
      <Button onClick={() => input.current?.click()}>{t('import')}</Button>
      <span>{t('importHint')}</span>
      <input
        ref={input}
        type="file"
        accept=".json,.yaml,.yml,.gz,.md,.markdown,.txt"
        hidden
        onChange={({ target }) => {
          void open([...target.files!]);
          // Otherwise, choosing the same file again does nothing.
          target.value = '';
        }}
      />
      {problem !== undefined && (
        <p className="sessions__problem" role="alert">
          {problem}
        </p>
      )}
    </div>
  );
}
