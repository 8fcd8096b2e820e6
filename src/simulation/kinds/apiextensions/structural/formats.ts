import { parseGoDuration } from '../../../apimachinery/go-format.ts';
import { parseTime } from '../../../apimachinery/time.ts';
import { isIPv4, isIPv6, isValidCIDR } from '../../../apimachinery/validation.ts';

const pattern =
  (source: RegExp) =>
  (text: string): boolean =>
    source.test(text);

/** Checks the day against the month's length, including leap years. */
function isDate(text: string): boolean {
  const match = /^(\d{4})-(\d\d)-(\d\d)$/.exec(text);
  if (match === null) return false;
  const [year, month, day] = [Number(match[1]), Number(match[2]), Number(match[3])];
  const leap = (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0;
  const days = [31, leap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
  return month >= 1 && month <= 12 && day >= 1 && day <= days[month - 1]!;
}

const isDateTime = (text: string): boolean =>
  /^\d{4}-\d\d-\d\d[Tt]\d\d:\d\d:\d\d(\.\d+)?([Zz]|[+-]\d\d:\d\d)$/.test(text) &&
  isDate(text.slice(0, 10)) &&
  !Number.isNaN(parseTime(text.toUpperCase()));
const isDuration = (text: string): boolean =>
  parseGoDuration(text) !== undefined ||
  /^\d+ ?(ns|us|µs|ms|s|m|h|d|w|seconds?|minutes?|hours?|days?|weeks?)$/i.test(text);
const uuid = (version: string): RegExp =>
  new RegExp(`^[0-9a-f]{8}-?[0-9a-f]{4}-?${version}[0-9a-f]{3}-?[0-9a-f]{4}-?[0-9a-f]{12}$`, 'i');

/**
 * The string formats that are validated. Other formats are ignored. Source: kubernetes v1.32
 * staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/validation/formats.go, supportedFormats.
 */
const formats: ReadonlyMap<string, (text: string) => boolean> = new Map([
  ['bsonobjectid', pattern(/^[0-9a-f]{24}$/i)],
  ['uri', pattern(/^([a-z][a-z0-9+.-]*:[^\s]+|\/[^\s]*)$/i)],
  ['email', pattern(/^[^\s@<>]+@[^\s@<>]+$/)],
  ['hostname', pattern(/^(?=.{1,255}$)[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*\.?$/i)],
  ['ipv4', isIPv4],
  ['ipv6', isIPv6],
  ['cidr', (text) => isValidCIDR(text).length === 0],
  ['mac', pattern(/^([0-9a-f]{2}[:-]){5}[0-9a-f]{2}$/i)],
  ['uuid', pattern(uuid('[0-9a-f]'))],
  ['uuid3', pattern(uuid('3'))],
  ['uuid4', pattern(uuid('4'))],
  ['uuid5', pattern(uuid('5'))],
  ['hexcolor', pattern(/^#?([0-9a-f]{3}|[0-9a-f]{6})$/i)],
  ['rgbcolor', pattern(/^rgb\(\s*(\d{1,3})\s*,\s*(\d{1,3})\s*,\s*(\d{1,3})\s*\)$/)],
  ['ssn', pattern(/^\d{3}[- ]?\d{2}[- ]?\d{4}$/)],
  ['byte', pattern(/^([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/)],
  ['date', isDate],
  ['date-time', isDateTime],
  ['datetime', isDateTime],
  ['duration', isDuration],
]);

/** Whether a string matches a format. Unknown formats always match. */
export function hasFormat(text: string, format: string): boolean {
  return formats.get(format)?.(text) ?? true;
}
