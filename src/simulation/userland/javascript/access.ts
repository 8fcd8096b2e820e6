import type * as tree from 'acorn';
import { checkArrayLength, failure, List, textOf, Thing, type Value } from './values.ts';

export const nameOf = (target: tree.Pattern): string | undefined =>
  target.type === 'Identifier' ? target.name : undefined;

/** Returns an expression's source text as error messages show it. */
export function written(node: tree.Expression | tree.Super): string {
  if (node.type === 'Identifier') return node.name;
  if (node.type === 'MemberExpression' && node.property.type === 'Identifier')
    return `${written(node.object)}.${node.property.name}`;
  return node.type === 'CallExpression' ? `${written(node.callee)}(...)` : '(intermediate value)';
}

export function itemsOf(value: Value): readonly Value[] {
  if (value instanceof List) return value.items;
  if (typeof value === 'string') return [...value];
  throw failure('TypeError', `${textOf(value)} is not iterable`);
}

export const keysOf = (value: Value): readonly string[] =>
  value instanceof List
    ? value.items.map((_, i) => String(i))
    : value instanceof Thing
      ? [...value.members.keys()]
      : [];

export function put(of: Value, key: string, value: Value): void {
  if (of == null) throw failure('TypeError', `Cannot set properties of ${of} (setting '${key}')`);
  if (of instanceof List && /^\d+$/.test(key)) {
    checkArrayLength(Number(key) + 1);
    of.items[Number(key)] = value;
  } else if (of instanceof Thing) of.members.set(key, value);
}
