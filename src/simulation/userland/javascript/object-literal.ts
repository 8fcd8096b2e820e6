import type * as tree from 'acorn';
import { Beyond, type Run, textOf, Thing, type Value } from './values.ts';

/** Evaluates an object literal. `name` is the key, which a function in it is named after. */
export function* objectOf(
  { properties }: tree.ObjectExpression,
  valueOf: (node: tree.Expression, name?: string) => Run<Value>,
): Run<Thing> {
  const thing = new Thing();
  for (const one of properties) {
    if (one.type === 'SpreadElement') {
      const more = yield* valueOf(one.argument);
      if (more instanceof Thing) for (const [key, value] of more.members) thing.members.set(key, value);
      continue;
    }
    if (one.kind !== 'init') throw new Beyond('getters');
    const key =
      one.key.type === 'Identifier' && !one.computed
        ? one.key.name
        : textOf(yield* valueOf(one.key as tree.Expression));
    thing.members.set(key, yield* valueOf(one.value, key));
  }
  return thing;
}
