/** A `Map` or a `WeakMap`. */
interface Lookup<Key, Value> {
  get(key: Key): Value | undefined;
  set(key: Key, value: Value): unknown;
}

/**
 * Returns the key's value, and first computes and stores it if it's undefined. The oldest supported browsers have no
 * `Map.prototype.getOrInsertComputed`.
 */
export function getOrInsert<Key, Value>(
  map: Lookup<Key, Value>,
  key: NoInfer<Key>,
  compute: (key: Key) => NoInfer<Value>,
): Value {
  let value = map.get(key);
  if (value === undefined) map.set(key, (value = compute(key)));
  return value;
}

/** A map that empties itself instead of growing beyond `maxSize` entries. */
export class BoundedCache<Key, Value> extends Map<Key, Value> {
  private readonly maxSize: number;

  constructor(maxSize: number) {
    super();
    this.maxSize = maxSize;
  }

  override set(key: Key, value: Value): this {
    if (this.size >= this.maxSize) this.clear();
    return super.set(key, value);
  }
}

/** Computes a value once for each object. */
export function memoized<Key extends object, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const values = new WeakMap<Key, Value>();
  return (key) => {
    const value = values.get(key);
    return value !== undefined || values.has(key) ? value! : values.set(key, compute(key)).get(key)!;
  };
}

export function append<T, Key>(lists: Map<Key, T[]>, key: Key, item: T): void {
  const list = lists.get(key);
  if (list) list.push(item);
  else lists.set(key, [item]);
}

export function addMember<T, Key>(sets: Map<Key, Set<T>>, key: Key, member: T): void {
  const set = sets.get(key);
  if (set) set.add(member);
  else sets.set(key, new Set([member]));
}

/** Deletes a member from the key's set or map, and deletes the key if that was the last one. */
export function deleteMember<T, Key>(groups: Map<Key, Set<T> | Map<T, unknown>>, key: Key, member: T): void {
  const group = groups.get(key);
  if (group?.delete(member) && group.size === 0) groups.delete(key);
}

export function groupBy<T, Key = string>(items: Iterable<T>, keyOf: (item: T) => Key): Map<Key, T[]> {
  const groups = new Map<Key, T[]>();
  for (const item of items) append(groups, keyOf(item), item);
  return groups;
}

/** Unlike a regular expression, this is a type error for an option that the value can't be. */
export const isOneOf = <T>(value: T, ...options: readonly NoInfer<T>[]): boolean => options.includes(value);
