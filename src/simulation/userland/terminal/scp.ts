import type { Process } from '../../engine/index.ts';
import { baseName, type Files, normal } from '../shell/world.ts';
import type { Tool, ToolCall } from '../tools/call.ts';
import { optionsOf } from '../tools/options.ts';

/** The files of a cluster machine that ssh has reached. */
type FilesOn = (name: string) => Files;

interface Location {
  readonly files: Files;
  /** Absolute. */
  readonly path: string;
}

/**
 * `scp [[USER@]MACHINE:]FILE… [[USER@]MACHINE:]TARGET`.
 * Differs: `scp` copies only files, not directories, and shows no progress.
 */
export const scpTool = (filesOn: FilesOn): Tool =>
  function* (call) {
    const fail = (message: string): number => (call.err(`scp: ${message}\n`), 1);
    const { options, rest } = optionsOf(call.words, 'io');
    const unknown = [...options.keys()].find((name) => !/^[ioq]$/.test(name));
    if (unknown) return fail(`Kubeglass doesn't simulate the option "${unknown}". Copy files by name, without it.`);
    if (rest.length < 2) return (call.err('usage: scp [[user@]machine:]file ... [[user@]machine:]target\n'), 1);
    const targetName = rest.at(-1)!;
    const target = yield* locate(call, filesOn, targetName);
    if (typeof target === 'number') return target;
    const isDirectory = target.files.list(target.path) !== undefined;
    if (!isDirectory && (rest.length > 2 || targetName.endsWith('/'))) return fail(`${targetName}: Not a directory`);
    let exitCode = 0;
    for (const name of rest.slice(0, -1)) {
      const source = yield* locate(call, filesOn, name);
      if (typeof source === 'number') return source;
      const problem = copy(
        source,
        isDirectory ? { ...target, path: normal(baseName(source.path), target.path) } : target,
      );
      if (problem !== undefined) exitCode = fail(problem);
    }
    return exitCode;
  };

/** Where an argument points, or the exit code of ssh if its machine can't be reached. */
function* locate(call: ToolCall, filesOn: FilesOn, argument: string): Process<Location | number> {
  const [, machine, path] = /^(?:[^@:/]+@)?([^:/]+):(.*)$/s.exec(argument) ?? [];
  if (machine === undefined) return { files: call.files, path: call.path(argument) };
  const exitCode = yield* call.call(['ssh', machine, 'true']);
  return exitCode || { files: filesOn(machine), path: normal(path.replace(/^~(?=\/|$)/, '/root') || '.', '/root') };
}

/** Returns the problem, or undefined if the file was copied. */
function copy(source: Location, target: Location): string | undefined {
  const text = source.files.read(source.path);
  if (text === undefined)
    return `${source.path}: ${source.files.list(source.path) ? 'not a regular file' : 'No such file or directory'}`;
  const problem = target.files.write(target.path, text, false);
  return problem && `${target.path}: ${problem}`;
}
