import { SECOND_US } from '../../../../protocol/time.ts';

export interface TimeRange {
  readonly fromUs: number;
  readonly toUs: number;
}

export interface RangeError {
  readonly field: 'from' | 'to';
  readonly reason: 'format' | 'tooEarly' | 'future' | 'order';
}

const MS_US = 1_000;
const LEAD_IN_US = 1_000_000;

/** Reads `hh:mm:ss`, `mm:ss` or seconds, with optional decimals. Returns NaN for anything else. */
function parseClock(text: string): number {
  if (!/^\d+(:[0-5]?\d){0,2}(\.\d+)?$/.test(text.trim())) return NaN;
  return Math.round(text.split(':').reduce((seconds, part) => seconds * 60 + Number(part), 0) * SECOND_US);
}

/** From just before the last action to the end of `history`. */
export function defaultRange(history: TimeRange, lastActionUs = 0): TimeRange {
  return { fromUs: Math.max(history.fromUs, lastActionUs - LEAD_IN_US), toUs: history.toUs };
}

/** Checks the fields against the part of the history that can be shown. */
export function parseRange(from: string, to: string, history: TimeRange): TimeRange | RangeError {
  const [fromUs, toUs] = [parseClock(from), parseClock(to)];
  if (Number.isNaN(fromUs)) return { field: 'from', reason: 'format' };
  if (Number.isNaN(toUs)) return { field: 'to', reason: 'format' };
  // The clock rounds down to milliseconds.
  if (fromUs <= history.fromUs - MS_US) return { field: 'from', reason: 'tooEarly' };
  if (fromUs > history.toUs) return { field: 'from', reason: 'future' };
  if (toUs > history.toUs) return { field: 'to', reason: 'future' };
  return toUs > fromUs ? { fromUs, toUs } : { field: 'to', reason: 'order' };
}
