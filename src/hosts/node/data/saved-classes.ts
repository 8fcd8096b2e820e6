/** Where a class is saved without `--data`: in `SETTINGS/DATE-ID`, below the user's folder for classes. */
import { createHash, randomBytes } from 'node:crypto';
import { globSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import envPaths from 'env-paths';
import type { ServeOptions } from '../options.ts';
import { DataDirectory } from './data-directory.ts';
import { InUseError } from './lock.ts';

export const classesFolder = (): string =>
  resolve(process.env['KUBEGLASS_DATA_HOME'] || envPaths('kubeglass', { suffix: '' }).data, 'classes');

/** Classes whose clusters were described by the same flags share a folder. */
function settingsName(flags: object): string {
  if (Object.keys(flags).length === 0) return 'default';
  return createHash('sha256').update(JSON.stringify(flags)).digest('hex').slice(0, 8);
}

function lastUsed(folder: string, pattern: string): string | undefined {
  const journals = globSync(`${pattern}/journal`, { cwd: folder }).map((path) => join(folder, path));
  const [latest] = journals.sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs);
  return latest && dirname(latest);
}

/** Opens the most recently used class with the same cluster flags, or a new one. `note` is for the startup message. */
export function openClass(folder: string, options: ServeOptions): { data: DataDirectory; note: string } {
  const { clusterFlags, isNew } = options.data!;
  const settings = settingsName(clusterFlags);
  const same = lastUsed(folder, `${settings}/*`);
  if (same && !isNew)
    try {
      return {
        data: new DataDirectory(same, options),
        note: 'To start a new class and keep this one, add --new-class',
      };
    } catch (error) {
      if (!((error as Error).cause instanceof InUseError)) throw error;
    }
  const earlier = same ?? lastUsed(folder, '*/*');
  const name = `${Temporal.Now.plainDateISO().toString()}-${randomBytes(3).toString('hex')}`;
  const data = new DataDirectory(join(folder, settings, name), options);
  const next = 'The next start continues this class. To start a new one instead, add --new-class';
  if (!earlier) return { data, note: next };
  const reason = !same ? 'has other cluster options' : isNew ? 'is kept' : 'is in use by another server';
  return { data, note: `The earlier class ${reason}. To continue that one, use --class --data "${earlier}"\n${next}` };
}
