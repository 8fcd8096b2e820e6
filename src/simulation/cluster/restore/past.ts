import { formatMicroTime, formatTime, parseTime } from '../../apimachinery/time.ts';

const instant = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z$/;

/** Moves every timestamp in a value into the past. Parts without timestamps are shared, not copied. */
export function earlier<T>(value: T, byUs: number): T {
  if (typeof value === 'string') return (instant.test(value) ? moved(value, byUs) : value) as T;
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value);
  const changed = entries.map(([key, child]) => [key, earlier(child as unknown, byUs)] as const);
  if (changed.every(([, child], index) => child === entries[index][1])) return value;
  return (Array.isArray(value) ? changed.map(([, child]) => child) : Object.fromEntries(changed)) as T;
}

function moved(text: string, byUs: number): string {
  const atUs = parseTime(text) - byUs;
  return text.includes('.') ? formatMicroTime(atUs) : formatTime(atUs);
}
