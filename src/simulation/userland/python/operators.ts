import { LONGEST_REPEAT } from '../script-meter.ts';
import { Beyond, checkLength, Dict, isTrue, List, PythonError, repr, str, typeOf, type Value } from './values.ts';

const isNumber = (value: Value): value is bigint | number | boolean =>
  ['bigint', 'number', 'boolean'].includes(typeof value);
const whole = (value: Value): bigint | undefined =>
  typeof value === 'bigint' ? value : typeof value === 'boolean' ? BigInt(value) : undefined;
/** Larger integers would take too long to compute. */
const MOST_DIGITS = 20_000n;
const TOO_MANY_DIGITS = `integers with more than ${MOST_DIGITS} digits`;
/** Just above the largest integer with that many digits. */
const MAX_FACTOR = 1n << 66_439n;

/** Evaluates a binary operator other than `and` and `or`. Source: the Python Language Reference 3, 6. Expressions. */
export function binary(operator: string, left: Value, right: Value): Value {
  switch (operator) {
    case '==':
      return equal(left, right);
    case '!=':
      return !equal(left, right);
    case 'is':
      return left === right;
    case 'is not':
      return left !== right;
    case 'in':
      return contains(right, left);
    case 'not in':
      return !contains(right, left);
    case '<':
      return compare(left, right, operator) < 0;
    case '>':
      return compare(left, right, operator) > 0;
    case '<=':
      return compare(left, right, operator) <= 0;
    case '>=':
      return compare(left, right, operator) >= 0;
    default:
      return arithmetic(operator, left, right);
  }
}

const equal = (left: Value, right: Value): boolean =>
  isNumber(left) && isNumber(right)
    ? Number(left) === Number(right)
    : typeOf(left) === typeOf(right) && repr(left) === repr(right);

export function compare(left: Value, right: Value, operator = '<'): number {
  if (isNumber(left) && isNumber(right)) return left < right ? -1 : left > right ? 1 : 0;
  if (typeof left === 'string' && typeof right === 'string') return left < right ? -1 : left > right ? 1 : 0;
  if (left instanceof List && right instanceof List) {
    for (const [i, one] of left.items.entries()) {
      if (i >= right.items.length) return 1;
      const order = compare(one, right.items[i], operator);
      if (order !== 0) return order;
    }
    return left.items.length - right.items.length;
  }
  throw new PythonError(
    'TypeError',
    `'${operator}' not supported between instances of '${typeOf(left)}' and '${typeOf(right)}'`,
  );
}

function contains(container: Value, item: Value): boolean {
  if (typeof container === 'string') return container.includes(str(item));
  if (container instanceof List) return container.items.some((one) => equal(one, item));
  if (container instanceof Dict) return container.get(item) !== undefined;
  throw new PythonError('TypeError', `argument of type '${typeOf(container)}' is not iterable`);
}

function arithmetic(operator: string, left: Value, right: Value): Value {
  if (operator === '%' && typeof left === 'string')
    return filled(left, right instanceof List && right.isTuple ? right.items : [right]);
  if (operator === '+' && typeof left === 'string' && typeof right === 'string') return left + right;
  if (operator === '+' && left instanceof List && right instanceof List) {
    checkLength(left.items.length + right.items.length);
    return new List(left.items.concat(right.items), left.isTuple);
  }
  if (operator === '*' && (typeof left === 'string' || left instanceof List)) return repeated(left, right);
  if (operator === '*' && (typeof right === 'string' || right instanceof List)) return repeated(right, left);
  if (!isNumber(left) || !isNumber(right)) {
    if (operator === '+' && typeof left === 'string')
      throw new PythonError('TypeError', `can only concatenate str (not "${typeOf(right)}") to str`);
    throw new PythonError(
      'TypeError',
      `unsupported operand type(s) for ${operator}: '${typeOf(left)}' and '${typeOf(right)}'`,
    );
  }
  if (['/', '//', '%'].includes(operator) && Number(right) === 0)
    throw new PythonError(
      'ZeroDivisionError',
      operator === '/' ? 'division by zero' : 'integer division or modulo by zero',
    );
  const [a, b] = [whole(left), whole(right)];
  return a !== undefined && b !== undefined && operator !== '/' && !(operator === '**' && b < 0n)
    ? integers(operator, a, b)
    : reals(operator, Number(left), Number(right));
}

