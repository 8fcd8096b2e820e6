const USUAL_MAX = 600;
/** The most that a traffic command accepts. */
const MAX_RATE = 1_000_000;
const STEPS = 30;
/** The rate that the demo shop starts with. */
const INITIAL_RATE = 12;

/** The end of a load slider that can show `rate`, in requests per second. */
export const rangeFor = (rate: number): number => Math.max(1, Math.ceil(rate / USUAL_MAX)) * USUAL_MAX;

/** The round rate nearest to `value`. A key press passes the rate that it started `from`, and always moves on. */
export function snapRate(value: number, max: number, from?: number): number {
  const stops = [INITIAL_RATE, ...Array.from({ length: STEPS + 1 }, (_, index) => (index * max) / STEPS)]
    .filter((stop) => from === undefined || Math.sign(stop - from) === Math.sign(value - from))
    .sort((a, b) => Math.abs(a - value) - Math.abs(b - value));
  return Math.min(MAX_RATE, stops[0] ?? value);
}
