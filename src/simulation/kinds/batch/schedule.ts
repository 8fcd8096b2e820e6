import { parseGoDuration, quote } from '../../apimachinery/go-format.ts';
import { isTimeZone } from './time-zones.ts';

interface Field {
  readonly low: number;
  readonly high: number;
  readonly names: readonly string[];
}

const months = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const days = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];

const fields: readonly Field[] = [
  { low: 0, high: 59, names: [] },
  { low: 0, high: 23, names: [] },
  { low: 1, high: 31, names: [] },
  { low: 1, high: 12, names: months },
  { low: 0, high: 6, names: days },
];

const descriptors = new Set(['@yearly', '@annually', '@monthly', '@weekly', '@daily', '@midnight', '@hourly']);

/**
 * Returns the cron parser's error for a schedule, or undefined if it's valid. Source: github.com/robfig/cron v3,
 * ParseStandard.
 */
export function scheduleProblem(schedule: string): string | undefined {
  const zoned = /^(?:CRON_)?TZ=(\S*)\s+(.*)$/s.exec(schedule);
  if (zoned === null) return unzonedProblem(schedule);
  const zone = zoned[1] ?? '';
  return zone === '' || zone === 'Local' || isTimeZone(zone)
    ? unzonedProblem(zoned[2] ?? '')
    : `provided bad location ${zone}: unknown time zone ${zone}`;
}

function unzonedProblem(schedule: string): string | undefined {
  if (schedule.startsWith('@')) return descriptorProblem(schedule);
  const parts = schedule.split(/\s+/).filter((part) => part !== '');
  if (parts.length !== 5) return `expected exactly 5 fields, found ${parts.length}: [${parts.join(' ')}]`;
  for (const [i, part] of parts.entries()) {
    const ranges = part.split(',').filter((range) => range !== '');
    const problem = ranges.map((range) => rangeProblem(range, fields[i] as Field)).find((text) => text !== undefined);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

function descriptorProblem(text: string): string | undefined {
  if (descriptors.has(text)) return undefined;
  if (!text.startsWith('@every ')) return `unrecognized descriptor: ${text}`;
  const duration = text.slice('@every '.length);
  return parseGoDuration(duration) === undefined
    ? `failed to parse duration ${text}: time: invalid duration ${quote(duration)}`
    : undefined;
}

/** Source: github.com/robfig/cron v3, getRange. */
function rangeProblem(text: string, field: Field): string | undefined {
  const [range = '', step, ...moreSteps] = text.split('/');
  const [first = '', last, ...moreEnds] = range.split('-');
  let [low, high]: [number | string, number | string] = [field.low, field.high];
  if (first !== '*' && first !== '?') {
    low = numberOf(first, field);
    if (typeof low === 'string') return low;
    if (moreEnds.length > 0) return `too many hyphens: ${text}`;
    high = last === undefined ? low : numberOf(last, field);
    if (typeof high === 'string') return high;
  }
  if (moreSteps.length > 0) return `too many slashes: ${text}`;
  const stride = step === undefined ? 1 : integerOf(step);
  if (typeof stride === 'string') return stride;
  // '5/15' runs from 5 to the end of the range.
  if (step !== undefined && last === undefined) high = field.high;
  if (low < field.low) return `beginning of range (${low}) below minimum (${field.low}): ${text}`;
  if (high > field.high) return `end of range (${high}) above maximum (${field.high}): ${text}`;
  if (low > high) return `beginning of range (${low}) beyond end of range (${high}): ${text}`;
  return stride === 0 ? `step of range should be a positive number: ${text}` : undefined;
}

function numberOf(text: string, field: Field): number | string {
  const named = field.names.indexOf(text.toLowerCase());
  return named >= 0 ? named + field.low : integerOf(text);
}

/** Returns the number, or an error message. */
function integerOf(text: string): number | string {
  if (!/^[+-]?\d+$/.test(text))
    return `failed to parse int from ${text}: strconv.Atoi: parsing ${quote(text)}: invalid syntax`;
  return Number(text) < 0 ? `negative number (${Number(text)}) not allowed: ${text}` : Number(text);
}
