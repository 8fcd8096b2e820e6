import type { Budget } from '../../../apimachinery/go-template/budget.ts';
import {
  checkItems,
  fn,
  type Functions,
  metered,
  refuse,
  type Value,
} from '../../../apimachinery/go-template/values.ts';

/** As in Sprig, whatever isn't a number counts as 0. */
export function toInteger(value: Value): bigint {
  if (typeof value === 'string')
    return BigInt(/^([+-]?\d{1,19})(\.0*)?$/.exec(value)?.[1].replace(/^0(?=[0-7]+$)/, '0o') ?? 0);
  if (typeof value === 'number') return Number.isFinite(value) ? BigInt(Math.trunc(value)) : 0n;
  return typeof value === 'bigint' ? value : BigInt(value === true);
}

const toFloat = (value: Value): number => (typeof value === 'object' ? 0 : Number(value) || 0);

const integers = (combine: (a: bigint, b: bigint) => bigint) =>
  fn('aa*', (...values) => values.map(toInteger).reduce((a, b) => BigInt.asIntN(64, combine(a, b))));
/** Sprig computes these in decimal, so 0.1 + 0.2 is 0.3. */
const floats = (combine: (a: number, b: number) => number) =>
  fn('aa*', (...values) =>
    Number(
      values
        .map(toFloat)
        .reduce((a, b) => combine(a, b))
        .toPrecision(15),
    ),
  );
const divisor = <T>(value: T): T => value || refuse('runtime error: integer divide by zero');

function steps(budget: Budget, from: number, to: number, step: number): bigint[] {
  const length = step === 0 ? 0 : Math.max(0, Math.ceil((to - from) / step));
  checkItems(length);
  budget.spend(2 * length);
  return Array.from({ length }, (_, i) => BigInt(from + i * step));
}

export const numberFunctions: Functions = {
  int: fn('a', toInteger),
  int64: fn('a', toInteger),
  atoi: fn('s', (text) => BigInt(/^[+-]?\d{1,19}$/.test(text) ? text : 0)),
  float64: fn('a', toFloat),
  add1: fn('a', (value) => toInteger(value) + 1n),
  add: integers((a, b) => a + b),
  sub: integers((a, b) => a - b),
  mul: integers((a, b) => a * b),
  div: integers((a, b) => a / divisor(b)),
  mod: integers((a, b) => a % divisor(b)),
  max: integers((a, b) => (a > b ? a : b)),
  min: integers((a, b) => (a < b ? a : b)),
  add1f: fn('a', (value) => toFloat(value) + 1),
  addf: floats((a, b) => a + b),
  subf: floats((a, b) => a - b),
  mulf: floats((a, b) => a * b),
  divf: floats((a, b) => a / divisor(b)),
  maxf: floats(Math.max),
  minf: floats(Math.min),
  floor: fn('a', (value) => Math.floor(toFloat(value))),
  ceil: fn('a', (value) => Math.ceil(toFloat(value))),
  round: fn('ai', (value, digits) => Math.round(toFloat(value) * Number(`1e${digits}`)) / Number(`1e${digits}`)),
  until: metered('i', (budget, count) => steps(budget, 0, count, count < 0 ? -1 : 1)),
  untilStep: metered('iii', steps),
  seq: metered('ii*', (budget, ...args) => {
    const [from, to] = [args.length > 1 ? args[0] : 1, args.at(-1)!];
    const direction = to < from ? -1 : 1;
    return steps(budget, from, to + direction, args.length > 2 ? args[1] : direction).join(' ');
  }),
};
