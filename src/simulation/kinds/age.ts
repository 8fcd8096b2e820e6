import { humanDuration, parseTime, writtenInstant } from '../apimachinery/time.ts';

/**
 * Returns the age of an RFC 3339 time as kubectl prints it: '5m', '3d4h'. Without `nowUs`, returns a placeholder that
 * `readAt` later replaces with the age. Source: kubernetes v1.32 pkg/printers, translateTimestampSince.
 */
export function ageOf(time: string | undefined | null, nowUs: number | undefined): string {
  if (!time) return '<unknown>';
  return nowUs === undefined ? writtenInstant(parseTime(time)) : humanDuration(Math.max(0, nowUs - parseTime(time)));
}
