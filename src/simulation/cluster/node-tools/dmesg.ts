import { dayName, monthName } from '../../apimachinery/calendar.ts';
import { formatTime } from '../../apimachinery/time.ts';
import type { Machine, Process } from '../../engine/index.ts';
import { runningKernel } from '../../linux/index.ts';
import type { ToolCall } from '../../userland/terminal/index.ts';
import { optionsOf } from '../../userland/tools/options.ts';
import { type KernelEntry, kernelLog } from './kernel-log.ts';
import { fail, rejectOptions } from './units.ts';

const FOLLOW_US = 1_000_000;
const LEVELS = 'emerg alert crit err warn notice info debug'.split(' ');

/** `dmesg [-T] [-t] [-w] [-l LEVELS]`. */
export function* dmesg(machine: Machine, call: ToolCall): Process<number> {
  const { options, rest } = optionsOf(call.words, 'l', ['level']);
  const rejected = rejectOptions(call, options, 'T ctime t notime w follow l level k kernel P nopager');
  if (rejected) return rejected;
  if (rest.length > 0) return fail(call, "dmesg: bad usage\nTry 'dmesg --help' for more information.");
  const has = (short: string, long: string): boolean => options.has(short) || options.has(long);
  const levels = (options.get('l') ?? options.get('level'))?.split(',') ?? LEVELS;
  const unknown = levels.find((level) => !LEVELS.includes(level));
  if (unknown !== undefined) return fail(call, `dmesg: unknown level '${unknown}'`);
  const kernel = runningKernel(machine);
  const time = (atUs: number): string =>
    has('T', 'ctime') ? calendarTime(atUs) : ((atUs - kernel!.bootedAtUs) / 1e6).toFixed(6).padStart(12);
  const format = ({ atUs, text }: KernelEntry): string => `${has('t', 'notime') ? '' : `[${time(atUs)}] `}${text}\n`;
  const key = ({ atUs, text }: KernelEntry): string => `${atUs} ${text}`;
  let seen = new Set<string>();
  while (kernel && runningKernel(machine) === kernel) {
    const entries = kernelLog(machine).filter(({ level }) => levels.includes(level));
    for (const entry of entries) if (!seen.has(key(entry))) call.out(format(entry));
    if (!has('w', 'follow')) return 0;
    seen = new Set(entries.map(key));
    yield FOLLOW_US;
  }
  return 255;
}

/** `Wed Jan  1 00:05:00 2025`. */
function calendarTime(atUs: number): string {
  const [year, , day, time] = formatTime(atUs).split(/[-TZ]/);
  return `${dayName(atUs)} ${monthName(formatTime(atUs))} ${day.replace(/^0/, ' ')} ${time} ${year}`;
}
