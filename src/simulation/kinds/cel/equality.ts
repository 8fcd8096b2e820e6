/** CEL's equality for values of any type. */
export function equalValues(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null)
    return isNumber(a) && isNumber(b) && Number(a) === Number(b);
  if (Array.isArray(a))
    return Array.isArray(b) && a.length === b.length && a.every((item, i) => equalValues(item, b[i]));
  if ('valueOf' in a && typeof a.valueOf() === 'number')
    return typeof b.valueOf() === 'number' && a.valueOf() === b.valueOf();
  const [left, right] = [entriesOf(a), entriesOf(b)];
  return (
    left.length === right.length &&
    left.every(([key, value]) => right.some(([other, its]) => other === key && equalValues(value, its)))
  );
}

const isNumber = (value: unknown): boolean => typeof value === 'bigint' || typeof value === 'number';
const entriesOf = (value: object): [unknown, unknown][] => (value instanceof Map ? [...value] : Object.entries(value));
