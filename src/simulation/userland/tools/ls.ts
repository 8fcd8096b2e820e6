import { monthName } from '../../apimachinery/calendar.ts';
import { formatTime } from '../../apimachinery/time.ts';
import { compareStrings } from '../../apimachinery/equality.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import { exists, isDirectory, normal } from '../shell/world.ts';
import { nameOf } from './accounts.ts';
import type { ToolCall } from './call.ts';
import { human } from './bytes.ts';
import { DIRECTORY_BYTES, modeText, statusOf } from './file-mode.ts';
import { optionsOf } from './options.ts';

/**
 * Lists files first, then each directory, with a heading if there are several. Source: busybox 1.36 coreutils/ls.c
 * (behavior only).
 */
export function ls(call: ToolCall): number {
  const { words, out, err, files, world } = call;
  const { options, rest } = optionsOf(words, 'w');
  if (options.get('color') === 'always')
    err(`${notSimulatedNote('ls --color=always', 'the command runs without it')}\n`);
  if (options.has('n')) options.set('l', '');
  const names = rest.length > 0 ? [...rest].sort(compareStrings) : ['.'];
  const isLink = (name: string): boolean => files.linkOf?.(call.path(name)) !== undefined && !name.endsWith('/');
  const isEntered = (name: string): boolean =>
    isDirectory(files, call.path(name)) && !(options.has('l') && isLink(name));
  const folders = options.has('d') ? [] : names.filter(isEntered);
  const others = names.filter((name) => !folders.includes(name));
  const found = others.filter((name) => exists(files, call.path(name)) || isLink(name));
  let isFailed = found.length < others.length;
  for (const name of others)
    if (!found.includes(name))
      err(
        world.isGnu
          ? `ls: cannot access '${name}': No such file or directory\n`
          : `ls: ${name}: No such file or directory\n`,
      );
  show(call, found, call.path('.'), options);
  let isFirst = found.length === 0;
  const enter = (name: string): void => {
    if (names.length > 1 || options.has('R')) out(`${isFirst ? '' : '\n'}${name}:\n`);
    isFirst = false;
    const path = call.path(name);
    const problem = files.denial?.(path, 'r');
    isFailed ||= problem !== undefined;
    if (problem !== undefined)
      return err(`ls: ${world.isGnu ? 'cannot open directory' : "can't open"} '${name}': ${problem}\n`);
    const all = files.list(path)!;
    const shown = options.has('a')
      ? ['.', '..', ...all]
      : all.filter((one) => options.has('A') || !one.startsWith('.'));
    if (options.has('l')) out(`total ${shown.reduce((sum, one) => sum + blocksOf(call, normal(one, path)), 0)}\n`);
    show(call, shown, path, options);
    for (const one of options.has('R') ? shown : [])
      if (!/^\.\.?$/.test(one) && statusOf(files, normal(one, path)).type === 'd') enter(`${name}/${one}`);
  };
  for (const name of folders) enter(name);
  return isFailed ? (world.isGnu ? 2 : 1) : 0;
}

const sizeOf = ({ files }: ToolCall, path: string): number =>
  isDirectory(files, path) ? DIRECTORY_BYTES : files.sizeOf(path);

const blocksOf = (call: ToolCall, path: string): number => Math.ceil(sizeOf(call, path) / DIRECTORY_BYTES) * 4;

function show(call: ToolCall, names: readonly string[], folder: string, options: ReadonlyMap<string, string>): void {
  const { files, out, world, toTerminal, variables } = call;
  const pathOf = (name: string): string => normal(name, folder);
  const sorted = [...names];
  if (options.has('S')) sorted.sort((a, b) => sizeOf(call, pathOf(b)) - sizeOf(call, pathOf(a)));
  if (options.has('t')) sorted.sort((a, b) => world.changedAtUs(pathOf(b)) - world.changedAtUs(pathOf(a)));
  if (options.has('r')) sorted.reverse();
  const mark = (name: string): string => {
    if (!options.has('F')) return options.has('p') && isDirectory(files, pathOf(name)) ? `${name}/` : name;
    const { type, mode } = statusOf(files, pathOf(name), options.has('L'));
    if (type === 'l') return options.has('l') ? name : `${name}@`;
    return name + (type === 'd' ? '/' : mode & 0o111 ? '*' : '');
  };
  if (options.has('l')) for (const name of sorted) out(`${longLine(call, pathOf(name), mark(name), options)}\n`);
  else if ((toTerminal || options.has('C')) && !options.has('1'))
    out(columns(sorted.map(mark), Number(variables.get('COLUMNS') ?? '80')));
  else for (const name of sorted) out(`${mark(name)}\n`);
}

/** `-rw-r--r--    1 root     root           0 Dec 22 05:17`. */
function longLine(call: ToolCall, path: string, name: string, options: ReadonlyMap<string, string>): string {
  const { world, files } = call;
  const { type, mode, uid, gid, size, target } = statusOf(files, path, options.has('L'));
  const time = formatTime(world.changedAtUs(path));
  const account = (table: 'passwd' | 'group', id: number): string =>
    ((options.has('n') ? undefined : nameOf(world, table, id)) ?? String(id)).padEnd(8);
  return [
    type + modeText(mode),
    String(type === 'd' ? 2 : 1).padStart(4),
    account('passwd', uid),
    account('group', gid),
    (options.has('h') ? human(size) : String(size)).padStart(9),
    `${monthName(time)} ${String(Number(time.slice(8, 10))).padStart(2)} ${time.slice(11, 16)}`,
    target === undefined ? name : `${name} -> ${target}`,
  ].join(' ');
}

/** Names side by side, filled downwards, as `ls` prints them on a screen. */
export function columns(names: readonly string[], width: number): string {
  if (names.length === 0) return '';
  const cell = names.reduce((most, { length }) => (length > most ? length : most), 0) + 2;
  const across = Math.max(1, Math.trunc(width / cell));
  const rows = Math.trunc((names.length + across - 1) / across);
  let text = '';
  for (let row = 0; row < rows; row++) {
    const line = names.filter((_, i) => i % rows === row);
    text += `${line.map((name, i) => (i === line.length - 1 ? name : name.padEnd(cell))).join('')}\n`;
  }
  return text;
}
