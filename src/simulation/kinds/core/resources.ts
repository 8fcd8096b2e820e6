import { quote } from '../../apimachinery/go-format.ts';
import { canonicalQuantity, compareQuantities, parseQuantity, roundUpToMilli } from '../../apimachinery/quantity.ts';
import { withField } from '../fill.ts';
import { sortedKeys } from '../values.ts';

export { compareQuantities };
export const canonical = canonicalQuantity;

const milli = 1_000_000n;

/**
 * Canonicalizes a resource list and rounds it up to thousandths. Returns the same list if nothing changes. Source:
 * kubernetes v1.32 pkg/apis/core/v1/defaults.go, SetDefaults_ResourceList; apimachinery resource.Quantity, MarshalJSON.
 */
export function canonicalResources<T extends Record<string, string>>(list: T): T {
  let result = list;
  for (const name of Object.keys(list) as (keyof T)[])
    result = withField(result, name, roundUpToMilli(result[name] as string) as T[keyof T]);
  return result;
}

export function isNegativeQuantity(text: string): boolean {
  return (parseQuantity(text)?.nano ?? 0n) < 0n;
}

export function isPositiveQuantity(text: string): boolean {
  return (parseQuantity(text)?.nano ?? 0n) > 0n;
}

/** In thousandths, rounded up. Source: apimachinery resource.Quantity, MilliValue. */
export function milliUnits(text: string): bigint {
  const nano = parseQuantity(text)?.nano ?? 0n;
  const whole = nano / milli;
  return nano > 0n && nano % milli !== 0n ? whole + 1n : whole;
}

/** Rounds up to whole units. Returns 0 for a malformed quantity. Source: apimachinery resource.Quantity, Value. */
export function wholeUnits(text: string): bigint {
  const nano = parseQuantity(text)?.nano ?? 0n;
  const whole = nano / 1_000_000_000n;
  return nano > 0n && nano % 1_000_000_000n !== 0n ? whole + 1n : whole;
}

/** Whether the quantity is an integer, ignoring digits below a thousandth. */
export function isWholeQuantity(text: string): boolean {
  const nano = parseQuantity(text)?.nano ?? 0n;
  return (nano / milli) % 1000n === 0n;
}

/** Go's %#v of a Quantity whose string form is already cached, as it appears in error messages. */
export function goQuantity(text: string): string {
  const quantity = parseQuantity(text);
  const canonicalText = canonicalQuantity(text);
  const { value, scale } = amountOf(canonicalText, quantity?.nano ?? 0n);
  return (
    `resource.Quantity{i:resource.int64Amount{value:${value}, scale:${scale}}, d:resource.infDecAmount{Dec:(*inf.Dec)(nil)}, ` +
    `s:${quote(canonicalText)}, Format:${quote(quantity?.format ?? 'DecimalSI')}}`
  );
}

/** Go's %#v of a ResourceList, by name. */
export function goResourceList(list: Readonly<Record<string, string>> | undefined | null): string {
  if (list == null) return 'core.ResourceList(nil)';
  return `core.ResourceList{${sortedKeys(list)
    .map((name) => `${quote(name)}:${goQuantity(list[name])}`)
    .join(', ')}}`;
}

const decimalScales: Readonly<Record<string, number>> = {
  n: -9,
  u: -6,
  m: -3,
  '': 0,
  k: 3,
  M: 6,
  G: 9,
  T: 12,
  P: 15,
  E: 18,
};

function amountOf(text: string, nano: bigint): { value: bigint; scale: number } {
  const match = /^(-?\d+)([numkMGTPE]?)$/.exec(text);
  if (match === null) return { value: nano / 1_000_000_000n, scale: 0 };
  return { value: BigInt(match[1] ?? 0), scale: decimalScales[match[2] ?? ''] ?? 0 };
}
