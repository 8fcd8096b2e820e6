import type { Listener, ProgramIo, ProgramMain } from '../../contracts/programs.ts';
import { kubeglassNote, ignoredSettingsNote, splitNames, type Support } from '../../contracts/support.ts';
import type { ImageProgram, ProgramCall } from './image.ts';
import { unsimulatedCommand } from './unsimulated-command.ts';

type Setting = readonly [name: string, value: string];

/** What a server's program does with its command line, and where else the real one finds settings. */
export interface ServerCommand {
  readonly support: Support;
  /** The line that it prints for `--version`, and for the first argument `flags`. */
  readonly version?: { readonly line: string; readonly flags?: string };
  /** Other arguments with which the real program does something else than serve. */
  readonly commands?: string;
  /** Its configuration, in which each line starts with the name of a setting. */
  readonly configuration?: (call: ProgramCall) => readonly (string | undefined)[];
  /** Environment variables that the real program reads. */
  readonly variables?: string;
  /** Where the official image keeps a PID file or a socket. `needsRoot` means that only root may write there. */
  readonly runDirectory?: { readonly path: string; readonly needsRoot?: boolean };
  /** Whatever else it ignores, in the words of the note. */
  readonly ignored?: (call: ProgramCall) => readonly string[];
}

/** The flags of a command line, each with what follows its `=`, or else with the next word unless that's a flag. */
const flagsIn = (words: readonly string[]): Setting[] =>
  words.flatMap((word, i) => {
    const [, name, value] = /^(-(?:[A-Z]|[a-z](?=\d))|--?[a-zA-Z][\w.-]*)[= ]?(.+)?$/s.exec(word) ?? [];
    return name ? [[name, value ?? (words[i + 1]?.startsWith('-') === false ? words[i + 1] : '')] as const] : [];
  });

/** The value of a Go program's flag, which may have one dash or two. It's '' if the flag has none. */
export const flagValue = (words: readonly string[], name: string): string | undefined =>
  flagsIn(words).findLast(([flag]) => keyOf(flag) === name)?.[1];

/** Whether a Go program's Boolean flag is on. */
export const isFlagSet = (words: readonly string[], name: string): boolean =>
  (flagValue(words, name) ?? 'false') !== 'false';

const keyOf = (name: string): string =>
  name.replace(/^-+/, '').replace(/^.{2,}/, (long) => long.toLowerCase().replaceAll('_', '-'));

/** The name as written, of each setting that has no effect. */
function ignoredIn(call: ProgramCall, { support, configuration, variables, ignored }: ServerCommand): string[] {
  const isIgnored = (key: string, value: string): boolean =>
    [key, `${key}=${value}`, key.replace(/\.[^.]+\./, '.NAME.')].every((one) => support.check(one).note);
  const lines = (configuration?.(call) ?? []).join('\n').matchAll(/^[ \t]*<?([a-zA-Z][\w.-]*)[ \t=:]*(\S*)/gm);
  const settings = [...flagsIn(call.words), ...[...lines].map(([, name, value]): Setting => [name, value])];
  return [
    ...settings.flatMap(([name, value]) => (isIgnored(keyOf(name), value) ? name : [])),
    ...splitNames(variables).filter((name) => call.variables.get(name) && isIgnored(name, call.variables.get(name)!)),
    ...(ignored?.(call) ?? []),
  ];
}

function runDirectoryNote({ files, spec, identity }: ProgramIo, { runDirectory }: ServerCommand): string | undefined {
  if (!runDirectory || spec.image.includes('bitnami')) return undefined;
  const { path, needsRoot } = runDirectory;
  if ([path, `/var${path}`].some((one) => files.isVolume(`${one}/file`))) return undefined;
  if (!files.space('/').isReadOnly && !(needsRoot && identity().uid !== 0)) return undefined;
  return kubeglassNote(
    `with its default settings, the real server would exit, because it can't write to ${path}. Mount an emptyDir there.`,
  );
}

/** Wraps a server, so that it starts only if it's asked to, and has a note on the settings that it ignores. */
export const serverProgram =
  (command: ServerCommand, serve: ImageProgram): ImageProgram =>
  (call) =>
    call.io.spec.leniency?.omitsServerNotes ? serve(call) : runChecked(call, command, serve);

function* runChecked(call: ProgramCall, command: ServerCommand, serve: ImageProgram): ProgramMain {
  const [{ words, io }, { version, commands }] = [call, command];
  if (version && ['--version', ...splitNames(version.flags)].includes(words[1]))
    return (call.out(`${version.line}\n`), 0);
  const others = ['--help', '-help', '--version', '-version', ...splitNames(commands)];
  const other = words.slice(1).find((word) => others.includes(word) || (word === '-h' && words.length === 2));
  if (other !== undefined) return unsimulatedCommand(call, `${words[0]} ${other}`);
  const notes = [
    runDirectoryNote(io, command) ?? [],
    ignoredSettingsNote(command.support.declaration.title, ignoredIn(call, command)) ?? [],
  ].flat();
  if (notes.length === 0) return yield* serve(call);
  for (const note of notes) io.note(note);
  const listen = (listener: Listener) => io.listen({ ...listener, notes: [...notes, ...(listener.notes ?? [])] });
  return yield* serve({ ...call, io: { ...io, listen } });
}
