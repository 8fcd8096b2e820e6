import { readDropped } from '../../panels/files/dropped.ts';
import { store } from '../../state/index.ts';
import type { FileSource } from '../../ui/dropped-files.ts';
import { openFiles, openSources } from './drop-target.ts';
import { openFile } from './open-file.ts';
import { claimFiles } from '../../panels/files/claim-files.ts';

const refuse = (message: string): void => store().tell({ tone: 'error', key: 'refused', params: { message } });

/** Applies or opens a single file that was dropped on the stage, and imports or copies several. */
export async function openDropped(sources: readonly FileSource[]): Promise<void> {
  if (await claimFiles(sources)) return;
  if (sources.length > 1) return openFiles(sources);
  const name = sources[0]?.name ?? '';
  if (/\.t?gz$/i.test(name)) return openSources(sources);
  const dropped = await readDropped(sources);
  if ('refusal' in dropped) return dropped.isTooLarge ? openSources(sources) : refuse(dropped.refusal);
  const message = await openFile(name, dropped.manifest, 'objects');
  if (message !== undefined) refuse(message);
}