function integers(operator: string, a: bigint, b: bigint): bigint {
  switch (operator) {
    case '+':
      return a + b;
    case '-':
      return a - b;
    case '*':
      if ([a, b].some((factor) => factor > MAX_FACTOR || -factor > MAX_FACTOR)) throw new Beyond(TOO_MANY_DIGITS);
      return a * b;
    case '//':
      return (a - integers('%', a, b)) / b;
    case '%':
      return ((a % b) + b) % b;
    case '**':
      if (b * BigInt(a.toString().length) > MOST_DIGITS) throw new Beyond(TOO_MANY_DIGITS);
      return power(a, b);
    case '<<':
      if (b > MOST_DIGITS) throw new Beyond(TOO_MANY_DIGITS);
      return a << b;
    case '>>':
      return a >> b;
    case '&':
      return a & b;
    case '|':
      return a | b;
    default:
      return a ^ b;
  }
}

function power(base: bigint, exponent: bigint): bigint {
  let product = 1n;
  for (let [square, rest] = [base, exponent]; rest > 0n; [square, rest] = [square * square, rest >> 1n])
    if (rest & 1n) product *= square;
  return product;
}

function reals(operator: string, a: number, b: number): number {
  switch (operator) {
    case '+':
      return a + b;
    case '-':
      return a - b;
    case '*':
      return a * b;
    case '/':
      return a / b;
    case '//':
      return Math.floor(a / b);
    case '%':
      return a - b * Math.floor(a / b);
    default:
      // Floating-point powers aren't exact and differ between platforms, which would break determinism.
      throw new Beyond(`${a} ${operator} ${b}`);
  }
}

function repeated(what: string | List, times: Value): Value {
  const count = whole(times);
  if (count === undefined)
    throw new PythonError('TypeError', `can't multiply sequence by non-int of type '${typeOf(times)}'`);
  const length = typeof what === 'string' ? what.length : what.items.length;
  if (typeof what !== 'string' || Number(count) * length > LONGEST_REPEAT) checkLength(Number(count) * length);
  const n = count < 0n || length === 0 ? 0 : Number(count);
  if (typeof what === 'string') return what.repeat(n);
  const items: Value[] = [];
  for (let i = 0; i < n * length; i++) items.push(what.items[i % length]);
  return new List(items, what.isTuple);
}

/** `'%s has %d' % ('a', 1)`. */
function filled(text: string, values: readonly Value[]): string {
  let at = 0;
  return text.replace(/%([-0-9.]*)([sdifr%])/g, (_, width: string, kind: string) => {
    if (kind === '%') return '%';
    if (at >= values.length) throw new PythonError('TypeError', 'not enough arguments for format string');
    const value = values[at++];
    return kind === 's'
      ? str(value).padStart(Number(width) || 0)
      : kind === 'r'
        ? repr(value)
        : format(value, width.replace('-', '<') + kind.replace('i', 'd'));
  });
}

/** `{value:spec}`, as `:.2f`, `:05d`, `:>10`, `:,`. */
export function format(value: Value, spec: string): string {
  const parts = /^(?:(.)?([<>^]))?(0)?(\d+)?(,)?(?:\.(\d+))?([sdfx%])?$/.exec(spec);
  if (!parts) throw new Beyond(`the format "${spec}"`);
  const [, fill = ' ', align, zero, width = '0', comma, digits, kind] = parts;
  let text = str(value);
  if (kind === 'f' || kind === '%' || (digits !== undefined && typeof value === 'number'))
    text = fixed(Number(value) * (kind === '%' ? 100 : 1), Number(digits ?? '6')) + (kind === '%' ? '%' : '');
  else if (kind === 'x') text = (whole(value) ?? 0n).toString(16);
  else if (digits !== undefined) text = text.slice(0, Number(digits));
  if (comma) text = text.replace(/\B(?=(\d{3})+(?!\d))/g, ',');
  const size = Number(width);
  checkLength(size);
  if (zero) return text.padStart(size, '0');
  const toLeft = align === '<' || (align === undefined && typeof value === 'string');
  if (align === '^') return text.padStart(text.length + Math.floor((size - text.length) / 2), fill).padEnd(size, fill);
  return toLeft ? text.padEnd(size, fill) : text.padStart(size, fill);
}

/** Rounds as Python does, with ties going to the even digit. */
export function fixed(value: number, digits: number): string {
  const unit = Number(`1e${digits}`);
  const scaled = value * unit;
  const below = Math.floor(scaled);
  return (scaled - below === 0.5 && below % 2 === 0 ? below / unit : value).toFixed(digits);
}

export const negated = (operator: string, value: Value): Value => {
  if (operator === 'not') return !isTrue(value);
  const number = whole(value) ?? value;
  if (typeof number === 'bigint') return operator === '-' ? -number : operator === '~' ? ~number : number;
  if (typeof number === 'number' && operator !== '~') return operator === '-' ? -number : number;
  throw new PythonError('TypeError', `bad operand type for unary ${operator}: '${typeOf(value)}'`);
};
