import { decodeBase64 } from '../../../apimachinery/base64.ts';
import { quote } from '../../../apimachinery/go-format.ts';
import { TemplateError } from '../../../apimachinery/go-template/error.ts';
import { textOf } from '../../../apimachinery/go-template/format.ts';
import { Templates } from '../../../apimachinery/go-template/templates.ts';
import {
  type Dict,
  entry,
  fn,
  fromObject,
  type Functions,
  type Value,
} from '../../../apimachinery/go-template/values.ts';
import { LimitError } from '../../../apimachinery/limit-error.ts';
import { fail } from '../errors.ts';

const find = (root: Value, ...keys: Value[]): Value =>
  keys.reduce<Value>(
    (value, key) => (typeof value === 'object' && value ? entry(value as Dict, textOf(key)) : undefined),
    root,
  );

/** Source: cli-runtime printers/template.go. */
const functions: Functions = {
  exists: fn('ad*', (...args) => (find(...args) ?? null) !== null),
  base64decode: fn('s', decodeBase64, { character: 1 }),
};

const comparison = (holds: (a: number, b: number) => boolean) =>
  fn('aa', (a, b) => a !== null && holds(a as number, b as number));
const shown = (value: Value): string => textOf(value ?? '<no value>');

/** Before revision 6, these accept any types. */
const lenientFunctions: Functions = {
  ...functions,
  base64decode: fn('d', (value) => decodeBase64(textOf(value))),
  index: fn('ad*', find),
  len: fn('a', (value) => BigInt(Object.keys(value ?? {}).length)),
  eq: fn('aa*', (first, ...others) => others.some((other) => looseValue(other) === looseValue(first))),
  ne: fn('aa', (a, b) => looseValue(a) !== looseValue(b)),
  lt: comparison((a, b) => a < b),
  le: comparison((a, b) => a <= b),
  gt: comparison((a, b) => a > b),
  ge: comparison((a, b) => a >= b),
  print: fn('d*', (...values) => values.map(shown).join('')),
  printf: fn('dd*', (format, ...values) =>
    textOf(format).replace(/%([-+]?\d{0,4})([a-z%])/g, (_, width: string, verb: string) => {
      const text = verb === '%' ? verb : verb === 'q' ? quote(shown(values.shift())) : shown(values.shift());
      return text.padEnd(-Number(width)).padStart(Number(width));
    }),
  ),
};

const looseValue = (value: Value): Value => (typeof value === 'bigint' ? Number(value) : value);

/** The printer for `-o go-template`. */
export function goTemplateOf(text: string, allowsMissingKeys: boolean, isLenient = false): (root: unknown) => string {
  const missingKey = allowsMissingKeys || isLenient ? 'invalid' : 'error';
  const parsed = (): Templates => {
    const templates = new Templates(isLenient ? lenientFunctions : functions, {
      missingKey,
      isLenient,
      hasLooseLiterals: isLenient,
    });
    failing(`error parsing template ${text},`, () => templates.add({ name: 'output', text }));
    return templates;
  };
  parsed();
  // Each object of a watch gets a new budget.
  return (root) =>
    failing(`error executing template ${quote(text)}:`, () => parsed().execute('output', fromObject(root)));
}

function failing<T>(context: string, run: () => T): T {
  try {
    return run();
  } catch (error) {
    if (error instanceof TemplateError || error instanceof LimitError) fail(`${context} ${error.message}`);
    throw error;
  }
}
