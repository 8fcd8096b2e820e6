import { formatTime } from '../../apimachinery/time.ts';
import { refuses } from '../../contracts/leniency.ts';
import { baseName, type ProcessLine } from '../shell/world.ts';
import { KIB } from './bytes.ts';
import type { ToolCall } from './call.ts';
import { optionsOf } from './options.ts';

interface Column {
  readonly heading: string;
  /** In characters. A negative width aligns the column to the left. */
  readonly width: number;
  /** Undefined if the simulation doesn't track it for this process. Columns are sorted by this value. */
  readonly value: (process: ProcessLine, nowUs: number) => string | number | undefined;
  readonly format?: (value: number) => string;
}

const SECOND_US = 1_000_000;
const twoDigits = (value: number): string => String(Math.floor(value)).padStart(2, '0');
const minutes = (us: number): string => `${Math.floor(us / SECOND_US / 60)}:${twoDigits((us / SECOND_US) % 60)}`;
const hours = (us: number): string =>
  [us / SECOND_US / 3600, (us / SECOND_US / 60) % 60, (us / SECOND_US) % 60].map(twoDigits).join(':');
const timeOfDay = (us: number): string => formatTime(us).slice(11, 16);
const tenths = (value: number): string => value.toFixed(1);
const whole = (value: number): string => String(Math.floor(value));
const nameOf = ({ command }: ProcessLine): string => baseName(command.split(' ')[0]);

const elapsedUs = ({ startedAtUs }: ProcessLine, nowUs: number): number | undefined =>
  startedAtUs === undefined ? undefined : nowUs - startedAtUs;

/** The average since the process started, as in procps. */
const cpuPercent = (process: ProcessLine, nowUs: number): number | undefined =>
  process.usage && (100 * process.usage.cpuUs) / Math.max(1, elapsedUs(process, nowUs) ?? 0);

const columns = new Map<string, Column>([
  ['user', { heading: 'USER', width: -8, value: ({ user }) => user }],
  ['pid', { heading: 'PID', width: 7, value: ({ pid }) => pid }],
  ['ppid', { heading: 'PPID', width: 7, value: ({ pid }) => Number(pid > 1) }],
  ['%cpu', { heading: '%CPU', width: 4, value: cpuPercent, format: tenths }],
  ['c', { heading: 'C', width: 2, value: cpuPercent, format: (percent) => whole(Math.min(99, percent)) }],
  ['%mem', { heading: '%MEM', width: 4, value: ({ usage }) => usage?.memoryPercent, format: tenths }],
  ['vsz', { heading: 'VSZ', width: 6, value: () => undefined }],
  ['rss', { heading: 'RSS', width: 7, value: ({ usage }) => usage && usage.memoryBytes / KIB, format: whole }],
  ['tty', { heading: 'TTY', width: -8, value: () => '?' }],
  ['stat', { heading: 'STAT', width: -4, value: ({ isStopped }) => (isStopped ? 'T' : 'S') }],
  ['start_time', { heading: 'START', width: 5, value: ({ startedAtUs }) => startedAtUs, format: timeOfDay }],
  ['etime', { heading: 'ELAPSED', width: 11, value: elapsedUs, format: (us) => hours(us).replace(/^00:/, '') }],
  ['bsdtime', { heading: 'TIME', width: 6, value: ({ usage }) => usage?.cpuUs, format: minutes }],
  ['time', { heading: 'TIME', width: 8, value: ({ usage }) => usage?.cpuUs, format: hours }],
  ['comm', { heading: 'COMMAND', width: -15, value: nameOf }],
  ['args', { heading: 'COMMAND', width: -27, value: ({ command }) => command }],
  ['cmd', { heading: 'CMD', width: -27, value: ({ command }) => command }],
]);
const aliases = new Map(Object.entries({ pcpu: '%cpu', pmem: '%mem', command: 'args', stime: 'start_time' }));
const columnNamed = (name: string): Column | undefined => columns.get(aliases.get(name) ?? name);

const DEFAULT_FORMAT = 'pid,tty,time,comm=CMD';
const FULL_FORMAT = 'user=UID,pid,ppid,c,stime=STIME,tty,time,cmd';
const USER_FORMAT = 'user,pid,%cpu,%mem,vsz,rss,tty,stat,start_time,bsdtime,args';
const OPTIONS = 'a u x e A f w o p C sort no-headers'.split(' ');

