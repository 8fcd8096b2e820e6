import { useState, type DragEvent } from 'react';
import { useTexts } from '../i18n/index.ts';
import { store } from '../state/index.ts';
import { type FileSource, holdsFiles, sourcesOf } from '../ui/dropped-files.ts';
import { openFiles } from './files/drop-target.ts';
import { openImport } from '../../features/import/page/open.ts';
import { useOpenFile } from './useOpenFile.ts';

/** Handles files dropped on the stage: applies or opens a single file, and imports or copies several. */
export function useFileDrop() {
  const { t } = useTexts('panels');
  const openFile = useOpenFile();
  const [over, setOver] = useState(false);
  const apply = async (sources: readonly FileSource[]): Promise<void> => {
    if (sources.length > 1) return openFiles(sources);
    const name = sources[0]?.name ?? '';
    if (/\.gz$/i.test(name)) return openImport(sources);
    const dropped = await (await import('../panels/manifest/dropped.ts')).readDropped(sources);
    if ('refusal' in dropped && dropped.refusal === 'tooLarge') openImport(sources);
    else if ('refusal' in dropped)
      store().tell({
        tone: 'error',
        key: 'refused',
        params: { message: t(`manifest.${dropped.refusal}`, dropped.params) },
      });
    else {
      const message = await openFile(name, dropped.manifest, 'objects');
      if (message !== undefined) store().tell({ tone: 'error', key: 'refused', params: { message } });
    }
  };
  const handlers = {
    onDragOver: (event: DragEvent) => {
      if (!holdsFiles(event.dataTransfer)) return;
      event.preventDefault();
      setOver(true);
    },
    onDragLeave: ({ currentTarget, relatedTarget }: DragEvent) =>
      void (currentTarget.contains(relatedTarget as Node | null) || setOver(false)),
    onDrop: (event: DragEvent) => {
      if (!holdsFiles(event.dataTransfer)) return;
      event.preventDefault();
      setOver(false);
      void apply(sourcesOf(event.dataTransfer));
    },
  };
  return { over, handlers };
}
