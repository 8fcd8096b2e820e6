import { navigate } from '../../../app/state/index.ts';
import type { FileSource } from '../../../app/ui/dropped-files.ts';

/** Opens the import dialog, which starts reading the files if there are any. */
export const openImport = (files?: readonly FileSource[]): void =>
  navigate({ dialog: 'import', droppedFiles: files?.length ? files : null });
