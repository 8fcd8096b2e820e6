/** A number, or a percentage of something such as '25%'. */
export type IntOrString = number | string;

/**
 * Parses a percentage such as '25%'. Returns undefined for other text. Source: apimachinery util/intstr,
 * getIntOrPercentValueSafely.
 */
function parsePercent(text: string): number | undefined {
  return /^[+-]?\d+%$/.test(text) ? Number(text.slice(0, -1)) : undefined;
}

/**
 * Returns a number unchanged, or a percentage's share of `total`, rounded up or down. Returns undefined for a string
 * that isn't a percentage. Source: apimachinery util/intstr, GetScaledValueFromIntOrPercent.
 */
export function getScaledValueFromIntOrPercent(
  value: IntOrString,
  total: number,
  roundUp: boolean,
): number | undefined {
  if (typeof value === 'number') return value;
  const percent = parsePercent(value);
  if (percent === undefined) return undefined;
  return roundUp ? Math.ceil((percent * total) / 100) : Math.floor((percent * total) / 100);
}
