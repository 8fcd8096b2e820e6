import type * as tree from 'acorn';
import { itemsOf, put } from './access.ts';
import { memberOf } from './methods.ts';
import type { Scope } from './scope.ts';
import { Beyond, List, type Run, textOf, type Value } from './values.ts';

/** Evaluates an expression. */
export type Evaluate = (node: tree.Expression | tree.Super, scope: Scope) => Run<Value>;

/** Assigns a value to a name, a member, or a destructuring pattern. */
export function* bind(
  target: tree.Pattern,
  value: Value,
  scope: Scope,
  how: 'const' | 'let' | 'set',
  evaluate: Evaluate,
): Run<void> {
  switch (target.type) {
    case 'Identifier':
      if (how === 'set') scope.set(target.name, value);
      else scope.declare(target.name, value, how === 'const');
      return;
    case 'MemberExpression':
      return put(
        yield* evaluate(target.object as tree.Expression, scope),
        yield* keyOf(target, scope, evaluate),
        value,
      );
    case 'AssignmentPattern':
      return yield* bind(
        target.left,
        value === undefined ? yield* evaluate(target.right, scope) : value,
        scope,
        how,
        evaluate,
      );
    case 'ArrayPattern': {
      const items = itemsOf(value);
      for (const [i, one] of target.elements.entries())
        if (one)
          yield* bind(
            one.type === 'RestElement' ? one.argument : one,
            one.type === 'RestElement' ? new List(items.slice(i)) : items[i],
            scope,
            how,
            evaluate,
          );
      return;
    }
    case 'ObjectPattern':
      for (const one of target.properties) {
        if (one.type === 'RestElement') throw new Beyond('rest properties in object destructuring');
        const key =
          one.key.type === 'Identifier' && !one.computed
            ? one.key.name
            : textOf(yield* evaluate(one.key as tree.Expression, scope));
        yield* bind(one.value, memberOf(value, key), scope, how, evaluate);
      }
      return;
    default:
      throw new Beyond(target.type);
  }
}

/** Returns the property name of a member expression, evaluating it if it's computed. */
export function* keyOf({ property, computed }: tree.MemberExpression, scope: Scope, evaluate: Evaluate): Run<string> {
  if (property.type === 'PrivateIdentifier') throw new Beyond('private members');
  return !computed && property.type === 'Identifier' ? property.name : textOf(yield* evaluate(property, scope));
}
