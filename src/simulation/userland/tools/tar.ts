import { gzipContent, isGzip } from '../../apimachinery/gzip.ts';
import type { Process } from '../../engine/index.ts';
import { type ArchiveMember, packArchive } from '../../apimachinery/archive.ts';
import { readAll } from '../shell/streams.ts';
import { baseName, type Files, isDirectory, paddingOf, normal, parentOf } from '../shell/world.ts';
import type { ToolCall } from './call.ts';
import { optionsOf } from './options.ts';
import { NO_SPACE } from '../../contracts/no-space.ts';
import { type ArchiveProblem, unpackArchive } from '../../apimachinery/unpack-archive.ts';
import { refuses } from '../../contracts/leniency.ts';
import { gzipErrors } from './gzip.ts';
import { notSimulatedNote } from '../../contracts/support.ts';

const LONG_OPTIONS: ReadonlyMap<string, string> = new Map([
  ['create', 'c'],
  ['extract', 'x'],
  ['list', 't'],
  ['gzip', 'z'],
  ['verbose', 'v'],
  ['file', 'f'],
  ['directory', 'C'],
]);
/** The last ones are about times, owners and permissions, which archives don't keep here. */
const SUPPORTED = /^([cxtzvfC]|strip-components|[mpo]|no-same-owner)$/;

const archiveErrors: Readonly<Record<ArchiveProblem, string>> = {
  ...gzipErrors,
  short: 'short read',
  header: 'invalid tar header checksum',
};

interface TarRequest {
  readonly options: ReadonlyMap<string, string>;
  readonly paths: readonly string[];
  /** The absolute path of `-C`. */
  readonly folder: string;
  /** `-` for the standard input or output. */
  readonly file: string;
}

/**
 * Creates, lists and extracts archives, also for `kubectl cp`. The messages are BusyBox's.
 * Differs: `tar` keeps no times, owners, permissions or links, extracts nothing from a damaged archive,
 * and `tar -tv` lists only names.
 */
export function* tar(call: ToolCall): Process<number> {
  const given = optionsOf(withDashes(call.words), 'fC', ['file', 'directory', 'strip-components']);
  const options = new Map([...given.options].map(([name, value]) => [LONG_OPTIONS.get(name) ?? name, value]));
  const unknown = [...options.keys()].find((name) => !SUPPORTED.test(name));
  if (unknown !== undefined && refuses(call.world.leniency, 3))
    return fail(
      call,
      `${unknown.length > 1 ? '--' : '-'}${unknown} isn't simulated. Use -c, -t or -x with -f, -z, -C and -v.`,
    );
  if (['c', 't', 'x'].filter((mode) => options.has(mode)).length !== 1)
    return fail(call, 'specify one of -c (create), -t (list) and -x (extract)');
  if (!/^\d+$/.test(options.get('strip-components') ?? '0')) return fail(call, '--strip-components takes a number');
  const folder = call.path(options.get('C') ?? '.');
  if (!isDirectory(call.files, folder))
    return fail(call, `can't change directory to '${options.get('C')}': No such file or directory`);
  const request = { options, paths: given.rest, folder, file: options.get('f') ?? '-' };
  return options.has('c') ? create(call, request) : yield* read(call, request);
}

const fail = ({ err }: ToolCall, message: string): number => (err(`tar: ${message}\n`), 1);
const nameOf = ({ path, isDirectory }: ArchiveMember): string => `${path || '.'}${isDirectory ? '/' : ''}`;

/** In the old style, `tar cfz FILE`, the values of the first word's letters follow it in order. */
function withDashes(words: readonly string[]): readonly string[] {
  const [program, first = '', ...rest] = words;
  if (first.startsWith('-')) return words;
  const options = first.split('').flatMap((letter) => [`-${letter}`, ...rest.splice(0, Number('fC'.includes(letter)))]);
  return [program, ...options, ...rest];
}

