import { BoundedCache, getOrInsert } from '../../protocol/collections.ts';
import type { ProgramDescription, ProgramSpec } from '../contracts/programs.ts';
import { hollowProgram, listenerOf, pretending } from './hollow.ts';
import { accountsOf } from './images/accounts.ts';
import { ENTRYPOINT, imageOf, toolOf } from './images/find.ts';
import type { Appetite, Image } from './images/image.ts';
import { toolsModule } from './lazy.ts';
import { execInContainer } from './load-program.ts';
import { commandFile } from './shell/command-file.ts';
import { runInContainer } from './shell/container-shell.ts';
import { baseName } from './shell/world.ts';
import { catalogName } from './images/contents.ts';
import { notFound } from '../contracts/exec-error.ts';

const MAX_DESCRIBED = 2_000;
const described = new BoundedCache<string, ProgramDescription>(MAX_DESCRIBED);

/**
 * Returns the description of the program for a container's image and command. Identical containers share one
 * description. Differs: containers run simulated programs from a catalog instead of real binaries, with a small shell
 * for images such as busybox. Each request uses a fixed amount of CPU time that depends on the image.
 */
export function runProgram(spec: ProgramSpec): ProgramDescription {
  const pretended = spec.hollow ? hollowProgram(spec) : undefined;
  if (pretended) return pretended;
  const key = [
    spec.hollow ? 'hollow' : spec.leniency?.ignoresCgroups ? 'fixed' : 'real',
    spec.leniency?.guessesImageContents ? 'guessed' : 'checked',
    spec.image,
    String(spec.command.length),
    ...spec.command,
    ...spec.args,
  ].join('\n');
  return getOrInsert(described, key, () => find(spec));
}

/** The resource usage of a shell or a shell tool. */
const small: Appetite = { memoryBytes: 1_048_576, cpuMillicores: 1 };

function find(spec: ProgramSpec): ProgramDescription {
  const { command, args, hollow, leniency } = spec;
  const name = catalogName(spec);
  const image = imageOf(name);
  const isStrict = !leniency?.guessesImageContents;
  const byImage = command.length === 0 && !(isStrict && image.takesCommand && /^[^-]/.test(args[0] ?? ''));
  const rest = args.length > 0 || !byImage ? args : (image.cmd ?? []);
  const words = [...(byImage ? (image.entrypoint ?? []) : command), ...rest];
  const { files, env } = image;
  const lacksCommand =
    isStrict && !byImage && image.isBare && toolsModule.get().isSystemProgram(words[0]) && !toolOf(words[0], name);
  const daemon = lacksCommand || image.daemon?.isCalled?.(words) === false ? undefined : image.daemon;
  const needs = image.needs && runsServer(image, words) ? image.needs : small;
  const fixed = typeof needs === 'function' ? needs(words) : needs;
  const appetite = hollow || leniency?.ignoresCgroups ? fixed : initialAppetite(image, words);
  const called = byImage && image.prepare ? [ENTRYPOINT, ...words] : words;
  const isFound = (byImage && image.prepare) || (image.daemon && !lacksCommand);
  const mayBeScript = !byImage && !hollow && !daemon && (/\/|\.\w+$/.test(words[0]) || !toolOf(words[0], name));
  const brings = {
    files: new Map(Object.entries({ ...accountsOf(name), ...files })),
    ...(env ? { env: Object.entries(env).map(([key, value]) => ({ name: key, value })) } : {}),
  };
  if (hollow && needs !== small)
    return { ...pretending, ...appetite, ...brings, requestCpuUs: 0, pretends: (io) => listenerOf(io, called) };
  const startError = isFound || toolOf(words[0], name) ? undefined : notFound(words[0]);
  return {
    main: (io) => runInContainer(io, called),
    ports: daemon?.ports ?? [],
    anyPort: hollow,
    // Process 1 of a container has no default action for SIGTERM: a shell without a trap waits for SIGKILL.
    onTerminate: hollow ? { exitCode: 0, afterUs: 0 } : daemon?.terminate,
    exec: execInContainer,
    readsFiles: !hollow && readsFiles(name, words, byImage),
    ...appetite,
    ...(daemon ? { daemon: daemon.name } : {}),
    ...(startError ? { startError } : {}),
    ...(mayBeScript
      ? { checkCommand: (io) => (commandFile(io, words[0]) === undefined ? startError : undefined) }
      : {}),
    words,
    isUnknownImage: image.isUnknown,
    ...brings,
  };
}

/** What a container uses from its start. A program whose needs depend on its arguments accounts for them as it runs. */
function initialAppetite(image: Image, words: readonly string[]): Appetite & Pick<ProgramDescription, 'serverBytes'> {
  const { needs } = image;
  if (typeof needs !== 'object') return small;
  if (
    runsServer(
      image,
      words.map((word) => word.replace(/\bpython\b/, 'python3')),
    )
  )
    return needs;
  return { ...needs, ...small, serverBytes: Math.max(0, needs.memoryBytes - small.memoryBytes) };
}

/** Whether the program may read its container's files. Scripts and tools do, but servers and `sleep` don't. */
function readsFiles(name: string, [word]: readonly string[], byImage: boolean): boolean {
  const { prepare, otherwise, daemon, programs } = imageOf(name);
  const begins = baseName(word ?? '');
  if (/^((ba|a|da|z)?sh|kubectl)$|\.sh$/.test(begins) || daemon?.readsFiles) return true;
  return begins !== 'sleep' && !otherwise && !daemon && !(byImage && prepare) && !Object.hasOwn(programs ?? {}, begins);
}

/** Whether words start the image's server, or mention it in a script. */
function runsServer({ entrypoint, cmd, otherwise, programs }: Image, words: readonly string[]): boolean {
  const text = words.join(' ');
  const own = [...(entrypoint ?? cmd ?? []).slice(0, 1), ...Object.keys(programs ?? {}).slice(0, 1)];
  return otherwise !== undefined || [...own, 'docker-entrypoint.sh'].some((name) => mentions(text, baseName(name)));
}

const mentions = (text: string, name: string): boolean => text.split(/[\s;&|/()"']+/).includes(name);
