/** Virtual time is counted in microseconds (µs). */
export const SECOND_US = 1_000_000;
export const MINUTE_US = 60_000_000;
export const DAY_US = 86_400_000_000;

/** The wall-clock time that corresponds to virtual time 0. */
const EPOCH_MS = Date.UTC(2025, 0, 1);

/** Converts a Kubernetes timestamp (RFC 3339, with or without microseconds) to virtual µs. NaN if it is invalid. */
export function parseTime(text: unknown): number {
  if (typeof text !== 'string') return NaN;
  const micros = /\.(\d+)/.exec(text)?.[1] ?? '';
  const wholeSeconds = Date.parse(text.replace(/\.\d+/, ''));
  return (wholeSeconds - EPOCH_MS) * 1_000 + Number(micros.padEnd(6, '0').slice(0, 6));
}
