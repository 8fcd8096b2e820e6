import { longDayName, longMonthName } from '../../../apimachinery/calendar.ts';
import { goDuration, parseGoDuration } from '../../../apimachinery/go-format.ts';
import {
  fn,
  type Functions,
  isDict,
  metered,
  refuse,
  type Value,
  withMethods,
} from '../../../apimachinery/go-template/values.ts';
import { EPOCH_UNIX_SECONDS, formatTime, parseTime } from '../../../apimachinery/time.ts';
import { toInteger } from './numbers.ts';

const SECOND_US = 1_000_000;
export const GO_LAYOUT = '2006-01-02 15:04:05 -0700 MST';

export const unixSeconds = (us: number): number => EPOCH_UNIX_SECONDS + Math.floor(us / SECOND_US);

/** Formats a virtual time in UTC, with a layout of Go's time package. */
export function formatLayout(layout: string, us: number): string {
  const [year, month, day, hour, minute, second] = formatTime(us).split(/\D/);
  const [January, Monday] = [longMonthName(formatTime(us)), longDayName(us)];
  const numbers = [month, day, Number(hour) % 12 || 12, minute, second, year.slice(2)];
  const words: Readonly<Record<string, string>> = {
    January,
    Monday,
    Jan: January.slice(0, 3),
    Mon: Monday.slice(0, 3),
    MST: 'UTC',
    PM: Number(hour) < 12 ? 'AM' : 'PM',
    2006: year,
    15: hour,
  };
  return layout.replace(/January|Monday|Jan|Mon|MST|PM|2006|15|[Z-]07(?::?00)?|0[1-6]|_2(?!006)|[1-5]/g, (part) => {
    if (part.includes('07')) return part.startsWith('Z') ? 'Z' : part.replace('-07', '+00');
    return (
      words[part] ?? String(Number(numbers[Number(part.at(-1)) - 1])).padStart(part.length, part === '_2' ? ' ' : '0')
    );
  });
}

function timeValue(us: number): Value {
  return withMethods(
    { Unix: BigInt(unixSeconds(us)), Year: toInteger(formatLayout('2006', us)) },
    {
      String: fn('', () => formatLayout(GO_LAYOUT, us), { call: 50 }),
      Format: fn('s', (layout) => formatLayout(layout, us), { call: 30, character: 2 }),
      UTC: fn('', () => timeValue(us), { call: 30 }),
    },
  );
}

export function dateFunctions(nowUs: number): Functions {
  const usOf = (time: Value): number => {
    const seconds = isDict(time) ? time['Unix'] : time;
    return typeof seconds === 'bigint' ? (Number(seconds) - EPOCH_UNIX_SECONDS) * SECOND_US : nowUs;
  };
  const dateModify = metered('sa', (budget, change, time) => {
    // Parsing an invalid duration takes quadratic time.
    budget.spend((change.length * change.length) / 32);
    return timeValue(usOf(time) + (parseGoDuration(change) ?? 0));
  });
  return {
    now: fn('', () => timeValue(nowUs)),
    date: fn('sa', (layout, time) => formatLayout(layout, usOf(time))),
    dateInZone: fn('sas', (layout, time, zone) =>
      /^(UTC|Local|)$/.test(zone) ? formatLayout(layout, usOf(time)) : refuse('only the UTC zone is simulated'),
    ),
    htmlDate: fn('a', (time) => formatLayout('2006-01-02', usOf(time))),
    unixEpoch: fn('a', (time) => String(unixSeconds(usOf(time)))),
    dateModify,
    date_modify: dateModify,
    toDate: fn('ss', (layout, text) => {
      const us = parseTime(layout === '2006-01-02' ? `${text}T00:00:00Z` : text);
      return Number.isNaN(us)
        ? refuse('only dates such as 2006-01-02 and RFC 3339 times are simulated')
        : timeValue(us);
    }),
    duration: fn('a', (seconds) => goDuration(Number(toInteger(seconds)) * SECOND_US)),
  };
}