/**
 * Prints BusyBox's `ps`, or in a GNU image procps's, which supports `aux`, `-ef`, `-o`, `-p`, `-C` and `--sort`.
 * Differs: `ps` always includes the processes of all users and terminals. It prints `-` for values that aren't
 * simulated: virtual memory size, and the CPU and memory use of single processes inside a container.
 */
export function ps({ words, out, err, world }: Pick<ToolCall, 'words' | 'out' | 'err' | 'world'>): number {
  const all = world.processes();
  if (!world.isGnu) {
    out('PID   USER     TIME  COMMAND\n');
    for (const { pid, user, command } of all) out(`${String(pid).padStart(5)} ${user.padEnd(8)}  0:00 ${command}\n`);
    return 0;
  }
  const fail = (what: string, instead: string): number => (
    err(`ps: Kubeglass doesn't simulate ${what}. You can use ${instead}.\n`),
    1
  );
  const dashed = words.map((word, at) => (at === 1 && /^[a-z]/i.test(word) ? `-${word}` : word));
  const { options, rest } = optionsOf(dashed, 'opC', ['sort']);
  const unknown =
    [...options.keys()].find((name) => !OPTIONS.includes(name)) ?? rest.find((word) => !/^\d+$/.test(word));
  const isLenient = !refuses(world.leniency, 3);
  if (unknown !== undefined && !isLenient)
    return fail(`the option "${unknown}"`, 'aux, -ef, -o, -p, -C, --sort and --no-headers');
  const fields = formatOf(dashed, options).split(',');
  const sortKeys = options.get('sort')?.split(',') ?? [];
  const missing = [...fields, ...sortKeys].map(keyOf).find((name) => !columnNamed(name));
  if (missing !== undefined && isLenient) return ps({ words: ['ps', 'aux'], out, err, world });
  if (missing !== undefined) return fail(`the column "${missing}"`, [...columns.keys()].join(', '));

  const wanted = [...rest, ...['p', 'C'].flatMap((name) => options.get(name)?.split(',') ?? [])];
  const isWanted = (one: ProcessLine): boolean => wanted.includes(String(one.pid)) || wanted.includes(nameOf(one));
  const selected = wanted.length === 0 ? all : all.filter(isWanted);
  const shown = fields.map((field) => {
    const column = columnNamed(keyOf(field))!;
    return { ...column, heading: field.split('=').at(1) ?? column.heading };
  });
  const rows = sorted(selected, sortKeys, world.nowUs()).map((one) => cellsOf(one, shown, world.nowUs()));
  const headings = shown.map(({ heading }) => heading);
  if (!options.has('no-headers') && headings.some(Boolean)) rows.unshift(headings);
  for (const row of rows)
    out(
      `${row
        .map((cell, at) => padded(cell, shown[at].width))
        .join(' ')
        .trimEnd()}\n`,
    );
  return Number(selected.length === 0);
}

/** The column name in `-%cpu` or `pid=ID`. */
const keyOf = (field: string): string => field.replace(/^[-+]|=.*/g, '');

const padded = (text: string, width: number): string => (width < 0 ? text.padEnd(-width) : text.padStart(width));

function formatOf(words: readonly string[], options: ReadonlyMap<string, string>): string {
  // `-o` can be repeated, and `options` has only the last one.
  const chosen = words.flatMap((word, at) => {
    const attached = /^-[a-zA-Z]*?o(.*)$/.exec(word)?.[1];
    return attached === undefined ? [] : [attached || (words[at + 1] ?? '')];
  });
  if (options.has('o')) return chosen.join(',');
  if (options.has('u')) return USER_FORMAT;
  if (options.has('f')) return FULL_FORMAT;
  return options.has('a') || options.has('x') ? 'pid,tty,stat,bsdtime,args' : DEFAULT_FORMAT;
}

const cellsOf = (process: ProcessLine, shown: readonly Column[], nowUs: number): string[] =>
  shown.map(({ value, format = String }) => {
    const found = value(process, nowUs) ?? '-';
    return typeof found === 'number' ? format(found) : found;
  });

/** By the keys of `--sort`, then by PID. */
function sorted(processes: readonly ProcessLine[], keys: readonly string[], nowUs: number): ProcessLine[] {
  return [...processes].sort((a, b) => {
    for (const key of keys) {
      const [first, second] = [a, b].map((one) => columnNamed(keyOf(key))!.value(one, nowUs) ?? -1);
      if (first !== second) return first < second === key.startsWith('-') ? 1 : -1;
    }
    return a.pid - b.pid;
  });
}
