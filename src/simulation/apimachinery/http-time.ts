import { dayName, monthName } from './calendar.ts';
import { parseTime } from './time.ts';

/**
 * Formats a time as RFC 1123 with a numeric zone ('Wed, 01 Jan 2025 00:00:05 +0000'), for kubectl describe and some
 * events.
 */
export function httpTime(time: string | undefined | null): string {
  const match = /^(\d{4})-(\d\d)-(\d\d)T(\d\d:\d\d:\d\d)/.exec(time ?? '');
  if (!match) return 'Mon, 01 Jan 0001 00:00:00 +0000';
  return `${dayName(parseTime(time!))}, ${match[3]} ${monthName(time!)} ${match[1]} ${match[4]} +0000`;
}
