import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { View } from '../../tests/browser/visit.ts';
import { root } from '../setup.mjs';
import { shopActions } from './shop-actions.ts';

export const USAGE = `Usage: npm run storyboard -- ID [OPTIONS]

  ID               A lesson's ID, "opening", "lecture" or a filmstrip's ID
  --size WxH       The window's size (default: 1280x720)
  --language LANG  en or ko (default: en)
  --out DIR        Where to save the images (default: storyboards/ID-SIZE-LANG)
  --no-build       Use dist/ even if the sources have changed
  --dist DIR       Use the build in this folder; implies --no-build

A filmstrip shows one action in the demo shop, with a frame for every 200 ms of real time.

  ID               ${Object.keys(shopActions).join(', ')}
  --stage-only     Crop the frames to the stage
  --from S         Leave out the frames before this many seconds after the action
  --to S           Stop filming this many seconds after the action`;

export interface Options extends Pick<View, 'size' | 'language'> {
  readonly id: string;
  /** An absolute path. */
  readonly folder: string;
  readonly builds: boolean;
  /** The absolute path of a build to use instead of dist/. */
  readonly dist: string | undefined;
  readonly isStageOnly: boolean;
  /** The part of a filmstrip to keep, in real time since the action. `toMs` may be `Infinity`. */
  readonly fromMs: number;
  readonly toMs: number;
}

const flags = {
  size: { type: 'string', default: '1280x720' },
  language: { type: 'string', default: 'en' },
  out: { type: 'string' },
  'no-build': { type: 'boolean', default: false },
  dist: { type: 'string' },
  'stage-only': { type: 'boolean' },
  from: { type: 'string' },
  to: { type: 'string' },
} as const;

/** Throws an error that says which argument is wrong. `--out` and `--dist` are relative to `workingFolder`. */
export function readOptions(args: string[], ids: readonly string[], workingFolder: string): Options {
  const { values, positionals } = parseArgs({ args, options: flags, allowPositionals: true });
  const [{ size, language, out, dist }, [id]] = [values, positionals];
  if (id === undefined || positionals.length > 1) throw new Error(`Give exactly one ID.\n\n${USAGE}`);
  if (!ids.includes(id)) throw new Error(`Unknown ID "${id}". Use one of these: ${ids.join(', ')}`);
  if (language !== 'en' && language !== 'ko') throw new Error(`--language must be en or ko, not "${language}".`);
  if (out === '') throw new Error('--out needs a folder.');
  if (dist === '') throw new Error('--dist needs a folder.');
  const misplaced = (['stage-only', 'from', 'to'] as const).find((name) => name in values && !(id in shopActions));
  if (misplaced) throw new Error(`--${misplaced} works only for a filmstrip: ${Object.keys(shopActions).join(', ')}`);
  const folder = out ? resolve(workingFolder, out) : join(root, 'storyboards', `${id}-${size}-${language}`);
  return {
    id,
    size: readSize(size),
    language,
    folder,
    builds: !values['no-build'] && !dist,
    dist: dist && resolve(workingFolder, dist),
    isStageOnly: values['stage-only'] ?? false,
    ...readRange(values.from, values.to),
  };
}

function readRange(from: string | undefined, to: string | undefined): Pick<Options, 'fromMs' | 'toMs'> {
  const [fromMs, toMs] = [readTimeMs('--from', from) ?? 0, readTimeMs('--to', to) ?? Infinity];
  if (fromMs > toMs) throw new Error("--from can't be later than --to.");
  return { fromMs, toMs };
}

function readTimeMs(flag: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  if (/^\d*\.?\d+$/.test(text)) return Math.round(Number(text) * 1_000);
  throw new Error(`${flag} must be a number of seconds, such as 2.5, not "${text}".`);
}

function readSize(text: string): View['size'] {
  const [width = 0, height = 0] = /^\d+x\d+$/.test(text) ? text.split('x').map(Number) : [];
  if ([width, height].every((px) => px >= 240 && px <= 4096)) return { width, height };
  throw new Error(`--size must look like 1024x768, with both numbers from 240 to 4096, not "${text}".`);
}
