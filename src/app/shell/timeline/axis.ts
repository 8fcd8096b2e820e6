import { DAY_US, SECOND_US } from '../../../protocol/time.ts';

/** Round time steps, from fractions of a second up to a day. */
const STEPS_US: readonly number[] = [
  ...[1, 10, 100, 1_000, 10_000, 100_000].flatMap((unit) => [unit, 2 * unit, 5 * unit]),
  ...[1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 21_600, 43_200, 86_400].map(
    (seconds) => seconds * SECOND_US,
  ),
];

export interface Tick {
  readonly atUs: number;
  readonly text: string;
}

/** Returns the smallest round step that's at least `leastUs`. */
export const stepOf = (leastUs: number): number =>
  STEPS_US.find((step) => step >= leastUs) ?? Math.ceil(leastUs / DAY_US) * DAY_US;

/** Returns up to `most` ticks at round times in [fromUs, toUs], oldest first. */
export function ticksOf(fromUs: number, toUs: number, most: number): readonly Tick[] {
  const stepUs = stepOf((toUs - fromUs) / Math.max(1, most));
  const ticks: Tick[] = [];
  for (let atUs = Math.ceil(fromUs / stepUs) * stepUs; atUs <= toUs; atUs += stepUs)
    ticks.push({ atUs, text: clockOf(atUs, decimalsOf(stepUs)) });
  return ticks.slice(-Math.max(1, most));
}

/** The number of decimal places needed to distinguish adjacent ticks. */
const decimalsOf = (stepUs: number): number => (stepUs >= SECOND_US ? 0 : 6 - Math.floor(Math.log10(stepUs)));

/** `0:30`, `12:00`, `1:02:00`; with decimals `0:06.12`. */
function clockOf(us: number, decimals: number): string {
  const seconds = Math.floor(us / SECOND_US);
  const two = (value: number): string => String(value).padStart(2, '0');
  const minutes = Math.floor(seconds / 60);
  const whole =
    minutes < 60
      ? `${minutes}:${two(seconds % 60)}`
      : `${Math.floor(minutes / 60)}:${two(minutes % 60)}:${two(seconds % 60)}`;
  return decimals === 0
    ? whole
    : `${whole}.${String(us % SECOND_US)
        .padStart(6, '0')
        .slice(0, decimals)}`;
}
