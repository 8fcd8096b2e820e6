import { dayName, longDayName, longMonthName, monthName } from '../../apimachinery/calendar.ts';
import { formatTime, parseTime } from '../../apimachinery/time.ts';
import { refuses } from '../../contracts/leniency.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import { refusalNote, refuse, reject } from './arguments.ts';
import type { ToolCall } from './call.ts';
import { parseDate } from './date-input.ts';
import { type Options, optionsOf } from './options.ts';

const DAY_US = 86_400_000_000;
/** Virtual time begins on 2025-01-01, a Wednesday. */
export const EPOCH_S = 1_735_689_600;

const weekdayOf = (nowUs: number): number => ((Math.floor(nowUs / DAY_US) % 7) + 7) % 7;

/** `Wed Jan  1 00:00:30 UTC 2025`. */
export function dateLine(nowUs: number): string {
  const time = formatTime(nowUs);
  return `${dayName(nowUs)} ${monthName(time)} ${String(Number(time.slice(8, 10))).padStart(2)} ${time.slice(11, 19)} UTC ${time.slice(0, 4)}`;
}

/** `date`, `date +FORMAT`, `date -d DATE`, `date -Iseconds`, `date -R`. */
export function date(call: ToolCall): number {
  const { words, out, err, world } = call;
  const { options, rest } = optionsOf(words, 'dsI?');
  if (options.has('s') && refuses(world.leniency, 4)) {
    if (world.can('SYS_TIME')) err(`${notSimulatedNote('setting the clock', "the time doesn't change")}\n`);
    else err(`date: ${world.isGnu ? 'cannot' : "can't"} set date: Operation not permitted\n`);
    // Without the capability, BusyBox only warns.
    return Number(world.can('SYS_TIME') ? refuses(world.leniency, 9) : world.isGnu);
  }
  if (rest.length > 1) reject(call, `extra operand '${rest[1]}'`);
  if (rest[0]?.startsWith('+') === false) refuse(call, rest[0]);
  const given = options.get('d') ?? 'now';
  const seconds = /^@(\d{1,11})$/.exec(given)?.[1];
  const nowUs = seconds === undefined ? parseDate(given, world.nowUs()) : (Number(seconds) - EPOCH_S) * 1_000_000;
  if (Number.isNaN(nowUs)) return (err(`${refusalNote(`date -d '${given}'`)}\n`), 1);
  const zone = call.variables.get('TZ') ?? '';
  // BusyBox images have no time zone data, so they print UTC too.
  if (world.isGnu && !/^((Etc\/)?(UTC|GMT)0?)?$/.test(zone) && !options.has('u'))
    err(`${notSimulatedNote(`TZ=${zone}`, 'the time is in UTC')}\n`);
  const format = rest.find((word) => word.startsWith('+'))?.slice(1) ?? standardFormat(call, options);
  out(`${format === undefined ? dateLine(nowUs) : formatted(call, format, nowUs)}\n`);
  return 0;
}

const ISO_8601 = {
  date: '%F',
  hours: '%FT%H+00:00',
  minutes: '%FT%R+00:00',
  seconds: '%FT%T+00:00',
  ns: '%FT%T,%N+00:00',
};
const RFC_3339 = { date: '%F', seconds: '%F %T+00:00', ns: '%F %T.%N+00:00' };

function standardFormat(call: ToolCall, options: Options): string | undefined {
  const [[option, precision] = []] = options.all('I', 'iso-8601', 'rfc-3339');
  if (precision === undefined) return options.has('R') ? '%a, %d %b %Y %T +0000' : undefined;
  const found = Object.entries(option === 'rfc-3339' ? RFC_3339 : ISO_8601).find(([name]) =>
    name.startsWith(precision),
  );
  if (!found) reject(call, `invalid argument '${precision}'`);
  return found?.[1];
}

function formatted(call: ToolCall, format: string, nowUs: number): string {
  const parts = partsOf(nowUs, call.world.isGnu);
  return format.replace(/%([-_^#+:\dEO]*)([A-Za-z%])/g, (code, flag: string, letter: string) => {
    const part = parts[letter];
    if (code === '%:z') return '+00:00';
    if (/^%[1-9]N$/.test(code)) return part.slice(0, Number(flag));
    if (part === undefined || !/^[-^]?$/.test(flag)) return (refuse(call, `+${code}`), code);
    return flag === '-' ? part.replace(/^[0 ]+(?=\d+$)/, '') : flag === '^' ? part.toUpperCase() : part;
  });
}

function partsOf(nowUs: number, isGnu: boolean): Readonly<Record<string, string>> {
  const time = formatTime(nowUs);
  const day = weekdayOf(nowUs);
  const hour = Number(time.slice(11, 13));
  const clockHour = String(hour % 12 || 12);
  const half = hour < 12 ? 'AM' : 'PM';
  const shortDate = `${time.slice(5, 7)}/${time.slice(8, 10)}/${time.slice(2, 4)}`;
  return {
    Y: time.slice(0, 4),
    y: time.slice(2, 4),
    m: time.slice(5, 7),
    d: time.slice(8, 10),
    e: String(Number(time.slice(8, 10))).padStart(2),
    H: time.slice(11, 13),
    k: String(hour).padStart(2),
    I: clockHour.padStart(2, '0'),
    l: clockHour.padStart(2),
    p: half,
    P: half.toLowerCase(),
    r: `${clockHour.padStart(2, '0')}${time.slice(13, 19)} ${half}`,
    M: time.slice(14, 16),
    S: time.slice(17, 19),
    T: time.slice(11, 19),
    R: time.slice(11, 16),
    F: time.slice(0, 10),
    D: shortDate,
    x: shortDate,
    X: time.slice(11, 19),
    j: String(Math.floor((nowUs - parseTime(`${time.slice(0, 4)}-01-01T00:00:00Z`)) / DAY_US) + 1).padStart(3, '0'),
    B: longMonthName(time),
    h: monthName(time),
    a: dayName(nowUs),
    A: longDayName(nowUs),
    b: monthName(time),
    u: String(((day + 2) % 7) + 1),
    w: String((day + 3) % 7),
    s: String(EPOCH_S + Math.floor(nowUs / 1_000_000)),
    N: isGnu
      ? String(((nowUs % 1_000_000) + 1_000_000) % 1_000_000)
          .padStart(6, '0')
          .padEnd(9, '0')
      : '',
    Z: 'UTC',
    z: '+0000',
    c: dateLine(nowUs).replace(' UTC', ''),
    n: '\n',
    t: '\t',
    '%': '%',
  };
}
