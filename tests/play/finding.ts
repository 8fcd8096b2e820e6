/** Something false that the tester found. `rule` stays the same while a script is shortened. */
export class Finding extends Error {
  readonly rule: string;

  constructor(rule: string, details: string) {
    super(`${rule}: ${details}`);
    this.rule = rule;
  }
}

/** Names the first value in which two pieces of plain data differ. Undefined if they're equal. */
function differenceOf(one: unknown, other: unknown, path = ''): string | undefined {
  if (one === other) return undefined;
  if (typeof one !== 'object' || typeof other !== 'object' || !one || !other)
    return `${path} is ${JSON.stringify(one)?.slice(0, 300)}, not ${JSON.stringify(other)?.slice(0, 300)}`;
  for (const key of new Set([...Object.keys(one), ...Object.keys(other)])) {
    const difference = differenceOf(Reflect.get(one, key), Reflect.get(other, key), `${path}/${key}`);
    if (difference) return difference;
  }
  return undefined;
}

/** Throws a `Finding` unless the two are equal. */
export function agree(rule: string, about: string, actual: unknown, expected: unknown): void {
  const difference = differenceOf(actual, expected, about);
  if (difference) throw new Finding(rule, difference);
}
