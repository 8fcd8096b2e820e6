import type { ProgramIo } from '../../contracts/programs.ts';
import { BINARY } from '../tools/systems.ts';
import { type Files, normal, type World } from './world.ts';

export const DEFAULT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** Returns the path of the script that a command names. A name without a slash is looked up in `searchPath`. */
export function findScript(files: Files, name: string, folder: string, searchPath: string): string | undefined {
  const candidates = name.includes('/') ? [name] : searchPath.split(':').map((one) => `${one || '.'}/${name}`);
  return candidates.map((one) => normal(one, folder)).find((path) => files.read(path)?.startsWith(BINARY) === false);
}

/** Returns the path of the script that the runtime starts for a command, or undefined if it isn't a script. */
export function commandFile({ files, spec }: ProgramIo, name: string): string | undefined {
  if (spec.leniency?.findsNoScripts) return undefined;
  const searchPath = spec.env.findLast((variable) => variable.name === 'PATH')?.value ?? DEFAULT_PATH;
  return findScript(files, name, spec.workingDir ?? '/', searchPath);
}

/**
 * Returns why the kernel can't run a script. Unlike a shell, it needs a `#!` line, and takes the carriage return of a
 * Windows line ending as part of the interpreter's name.
 */
export function execProblem(world: World, path: string): string | undefined {
  const [, interpreter] = /^#![ \t]*([^ \t\n]+)/.exec(world.files.read(path) ?? '') ?? [];
  if (interpreter === undefined) return 'exec format error';
  return !interpreter.endsWith('\r') && world.find(interpreter) ? undefined : 'no such file or directory';
}
