import { regexpModule } from '../apimachinery/regexp/lazy.ts';
import type { ProgramIo, ProgramMain, ProgramSpec } from '../contracts/programs.ts';
import type { Process } from '../engine/index.ts';
import { imageOf, isBasicImage, type toolOf } from './images/find.ts';
import { daemonsModule, imagesModule, programModules, toolsModule } from './lazy.ts';
import { runInContainer } from './shell/container-shell.ts';
import { catalogName } from './images/contents.ts';
import { notSimulatedNote } from '../contracts/support.ts';

/** Loads what `runProgram` needs to describe and start a container. Interpreters load when a script is run. */
export function* loadProgram(spec: ProgramSpec): Process<void> {
  const { command, args, hollow } = spec;
  const image = catalogName(spec);
  // On hollow nodes, `listenerOf` steps through a program outside the engine, where nothing can be loaded.
  if (hollow) for (const module of programModules) yield* module.load();
  // The opening cluster runs CoreDNS, which needs nothing else.
  else if (isBasicImage(image) && imageOf(image).daemon && command.length === 0) return;
  else if (!isBasicImage(image) || command.length + args.length > 0) yield* loadTools();
  if (imageOf(image).daemon === undefined) return;
  yield* daemonsModule.load();
  yield* regexpModule.load();
}

/** Runs an additional command in a container, for `kubectl exec`, a probe or a lifecycle hook. */
export function* execInContainer(command: readonly string[], io: ProgramIo, find?: typeof toolOf): ProgramMain {
  yield* loadTools();
  const { shellNote, otherwise } = imageOf(catalogName(io.spec));
  if (shellNote !== undefined && /(^|\/)(ba)?sh$/.test(command[0])) io.print(shellNote);
  return yield* runInContainer(otherwise ? withMissingFileNote(io) : io, command, find);
}

/** A placeholder has none of its image's files, so "No such file" may be false. */
function withMissingFileNote(io: ProgramIo): ProgramIo {
  const { write, writeError } = io;
  if (!write || !writeError) return io;
  const noting = (output: typeof write) => (text: string) => {
    output(text);
    if (!/No such file or directory|can't cd to|: (command )?not found/.test(text)) return;
    const path = text.match(/(?<=[\s'])\/[^\s':]*/g)?.at(-1) ?? '/';
    if (!path.startsWith('/tmp/') && !io.files.isVolume(path))
      io.note(notSimulatedNote(io.spec.image, "this container has none of the real image's own files"));
  };
  return { ...io, write: noting(write), writeError: noting(writeError) };
}

/** The tools need the images because a package manager can install another image's programs. */
function* loadTools(): Process<void> {
  yield* toolsModule.load();
  yield* imagesModule.load();
}
