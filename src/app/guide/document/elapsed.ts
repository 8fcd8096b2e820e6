/** The time since `startUs` as `m:ss`. It counts the clock's whole seconds, so that it agrees with objects' timestamps. */
export function formatElapsed(atUs: number, startUs: number): string {
  const seconds = Math.max(0, Math.floor(atUs / 1_000_000) - Math.floor(startUs / 1_000_000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
