/** Estimates a value's length as YAML, in characters. A part that aliases share counts each time, but is read once. */
export function expandedSize(value: unknown, known = new Map<object, number>()): number {
  if (typeof value !== 'object' || value === null) return String(value).length;
  const add = (sum: number, [key, child]: [string, unknown]): number =>
    sum + 8 + key.length + expandedSize(child, known);
  if (!known.has(value)) known.set(value, Object.entries(value).reduce(add, 0));
  return known.get(value)!;
}
