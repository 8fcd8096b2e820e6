import { MAX_SPEED, MIN_SPEED, type Speed } from '../options.ts';

/** The body of a clock request. It can have any combination of these fields. */
interface ClockOrder {
  readonly speed?: Speed;
  readonly paused?: boolean;
  readonly advanceMs?: number;
}

/** One year of virtual time. */
const MAX_ADVANCE_MS = 365 * 24 * 3_600_000;

/** Returns an error message if the body is invalid. */
export function parseClockOrder(body: unknown): ClockOrder | string {
  if (typeof body !== 'object' || body === null || Array.isArray(body)) return 'the body must be a JSON object';
  const { speed, paused, advanceMs, ...rest } = body as Record<string, unknown>;
  const [unknown] = Object.keys(rest);
  if (unknown !== undefined) return `${unknown}: unknown field`;
  if (speed !== undefined && speed !== 'max' && speed !== 'auto' && !inRange(speed, MIN_SPEED, MAX_SPEED))
    return `speed: must be "max", "auto" or a number between ${MIN_SPEED} and ${MAX_SPEED}`;
  if (paused !== undefined && typeof paused !== 'boolean') return 'paused: must be true or false';
  if (advanceMs !== undefined && !inRange(advanceMs, 0, MAX_ADVANCE_MS))
    return `advanceMs: must be a number between 0 and ${MAX_ADVANCE_MS}`;
  return body as ClockOrder;
}

const inRange = (value: unknown, least: number, most: number): boolean =>
  typeof value === 'number' && value >= least && value <= most;
