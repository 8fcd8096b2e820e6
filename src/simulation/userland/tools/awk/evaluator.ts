import { getOrInsert } from '../../../../protocol/collections.ts';
import type { SafeRegExp } from '../../../apimachinery/regexp/safe-regexp.ts';
import { power } from './mathematics.ts';
import { functions, match, type FunctionHost, split, substitute } from './functions.ts';
import { type AwkArray, compare, isTrue, numberOf, patternOf, Row, textOf } from './state.ts';
import type { AwkProgram, Expression, Value } from './syntax.ts';

/** The variables of an awk program, and the values of expressions that take no time. */
export class Evaluator implements FunctionHost {
  readonly row = new Row(() => ({ between: textOf(this.get('FS')), out: textOf(this.get('OFS')) }));
  /** How much the variables have grown since this was last reset to 0. */
  grownBytes = 0;
  private values = new Map<string, Value>([
    ['FS', ' '],
    ['OFS', ' '],
    ['ORS', '\n'],
    ['RS', '\n'],
    ['SUBSEP', '\x1c'],
    ['NR', 0],
    ['FNR', 0],
  ]);
  private readonly arrays = new Map<string, AwkArray>();
  /** The running function's parameters: their values, or the arrays that they refer to. */
  private frame = new Map<string, { value: Value | undefined; array: AwkArray | undefined }>();
  private readonly instants = new WeakMap<Expression, boolean>();
  private readonly program: AwkProgram;
  readonly nowUs: () => number;
  readonly random: () => number;

  constructor(program: AwkProgram, nowUs: () => number, random: () => number) {
    this.program = program;
    this.nowUs = nowUs;
    this.random = random;
  }

  get separator(): string {
    return textOf(this.get('FS'));
  }

  line(): string {
    return this.row.get(0);
  }

  /** Increments NR and FNR. */
  count(): void {
    this.values.set('NR', numberOf(this.get('NR')) + 1);
    this.values.set('FNR', numberOf(this.get('FNR')) + 1);
  }

  get(name: string): Value {
    if (name === 'NF') return this.row.count;
    const local = this.frame.get(name);
    return (local ? local.value : this.values.get(name)) ?? { text: '' };
  }

  set(name: string, value: Value): void {
    if (typeof value === 'string') this.grownBytes += value.length;
    const local = this.frame.get(name);
    if (name === 'NF') this.row.count = numberOf(value);
    else if (local) local.value = value;
    else this.values.set(name, value);
  }

  isArray(name: string): boolean {
    const local = this.frame.get(name);
    return local ? local.value === undefined : this.arrays.has(name) || !this.values.has(name);
  }

  array(name: string): AwkArray {
    const local = this.frame.get(name);
    if (local) return (local.array ??= new Map());
    return getOrInsert(this.arrays, name, () => new Map());
  }

  /** Enters a function and returns a callback that leaves it. An unset variable passed by name may become an array. */
  enter(parameters: readonly string[], given: readonly Expression[], values: readonly Value[]): () => void {
    const before = this.frame;
    const frame: typeof before = new Map();
    parameters.forEach((name, i) => {
      const one = given[i];
      const array = one?.kind === 'variable' && this.isArray(one.name) ? this.array(one.name) : undefined;
      frame.set(name, { value: array || i >= given.length ? undefined : values[i], array });
    });
    this.frame = frame;
    return () => void (this.frame = before);
  }

  key(index: readonly Expression[]): string {
    if (index.length === 1) return textOf(this.value(index[0]));
    return index.map((one) => textOf(this.value(one))).join(textOf(this.get('SUBSEP')));
  }

  /** Whether an expression calls nothing that takes time. */
  isInstant(expression: Expression): boolean {
    return getOrInsert(this.instants, expression, () => this.looksInstant(expression));
  }

  private looksInstant(expression: Expression): boolean {
    if (expression.kind === 'getline') return false;
    if (expression.kind === 'call' && (expression.name === 'system' || this.program.functions.has(expression.name)))
      return false;
    for (const inside of Object.values(expression) as unknown[]) {
      const all = Array.isArray(inside) ? inside : [inside];
      if (
        !all.every(
          (one) => typeof one !== 'object' || one === null || !('kind' in one) || this.isInstant(one as Expression),
        )
      )
        return false;
    }
    return true;
  }

