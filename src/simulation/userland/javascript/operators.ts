import { Beyond, bounded, isTrue, numberOf, textOf, Thing, type Value } from './values.ts';

/** Evaluates a binary operator, except for the short-circuiting ones. */
export function binary(operator: string, left: Value, right: Value): Value {
  switch (operator) {
    case '+':
      return typeof left === 'string' || typeof right === 'string' || left instanceof Thing || right instanceof Thing
        ? bounded(textOf(left) + textOf(right))
        : numberOf(left) + numberOf(right);
    case '-':
      return numberOf(left) - numberOf(right);
    case '*':
      return numberOf(left) * numberOf(right);
    case '/':
      return numberOf(left) / numberOf(right);
    case '%':
      return numberOf(left) % numberOf(right);
    case '===':
      return left === right;
    case '!==':
      return left !== right;
    case '==':
      return isEqual(left, right);
    case '!=':
      return !isEqual(left, right);
    case '<':
    case '>':
    case '<=':
    case '>=':
      return ordered(operator, left, right);
    case 'in':
      return right instanceof Thing && right.members.has(textOf(left));
    default:
      throw new Beyond(`the operator ${operator}`);
  }
}

function isEqual(left: Value, right: Value): boolean {
  if (left == null || right == null) return (left ?? undefined) === (right ?? undefined);
  if (typeof left === typeof right) return left === right;
  return left instanceof Thing || right instanceof Thing
    ? textOf(left) === textOf(right)
    : Number(left) === Number(right);
}

function ordered(operator: string, left: Value, right: Value): boolean {
  const [one, other] =
    typeof left === 'string' && typeof right === 'string' ? [left, right] : [numberOf(left), numberOf(right)];
  if (operator === '<') return one < other;
  if (operator === '>') return one > other;
  return operator === '<=' ? one <= other : one >= other;
}

export function unary(operator: string, value: Value): Value {
  switch (operator) {
    case '!':
      return !isTrue(value);
    case '-':
      return -numberOf(value);
    case '+':
      return numberOf(value);
    case 'typeof':
      if (value === null) return 'object';
      return value instanceof Thing ? (value.title === 'Function' ? 'function' : 'object') : typeof value;
    case 'void':
      return undefined;
    default:
      throw new Beyond(`the operator ${operator}`);
  }
}
