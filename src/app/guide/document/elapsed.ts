import { SECOND_US } from '../../../protocol/time.ts';

/** The time since `startUs` as `m:ss`. It counts the clock's whole seconds, so that it agrees with objects' timestamps. */
export function formatElapsed(atUs: number, startUs: number): string {
  const seconds = Math.max(0, Math.floor(atUs / SECOND_US) - Math.floor(startUs / SECOND_US));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