  value(expression: Expression): Value {
    switch (expression.kind) {
      case 'value':
        return expression.value;
      case 'pattern':
        return Number(expression.expression.test(this.row.get(0)));
      case 'variable':
        return this.get(expression.name);
      case 'element': {
        const array = this.array(expression.name);
        const key = this.key(expression.index);
        if (!array.has(key)) this.put(array, key, { text: '' });
        return array.get(key)!;
      }
      case 'field':
        return { text: this.row.get(numberOf(this.value(expression.index))) };
      case 'unary': {
        const value = this.value(expression.operand);
        if (expression.operator === '!') return Number(!isTrue(value));
        return expression.operator === '-' ? -numberOf(value) : numberOf(value);
      }
      case 'binary':
        return this.binary(expression);
      case 'choice':
        return this.value(isTrue(this.value(expression.condition)) ? expression.yes : expression.no);
      case 'assign': {
        const value = this.value(expression.value);
        const operator = expression.operator.slice(0, -1);
        return this.assign(
          expression.target,
          operator === '' ? value : calculate(operator, numberOf(this.value(expression.target)), numberOf(value)),
        );
      }
      case 'step': {
        const before = numberOf(this.value(expression.target));
        const after = before + (expression.operator === '++' ? 1 : -1);
        this.assign(expression.target, after);
        return expression.isBefore ? after : before;
      }
      case 'in':
        return Number(this.array(expression.name).has(this.key(expression.index)));
      case 'call':
        return this.call(expression);
      default:
        return '';
    }
  }

  private put(array: AwkArray, key: string, value: Value): void {
    this.grownBytes += 64 + key.length + (typeof value === 'string' ? value.length : 0);
    array.set(key, value);
  }

  assign(target: Expression, value: Value): Value {
    if (target.kind === 'variable') this.set(target.name, value);
    else if (target.kind === 'element') this.put(this.array(target.name), this.key(target.index), value);
    else if (target.kind === 'field') this.row.set(numberOf(this.value(target.index)), textOf(value));
    return value;
  }

  private binary({ operator, left, right }: Expression & { kind: 'binary' }): Value {
    const first = this.value(left);
    if (operator === '&&') return Number(isTrue(first) && isTrue(this.value(right)));
    if (operator === '||') return Number(isTrue(first) || isTrue(this.value(right)));
    if (operator === '~' || operator === '!~')
      return Number(this.expression(right).test(textOf(first)) === (operator === '~'));
    const second = this.value(right);
    if (operator === ' ') return textOf(first) + textOf(second);
    if (/[<>=]/.test(operator)) return Number(holds(operator, compare(first, second)));
    return calculate(operator, numberOf(first), numberOf(second));
  }

  private expression(expression: Expression): SafeRegExp {
    return expression.kind === 'pattern' ? expression.expression : patternOf(textOf(this.value(expression)));
  }

  private call({ name, given }: Expression & { kind: 'call' }): Value {
    const [first, second, third] = given;
    if (name === 'length' && first?.kind === 'variable' && this.isArray(first.name)) return this.array(first.name).size;
    if (name === 'split' && second?.kind === 'variable') {
      const separator =
        third?.kind === 'pattern' ? third.expression : third ? textOf(this.value(third)) : this.separator;
      return split(textOf(this.value(first)), this.array(second.name), separator);
    }
    if (name === 'sub' || name === 'gsub') {
      const target: Expression = third ?? { kind: 'field', index: { kind: 'value', value: 0 } };
      const { text, count } = substitute(
        textOf(this.value(target)),
        this.expression(first),
        textOf(this.value(second)),
        name === 'gsub',
      );
      if (count > 0) this.assign(target, text);
      return count;
    }
    if (name === 'match') return match(textOf(this.value(first)), this.expression(second), this);
    const found = functions.get(name);
    if (!found) throw `calling undefined function ${name}`;
    return found(
      given.map((one) => this.value(one)),
      this,
    );
  }
}

function calculate(operator: string, a: number, b: number): number {
  switch (operator) {
    case '+':
      return a + b;
    case '-':
      return a - b;
    case '*':
      return a * b;
    case '/':
    case '%':
      if (b === 0) throw 'division by zero';
      return operator === '/' ? a / b : a % b;
    default:
      return power(a, b);
  }
}

function holds(operator: string, order: number): boolean {
  switch (operator) {
    case '==':
      return order === 0;
    case '!=':
      return order !== 0;
    case '<':
      return order < 0;
    case '>':
      return order > 0;
    case '<=':
      return order <= 0;
    default:
      return order >= 0;
  }
}
