/** Where a class is saved without `--data`: in `SETTINGS/DATE-ID`, below the user's folder for classes. */
import { hash, randomBytes } from 'node:crypto';
import { globSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import envPaths from 'env-paths';
import type { ServeOptions } from '../options.ts';
import { DataDirectory } from './data-directory.ts';

export const classesFolder = (): string =>
  resolve(process.env['KUBEGLASS_DATA_HOME'] || envPaths('kubeglass', { suffix: '' }).data, 'classes');

/** Classes whose clusters were described by the same flags share a folder. */
const settingsName = (flags: object): string =>
  Object.keys(flags).length === 0 ? 'default' : hash('sha256', JSON.stringify(flags)).slice(0, 8);

function lastUsed(folder: string, settings: string): string | undefined {
  const journals = globSync(`${settings}/*/journal`, { cwd: folder }).map((path) => join(folder, path));
  const [latest] = journals.sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs);
  return latest && dirname(latest);
}

/** Opens the most recently used class with the same cluster flags, or a new one. `note` is for the startup message. */
export function openClass(folder: string, options: ServeOptions): { data: DataDirectory; note: string } {
  const settings = settingsName(options.data!.clusterFlags);
  const same = lastUsed(folder, settings);
  const note = 'The next start continues this class. To start a new one and keep this one, add --new-class';
  let reason = same ? 'is kept' : 'has other cluster options';
  try {
    if (same && !options.data!.isNewClass) return { data: new DataDirectory(same, options), note };
  } catch (error) {
    reason = `can't be opened (${(error as Error).message.replace('--data ', '')})`;
  }
  const earlier = same ?? lastUsed(folder, '*');
  const kept = earlier ? `The earlier class ${reason}. To continue it, use --class --data "${earlier}"\n` : '';
  const name = `${Temporal.Now.plainDateISO().toString()}-${randomBytes(3).toString('hex')}`;
  return { data: new DataDirectory(join(folder, settings, name), options), note: kept + note };
}
