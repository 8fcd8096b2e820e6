import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { View } from '../../tests/browser/visit.ts';
import { root } from '../setup.mjs';

export const USAGE = `Usage: npm run storyboard -- ID [OPTIONS]

  ID               A lesson's ID, "opening" or "lecture"
  --size WxH       The window's size (default: 1280x720)
  --language LANG  en or ko (default: en)
  --out DIR        Where to save the images (default: storyboards/ID-SIZE-LANG)
  --no-build       Use dist/ even if the sources have changed`;

export interface Options extends Pick<View, 'size' | 'language'> {
  readonly id: string;
  /** An absolute path. */
  readonly folder: string;
  readonly builds: boolean;
}

const flags = {
  size: { type: 'string', default: '1280x720' },
  language: { type: 'string', default: 'en' },
  out: { type: 'string' },
  'no-build': { type: 'boolean', default: false },
} as const;

/** Throws an error that says which argument is wrong. `--out` is relative to `workingFolder`. */
export function readOptions(args: string[], ids: readonly string[], workingFolder: string): Options {
  const { values, positionals } = parseArgs({ args, options: flags, allowPositionals: true });
  const [{ size, language, out }, [id]] = [values, positionals];
  if (id === undefined || positionals.length > 1) throw new Error(`Give exactly one ID.\n\n${USAGE}`);
  if (!ids.includes(id)) throw new Error(`Unknown ID "${id}". Use one of these: ${ids.join(', ')}`);
  if (language !== 'en' && language !== 'ko') throw new Error(`--language must be en or ko, not "${language}".`);
  if (out === '') throw new Error('--out needs a folder.');
  const folder = out ? resolve(workingFolder, out) : join(root, 'storyboards', `${id}-${size}-${language}`);
  return { id, size: readSize(size), language, folder, builds: !values['no-build'] };
}

function readSize(text: string): View['size'] {
  const [width = 0, height = 0] = /^\d+x\d+$/.test(text) ? text.split('x').map(Number) : [];
  if ([width, height].every((px) => px >= 240 && px <= 4096)) return { width, height };
  throw new Error(`--size must look like 1024x768, with both numbers from 240 to 4096, not "${text}".`);
}