function create(call: ToolCall, { options, paths, folder, file }: TarRequest): number {
  if (paths.length === 0) return fail(call, 'empty archive');
  // `kubectl cp` reads a container's two output streams as one, so a message would end up in the archive.
  const isQuiet = file === '-' && 'io' in call;
  const found = paths.map((path) =>
    membersAt(call.files, normal(path, folder), path.replace(/^(\/|\.\.\/)+|\/+$/g, '') || '.', call.path(file)),
  );
  const members = found.flatMap((some) => some ?? []);
  const archive = options.has('z') ? gzipContent(packArchive(members)) : packArchive(members);
  if (!isQuiet) {
    if (options.has('v')) for (const member of members) (file === '-' ? call.err : call.out)(`${nameOf(member)}\n`);
    for (const path of paths.filter((_, i) => !found[i])) fail(call, `${path}: No such file or directory`);
  }
  // Zeros compress to almost nothing.
  const padding = options.has('z') ? 0 : members.reduce((sum, member) => sum + (member.padding ?? 0), 0);
  if (file === '-') {
    call.out(archive);
    call.out.pad?.(padding);
  }
  const problem =
    file === '-'
      ? undefined
      : (call.files.write(call.path(file), archive, false) ?? call.files.pad?.(call.path(file), padding));
  return problem === undefined ? Number(found.includes(undefined)) : failWriting(call, file, problem);
}

function failWriting(call: ToolCall, name: string, problem: string): number {
  if (problem !== NO_SPACE) return fail(call, `can't open '${name}': ${problem}`);
  if (!call.world.isGnu) return fail(call, `write error: ${problem}`);
  fail(call, `${name}: Cannot write: ${problem}`);
  return 2;
}

/** Returns undefined if nothing is at `path`. The archive itself is left out. */
function membersAt(
  files: Files,
  path: string,
  name: string,
  archivePath: string,
): (ArchiveMember & { readonly padding?: number })[] | undefined {
  if (files.denial?.(path, 'r') !== undefined) return undefined;
  const content = files.read(path);
  if (content !== undefined)
    return path === archivePath ? [] : [{ path: name, isDirectory: false, content, padding: paddingOf(files, path) }];
  const inside = files.list(path)?.flatMap((entry) => {
    const child = normal(entry, path);
    if (files.linkOf?.(child) !== undefined && isDirectory(files, child)) return [];
    return membersAt(files, child, `${name}/${baseName(child)}`, archivePath) ?? [];
  });
  return inside && [{ path: name, isDirectory: true, content: '' }, ...inside];
}

function* read(call: ToolCall, request: TarRequest): Process<number> {
  const { options, paths, file } = request;
  if (file === '-' && call.input.isTerminal) return fail(call, 'name the archive with -f FILE');
  const text = file === '-' ? yield* readAll(call.input) : call.files.read(call.path(file));
  if (text === undefined) return fail(call, `can't open '${file}': No such file or directory`);
  if (options.has('z') && !isGzip(text)) return fail(call, 'invalid magic');
  const { members, skipped, problem: damage } = unpackArchive(text, call.world.leniency);
  if (text === '' || damage) return fail(call, archiveErrors[damage ?? 'short']);
  for (const path of skipped)
    call.err(`${notSimulatedNote('a link or device in an archive', `${path} was left out`)}\n`);
  const isBelow = ({ path }: ArchiveMember, wanted: string): boolean =>
    `/${path}/`.startsWith(normal(wanted, '/').replace(/\/?$/, '/'));
  for (const member of members) {
    if (paths.length > 0 && !paths.some((path) => isBelow(member, path))) continue;
    if (options.has('t') || options.has('v')) call.out(`${nameOf(member)}\n`);
    const problem = options.has('x') ? extract(call.files, member, request) : undefined;
    if (problem !== undefined) return failWriting(call, member.path, problem);
  }
  const missing = paths.find((path) => !members.some((member) => isBelow(member, path)));
  return missing === undefined ? 0 : fail(call, `${missing}: not found in archive`);
}

/** Writes one member, never outside `folder`. Returns the problem if that fails. */
function extract(files: Files, member: ArchiveMember, { options, folder }: TarRequest): string | undefined {
  const steps = normal(member.path, '/').slice(1).split('/');
  const relative = steps.slice(Number(options.get('strip-components') ?? '0')).join('/');
  if (relative === '') return undefined;
  const path = normal(relative, folder);
  if (member.isDirectory) return makeDirectories(files, path);
  const problem = makeDirectories(files, parentOf(path)) ?? files.write(path, member.content, false);
  // Archives don't record modes, so a script is assumed to be executable.
  if (problem === undefined && member.content.startsWith('#!')) files.change(path, { mode: 0o755 });
  return problem;
}

function makeDirectories(files: Files, path: string): string | undefined {
  return isDirectory(files, path) ? undefined : (makeDirectories(files, parentOf(path)) ?? files.makeDirectory(path));
}
