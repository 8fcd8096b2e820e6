import { timeToUs } from '../../apimachinery/time.ts';
import type { Machine, Process } from '../../engine/index.ts';
import { runningKernel } from '../../linux/index.ts';
import type { ToolCall } from '../../userland/terminal/index.ts';
import { optionsOf } from '../../userland/tools/options.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';
import { type Entry, formatEntry, journalOf } from './journal.ts';
import { kernelLog } from './kernel-log.ts';
import { fail, rejectOptions, serviceOf, unitsOf, unsupported, withSuffix } from './units.ts';

const FOLLOW_US = 1_000_000;
const unitUs: Readonly<Record<string, number>> = { s: 1e6, m: 60e6, h: 3_600e6, d: 86_400e6 };

/** `5 min ago`, `-1h`, `today` or `2025-01-01 00:05:00`. */
function parseSince(text: string, nowUs: number): number | undefined {
  const [, count, unit] = /^-?(\d+) ?([smhd])[a-z]*( ago)?$/.exec(text) ?? [];
  if (unit) return nowUs - Number(count) * unitUs[unit];
  if (text === 'today') return nowUs - (nowUs % unitUs['d']);
  if (text === 'now') return nowUs;
  const [, day, time = '00:00', seconds = ':00'] = /^(\d{4}-\d\d-\d\d)(?: (\d\d:\d\d)(:\d\d)?)?$/.exec(text) ?? [];
  return day ? timeToUs(`${day}T${time}${seconds}Z`) : undefined;
}

/** `journalctl [-u UNIT]… [-k] [-n COUNT] [-f] [-r] [-b] [--since TIME] [-o cat]`. */
export function* journalctl(cluster: ClusterControl, machine: Machine, call: ToolCall): Process<number> {
  const { options, rest } = optionsOf(call.words, 'unoS', ['unit', 'lines', 'output', 'since']);
  const known = 'u unit k dmesg n lines f follow r reverse b boot S since o output e x l a q no-pager';
  const rejected = rejectOptions(call, options, known);
  if (rejected) return rejected;
  if (rest.length > 0) return fail(call, `Failed to add match '${rest[0]}': Invalid argument`);
  const option = (short: string, long: string): string | undefined => options.get(short) ?? options.get(long);
  const [since, output = 'short'] = [option('S', 'since'), option('o', 'output')];
  if (output !== 'short' && output !== 'cat') return unsupported(call, `-o ${output}`, 'You can use short and cat.');
  const bootUs = option('b', 'boot') === undefined ? 0 : (runningKernel(machine)?.bootedAtUs ?? 0);
  const sinceUs = since === undefined ? 0 : parseSince(since, cluster.engine.nowUs);
  if (sinceUs === undefined) return fail(call, `Failed to parse timestamp: ${since}`);
  const follows = option('f', 'follow') !== undefined;
  const count = option('n', 'lines') ?? (follows ? '10' : 'all');
  if (!/^(\d+|all)$/.test(count)) return fail(call, `Failed to parse lines '${count}'`);
  const wanted = unitsIn(call.words);
  const units = (): readonly Entry[] =>
    unitsOf(cluster, machine)
      .filter((unit) => wanted.length === 0 || wanted.includes(serviceOf(unit)))
      .flatMap((unit) => journalOf(cluster, unit));
  const read = (): Entry[] =>
    [...(wanted.length === 0 ? kernelLog(machine) : []), ...(option('k', 'dmesg') === undefined ? units() : [])]
      .filter(({ atUs }) => atUs >= Math.max(sinceUs, bootUs))
      .sort((a, b) => a.atUs - b.atUs);
  const print = (entry: Entry): void => call.out(`${output === 'cat' ? entry.text : formatEntry(machine, entry)}\n`);
  let entries = read();
  const shown = entries.slice(count === 'all' ? 0 : Math.max(0, entries.length - Number(count)));
  if (shown.length === 0 && !follows) call.out('-- No entries --\n');
  (option('r', 'reverse') === undefined ? shown : shown.reverse()).forEach(print);
  while (follows && machine.powered) {
    const seen = new Set(entries.map((entry) => formatEntry(machine, entry)));
    yield FOLLOW_US;
    entries = read();
    entries.filter((entry) => !seen.has(formatEntry(machine, entry))).forEach(print);
  }
  return follows ? 255 : 0;
}

/** `-u` can be repeated. */
const unitsIn = (words: readonly string[]): readonly string[] =>
  words.flatMap((word, at) => {
    const match = /^(?:-[a-tv-z]*u|--unit=?)(.*)$/.exec(word);
    return match ? [withSuffix(match[1] || (words[at + 1] ?? ''))] : [];
  });
