import type { SessionFile } from '../../../protocol/index.ts';
import { runImport } from '../logic/index.ts';
import type { ImportOptions } from '../logic/types.ts';

/** The session that importing a manifest opens. Throws if the import is refused. */
export function importedSession(text: string, options?: ImportOptions): SessionFile {
  const result = runImport([{ path: 'app.yaml', text }], options);
  if ('code' in result) throw new Error(`The import was refused: ${result.code}`);
  return result.session;
}
