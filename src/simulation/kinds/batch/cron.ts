import { Cron, CronDate } from 'croner';
import { formatTime, parseTime, unixUs } from '../../apimachinery/time.ts';
import { scheduleProblem } from './schedule.ts';

/** A parsed cron schedule. */
export interface CronSchedule {
  /** Returns the first scheduled time after `afterUs`, in virtual µs, or undefined if there is none. */
  nextUs(afterUs: number): number | undefined;
}

/** Formats a time in a time zone (UTC by default), such as `2025-01-01T09:00:00+09:00`. */
export function zonedTime(us: number, timeZone: string | undefined): string {
  const utc = formatTime(us);
  if (!timeZone) return utc;
  const { year, month, day, hour, minute, second } = new CronDate(utc, timeZone);
  const two = (number: number): string => String(number).padStart(2, '0');
  const local = `${year}-${two(month + 1)}-${two(day)}T${two(hour)}:${two(minute)}:${two(second)}`;
  const minutes = Math.round((parseTime(`${local}Z`) - parseTime(utc)) / 60_000_000);
  if (minutes === 0) return utc;
  const ahead = Math.abs(minutes);
  return `${local}${minutes < 0 ? '-' : '+'}${two(Math.floor(ahead / 60))}:${two(ahead % 60)}`;
}

/** The most consecutive times to skip because they fall in the hour that daylight saving time removes. */
const MOST_SKIPPED = 400;

/**
 * Parses a cron schedule. Returns undefined if Kubernetes would reject it or the time zone is unknown. `timeZone` is an
 * IANA name and defaults to UTC. See `dialect` and `nextDue` for how croner differs from robfig/cron. Source:
 * github.com/robfig/cron v3, ParseStandard and SpecSchedule.Next. Differs: schedules are evaluated by the croner
 * package. As in robfig/cron, a time that daylight saving skips doesn't run.
 */
export function parseSchedule(text: string, timeZone?: string): CronSchedule | undefined {
  if (scheduleProblem(text) !== undefined) return undefined;
  const every = /^@every (?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?$/.exec(text);
  if (every) return everySeconds(Number(every[1] ?? 0) * 3600 + Number(every[2] ?? 0) * 60 + Number(every[3] ?? 0));
  const { pattern, domAndDow } = dialect(text);
  const cron = new Cron(pattern, {
    paused: true,
    domAndDow,
    ...(timeZone === undefined ? { utcOffset: 0 } : { timezone: timeZone }),
  });
  return isKnown(cron) ? { nextUs: (afterUs) => nextDue(cron, afterUs) } : undefined;
}

function everySeconds(seconds: number): CronSchedule {
  const periodUs = Math.max(1, seconds) * 1_000_000;
  return { nextUs: (afterUs) => Math.floor(afterUs / 1_000_000) * 1_000_000 + periodUs };
}

const BOUNDS = [
  [0, 59],
  [0, 23],
  [1, 31],
  [1, 12],
  [0, 6],
] as const;
const NAMES: readonly (readonly string[])[] = [
  [],
  [],
  [],
  ['', 'jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'],
  ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'],
];

/**
 * Translates robfig/cron syntax for croner. robfig accepts any step, even after a single number, and any star in one
 * day field, even with a step, defers to the other day field.
 */
function dialect(text: string): { pattern: string; domAndDow: boolean } {
  if (text.startsWith('@')) return { pattern: text, domAndDow: false };
  const fields = text
    .trim()
    .split(/\s+/)
    .map((field) => field.replaceAll('?', '*'));
  const listed = fields.map((field, place) =>
    field
      .split(',')
      .map((part) => (part.includes('/') ? steps(part, place) : part))
      .join(','),
  );
  return { pattern: listed.join(' '), domAndDow: [fields[2], fields[4]].some((field) => field.startsWith('*')) };
}

/** `1-9/4` → `1,5,9`. */
function steps(part: string, place: number): string {
  const [range, step] = part.split('/');
  const [low, high] = BOUNDS[place];
  const numberOf = (name: string): number =>
    NAMES[place].includes(name.toLowerCase()) ? NAMES[place].indexOf(name.toLowerCase()) : Number(name);
  const [first, last = high] = range === '*' ? [low] : range.split('-').map(numberOf);
  return Array.from({ length: Math.floor((last - first) / Number(step)) + 1 }, (_, i) => first + i * Number(step)).join(
    ',',
  );
}

/** croner detects an unknown time zone only when it computes a time. */
function isKnown(cron: Cron): boolean {
  try {
    cron.nextRun(formatTime(0));
    return true;
  } catch {
    return false;
  }
}

/** croner moves a time skipped by daylight saving to the next valid one, but robfig/cron omits it. */
function nextDue(cron: Cron, afterUs: number): number | undefined {
  let after: Date | string = formatTime(afterUs);
  for (let skipped = 0; skipped < MOST_SKIPPED; skipped++) {
    const due: Date | null = cron.nextRun(after);
    if (due === null) return undefined;
    if (cron.match(due)) return due.getTime() * 1000 - unixUs(0);
    after = due;
  }
  return undefined;
}
