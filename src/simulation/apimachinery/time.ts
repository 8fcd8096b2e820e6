import { BoundedCache, getOrInsert } from '../../protocol/collections.ts';

export { humanDuration, shortHumanDuration } from './duration/human.ts';
export { writtenInstant } from './duration/instant.ts';

/** The simulated wall clock at virtual time 0. All instants below are microseconds since then. */
export const EPOCH = '2025-01-01T00:00:00Z';

// Days from 1970-01-01 to EPOCH.
const EPOCH_DAY = 20_089;
const SECOND_US = 1_000_000;
const DAY_SECONDS = 86_400;
const MEMO_LIMIT = 4_096;

const texts = new BoundedCache<number, string>(MEMO_LIMIT);
const instants = new BoundedCache<string, number>(MEMO_LIMIT);

/** metav1.Time: whole seconds, as '2025-01-01T00:00:05Z'. A fraction of a second is dropped. */
export function formatTime(us: number): string {
  const second = Math.floor(us / SECOND_US);
  return `${secondText(second)}Z`;
}

/** metav1.MicroTime, as '2025-01-01T00:00:05.000001Z'. */
export function formatMicroTime(us: number): string {
  const second = Math.floor(us / SECOND_US);
  return `${secondText(second)}.${String(us - second * SECOND_US).padStart(6, '0')}Z`;
}

function secondText(second: number): string {
  return getOrInsert(texts, second, () => {
    const day = Math.floor(second / DAY_SECONDS);
    const rest = second - day * DAY_SECONDS;
    const clock = [Math.floor(rest / 3600), Math.floor(rest / 60) % 60, rest % 60]
      .map((n) => String(n).padStart(2, '0'))
      .join(':');
    return `${dateText(day + EPOCH_DAY)}T${clock}`;
  });
}

// Days count from 0000-03-01, so that the leap day is the last of its year, in eras of 400 years.
function dateText(unixDay: number): string {
  const day = unixDay + 719_468;
  const era = Math.floor(day / 146_097);
  const dayOfEra = day - era * 146_097;
  const yearOfEra = Math.floor(
    (dayOfEra - Math.floor(dayOfEra / 1460) + Math.floor(dayOfEra / 36_524) - Math.floor(dayOfEra / 146_096)) / 365,
  );
  const dayOfYear = dayOfEra - (365 * yearOfEra + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100));
  const marchMonth = Math.floor((5 * dayOfYear + 2) / 153);
  const dayOfMonth = dayOfYear - Math.floor((153 * marchMonth + 2) / 5) + 1;
  const month = marchMonth < 10 ? marchMonth + 3 : marchMonth - 9;
  const year = yearOfEra + era * 400 + (month <= 2 ? 1 : 0);
  return `${String(year).padStart(4, '0')}-${String(month).padStart(2, '0')}-${String(dayOfMonth).padStart(2, '0')}`;
}

function unixDayOf(year: number, month: number, dayOfMonth: number): number {
  const marchYear = month <= 2 ? year - 1 : year;
  const era = Math.floor(marchYear / 400);
  const yearOfEra = marchYear - era * 400;
  const dayOfYear = Math.floor((153 * (month > 2 ? month - 3 : month + 9) + 2) / 5) + dayOfMonth - 1;
  const dayOfEra = yearOfEra * 365 + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100) + dayOfYear;
  return era * 146_097 + dayOfEra - 719_468;
}

/** Parses an RFC 3339 time into microseconds since EPOCH, dropping finer digits. Returns NaN if it's malformed. */
export function parseTime(text: string): number {
  return getOrInsert(instants, text, parseRfc3339);
}

/** Like parseTime, but returns undefined if the field is missing or malformed. */
export function timeToUs(text: string | undefined | null): number | undefined {
  if (text === undefined || text === null) return undefined;
  const us = parseTime(text);
  return Number.isNaN(us) ? undefined : us;
}

const rfc3339 = /^(\d{4})-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d)(?:\.(\d+))?(?:Z|([+-])(\d\d):(\d\d))$/;

function parseRfc3339(text: string): number {
  const match = rfc3339.exec(text);
  if (match === null) return NaN;
  const [year, month, dayOfMonth, hour, minute, second] = match.slice(1, 7).map(Number);
  if (
    month < 1 ||
    month > 12 ||
    dayOfMonth < 1 ||
    dayOfMonth > daysIn(year, month) ||
    hour > 23 ||
    minute > 59 ||
    second > 59
  )
    return NaN;
  const offset = (match[8] === '-' ? -60 : 60) * (Number(match[9] ?? 0) * 60 + Number(match[10] ?? 0));
  const seconds =
    (unixDayOf(year, month, dayOfMonth) - EPOCH_DAY) * DAY_SECONDS + hour * 3600 + minute * 60 + second - offset;
  return seconds * SECOND_US + Number((match[7] ?? '').slice(0, 6).padEnd(6, '0'));
}

function daysIn(year: number, month: number): number {
  if (month === 2) return year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0) ? 29 : 28;
  return month === 4 || month === 6 || month === 9 || month === 11 ? 30 : 31;
}

/** EPOCH in seconds since 1970. */
export const EPOCH_UNIX_SECONDS = EPOCH_DAY * DAY_SECONDS;

/** Virtual µs as µs since 1970. */
export const unixUs = (us: number): number => EPOCH_DAY * DAY_SECONDS * SECOND_US + us;
