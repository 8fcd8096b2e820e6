/** The variables that an expression reads and writes. `index` is an array subscript. */
export interface Numbers {
  get(name: string, index?: string): string;
  set(name: string, value: string, index?: string): void;
}

/** An evaluation error, worded as in BusyBox: `divide by zero` or `arithmetic syntax error`. */
export class ArithmeticProblem {
  readonly text: string;
  constructor(text = 'arithmetic syntax error') {
    this.text = text;
  }
}

const token =
  /\s*(0[xX][0-9a-fA-F]+|\d+#\w+|\d+|[A-Za-z_]\w*|<<=|>>=|\*\*|<<|>>|[-+*/%&|^<>=!]=|\+\+|--|&&|\|\||[-+*/%()<>!~&|^?:=,[\]])/y;
const binary: readonly (readonly string[])[] = [
  ['||'],
  ['&&'],
  ['|'],
  ['^'],
  ['&'],
  ['==', '!='],
  ['<', '>', '<=', '>='],
  ['<<', '>>'],
  ['+', '-'],
  ['*', '/', '%'],
];
const MAX_DEPTH = 100;

/**
 * Evaluates `$((…))` with 64-bit integers. Throws an ArithmeticProblem. Source: POSIX 2017, 2.6.4, with `**`, `++` and
 * `,` as ash and bash have them.
 */
export function arithmetic(text: string, numbers: Numbers): bigint {
  return new Expression(text, numbers, 0).whole();
}

/** A value, and the variable that it came from if it's assignable. */
interface Value {
  readonly value: bigint;
  readonly place?: { readonly name: string; readonly index: string | undefined };
}

class Expression {
  private readonly tokens: string[] = [];
  private at = 0;
  private depth: number;
  /** Nonzero in the unevaluated operand of `?:`, `&&` or `||`, where side effects are suppressed. */
  private idle = 0;
  private readonly numbers: Numbers;

  constructor(text: string, numbers: Numbers, depth: number) {
    this.numbers = numbers;
    this.depth = depth;
    token.lastIndex = 0;
    let end = 0;
    for (let match = token.exec(text); match; match = token.exec(text)) {
      this.tokens.push(match[1]);
      end = token.lastIndex;
    }
    if (text.slice(end).trim() !== '') throw new ArithmeticProblem();
  }

  whole(): bigint {
    if (this.tokens.length === 0) return 0n;
    const { value } = this.sequence();
    if (this.at < this.tokens.length) throw new ArithmeticProblem();
    return value;
  }

  private takes(text: string): boolean {
    if (this.tokens[this.at] !== text) return false;
    this.at++;
    return true;
  }

  private sequence(): Value {
    if (++this.depth > MAX_DEPTH) throw new ArithmeticProblem();
    let value = this.assignment();
    while (this.takes(',')) value = this.assignment();
    this.depth--;
    return value;
  }

  private assignment(): Value {
    const left = this.choice();
    const operator = this.tokens[this.at] ?? '';
    if (!/^(?:[-+*/%&|^]|<<|>>)?=$/.test(operator)) return left;
    if (!left.place) throw new ArithmeticProblem();
    this.at++;
    const right = this.assignment().value;
    return this.store(left.place, operator === '=' ? right : this.apply(operator.slice(0, -1), left.value, right));
  }

  private store(place: NonNullable<Value['place']>, value: bigint): Value {
    if (this.idle === 0) this.numbers.set(place.name, String(value), place.index);
    return { value };
  }

  private choice(): Value {
    const condition = this.level(0);
    if (!this.takes('?')) return condition;
    const isTrue = condition.value !== 0n;
    const first = this.unless(!isTrue, () => this.assignment());
    if (!this.takes(':')) throw new ArithmeticProblem();
    const second = this.unless(isTrue, () => this.assignment());
    return { value: (isTrue ? first : second).value };
  }

  private unless(idle: boolean, read: () => Value): Value {
    if (idle) this.idle++;
    const value = read();
    if (idle) this.idle--;
    return value;
  }

  private level(depth: number): Value {
    if (depth === binary.length) return this.power();
    let left = this.level(depth + 1);
    while (binary[depth].includes(this.tokens[this.at])) {
      const operator = this.tokens[this.at++];
      const decided = (operator === '&&' && left.value === 0n) || (operator === '||' && left.value !== 0n);
      const right = this.unless(decided, () => this.level(depth + 1));
      left = { value: this.apply(operator, left.value, right.value) };
    }
    return left;
  }

  private power(): Value {
    const base = this.unary();
    if (!this.takes('**')) return base;
    const exponent = this.power().value;
    if (exponent < 0n || exponent > 4_096n) throw new ArithmeticProblem('exponent less than 0');
    return { value: powerOf(base.value, exponent) };
  }

  private unary(): Value {
    const operator = this.tokens[this.at++];
    switch (operator) {
      case '-':
        return { value: BigInt.asIntN(64, -this.nested()) };
      case '+':
        return { value: this.nested() };
      case '!':
        return { value: this.nested() === 0n ? 1n : 0n };
      case '~':
        return { value: ~this.nested() };
      case '++':
      case '--': {
        const { place, value } = this.unary();
        if (!place) throw new ArithmeticProblem();
        return this.store(place, operator === '++' ? value + 1n : value - 1n);
      }
      case '(': {
        const inner = this.sequence();
        if (!this.takes(')')) throw new ArithmeticProblem();
        return { value: inner.value };
      }
      default:
        return this.operand(operator);
    }
  }

  private nested(): bigint {
    if (++this.depth > MAX_DEPTH) throw new ArithmeticProblem();
    const { value } = this.unary();
    this.depth--;
    return value;
  }

  private operand(text: string | undefined): Value {
    if (text === undefined) throw new ArithmeticProblem();
    if (/^\d/.test(text)) return { value: numberOf(text) };
    if (!/^[A-Za-z_]/.test(text)) throw new ArithmeticProblem();
    let index: string | undefined;
    if (this.takes('[')) {
      index = String(this.sequence().value);
      if (!this.takes(']')) throw new ArithmeticProblem();
    }
    const place = { name: text, index };
    const content = this.numbers.get(text, index).trim();
    const value = /^-?\d+$/.test(content)
      ? numberOf(content)
      : new Expression(content, this.numbers, this.depth + 1).whole();
    const step = this.tokens[this.at];
    if (step !== '++' && step !== '--') return { value, place };
    this.at++;
    this.store(place, step === '++' ? value + 1n : value - 1n);
    return { value };
  }

  private apply(operator: string, a: bigint, b: bigint): bigint {
    if ((operator === '/' || operator === '%') && b === 0n) {
      if (this.idle > 0) return 0n;
      throw new ArithmeticProblem('divide by zero');
    }
    return BigInt.asIntN(64, operations[operator](a, b));
  }
}

function powerOf(base: bigint, exponent: bigint): bigint {
  let value = 1n;
  for (let i = 0n; i < exponent; i++) value = BigInt.asIntN(64, value * base);
  return value;
}

const truth = (value: boolean): bigint => (value ? 1n : 0n);

const operations: Readonly<Record<string, (a: bigint, b: bigint) => bigint>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  '&': (a, b) => a & b,
  '|': (a, b) => a | b,
  '^': (a, b) => a ^ b,
  '<<': (a, b) => a << (b & 63n),
  '>>': (a, b) => a >> (b & 63n),
  '==': (a, b) => truth(a === b),
  '!=': (a, b) => truth(a !== b),
  '<': (a, b) => truth(a < b),
  '>': (a, b) => truth(a > b),
  '<=': (a, b) => truth(a <= b),
  '>=': (a, b) => truth(a >= b),
  '&&': (a, b) => truth(a !== 0n && b !== 0n),
  '||': (a, b) => truth(a !== 0n || b !== 0n),
};

/** `12`, `0x1f`, `017`, `2#101`. */
function numberOf(text: string): bigint {
  const [, base, digits] = /^(\d+)#(\w+)$/.exec(text) ?? [];
  if (base !== undefined) {
    let value = 0n;
    for (const digit of digits!.toLowerCase()) {
      const one = parseInt(digit, 36);
      if (!(one < Number(base))) throw new ArithmeticProblem();
      value = value * BigInt(base) + BigInt(one);
    }
    return BigInt.asIntN(64, value);
  }
  if (/^0\d/.test(text)) {
    if (/[89]/.test(text)) throw new ArithmeticProblem();
    return BigInt.asIntN(64, BigInt(`0o${text.slice(1)}`));
  }
  return BigInt.asIntN(64, BigInt(text));
}
