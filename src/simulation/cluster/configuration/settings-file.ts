import { tryYaml } from '../../../yaml/index.ts';
import type { ProgramIo } from '../../contracts/programs.ts';
import type { Support } from '../../contracts/support.ts';
import { klog, noSuchFile, StartError } from './messages.ts';

/** Values as text, by paths such as `ipvs.scheduler`. Those that are empty or zero are left out. */
export type Settings = ReadonlyMap<string, string>;

function settingsIn(value: unknown, path = ''): [string, string][] {
  if (typeof value === 'object' && value !== null && !Array.isArray(value))
    return Object.entries(value).flatMap(([key, inner]) => settingsIn(inner, path ? `${path}.${key}` : key));
  const text = typeof value === 'string' ? value : JSON.stringify(value ?? null);
  return /^(|0s?|false|null|\[\])$/.test(text) ? [] : [[path, text]];
}

/** Reads a component's `--config` file, and reports its unknown and unsimulated fields. Throws `StartError`. */
export function readSettingsFile(
  path: string,
  support: Support,
  io: ProgramIo,
  onNote: (note: string) => void,
): Settings {
  const text = io.files.read(path);
  if (text === undefined) throw new StartError(`failed complete: ${noSuchFile(path)}`);
  const read = tryYaml(text);
  if ('error' in read) throw new StartError(`failed complete: failed to decode: ${read.error.message}`);
  const settings = new Map(settingsIn(read.value));
  const names = [...settings.keys()];
  for (const name of support.undeclared(names)) {
    const error = `"strict decoding error: unknown field \\"${name}\\""`;
    io.print(
      klog(io.nowUs(), 'W', 'options.go:532', `"Using lenient decoding as strict decoding failed" err=${error}`),
    );
  }
  for (const note of support.notes(names)) onNote(note);
  return settings;
}
