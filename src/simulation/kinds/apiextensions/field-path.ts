/** Returns the value at a path of field names. */
export function valueAt(object: unknown, fields: readonly string[]): unknown {
  let value: unknown = object;
  for (const field of fields)
    value = typeof value === 'object' && value !== null ? (value as Record<string, unknown>)[field] : undefined;
  return value;
}

/** Returns a copy of the object with the value set at a path of field names, creating missing parents. */
export function withValueAt(object: object, [first, ...rest]: readonly string[], value: unknown): object {
  if (first === undefined) return object;
  const inner = (object as Record<string, unknown>)[first];
  return {
    ...object,
    [first]:
      rest.length === 0 ? value : withValueAt(typeof inner === 'object' && inner !== null ? inner : {}, rest, value),
  };
}
