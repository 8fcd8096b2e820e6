import type { Token } from './lexer.ts';
import type { Expression } from './syntax.ts';

export const MAX_DEPTH = 200;
/** In order of increasing precedence. Concatenation is between comparison and addition. */
const comparisons = ['<', '<=', '==', '!=', '>', '>='];
const withoutParentheses = new Set(['length']);

/** Parses awk expressions, from the lowest precedence to the highest. */
export class ExpressionParser {
  protected at = 0;
  protected depth = 0;
  /** Set inside `print`, where `>` is a redirection and not a comparison. */
  protected noGreater = false;
  protected readonly tokens: readonly Token[];

  constructor(tokens: readonly Token[]) {
    this.tokens = tokens;
  }

  protected get token(): Token {
    return this.tokens[this.at];
  }

  protected is(value: string): boolean {
    return (this.token.kind === 'sign' || this.token.kind === 'name') && this.token.value === value;
  }

  protected takes(value: string): boolean {
    if (!this.is(value)) return false;
    this.at++;
    return true;
  }

  protected expect(value: string): void {
    if (!this.takes(value)) throw this.problem();
  }

  protected problem(): string {
    const { token } = this;
    return token.kind === 'end'
      ? 'unexpected end of program'
      : `syntax error near '${String(token.value) === '\n' ? 'newline' : String(token.value)}'`;
  }

  protected lineEnds(): void {
    while (this.is('\n') || this.is(';')) this.at++;
  }

  protected newlines(): void {
    while (this.is('\n')) this.at++;
  }

  protected name(): string {
    const { token } = this;
    if (token.kind !== 'name') throw this.problem();
    this.at++;
    return token.value;
  }

  protected list(close?: string): Expression[] {
    const list: Expression[] = [];
    if (close !== undefined && this.takes(close)) return list;
    do {
      this.newlines();
      list.push(this.expression());
    } while (this.takes(','));
    if (close !== undefined) this.expect(close);
    return list;
  }

  protected expression(): Expression {
    if (++this.depth > MAX_DEPTH) throw 'expression too deep';
    const left = this.choice();
    this.depth--;
    const operator = this.token.kind === 'sign' ? this.token.value : '';
    if (!/^(?:[-+*/%^]|\*\*)?=$/.test(operator) || !isPlace(left)) return left;
    this.at++;
    this.newlines();
    return { kind: 'assign', operator, target: left, value: this.expression() };
  }

  protected choice(): Expression {
    const condition = this.either();
    if (!this.takes('?')) return condition;
    this.newlines();
    const yes = this.expression();
    this.newlines();
    this.expect(':');
    this.newlines();
    return { kind: 'choice', condition, yes, no: this.expression() };
  }

  protected joined(operators: readonly string[], next: () => Expression): Expression {
    let left = next();
    for (;;) {
      const operator = operators.find((one) => this.takes(one));
      if (operator === undefined) return left;
      this.newlines();
      left = { kind: 'binary', operator, left, right: next() };
    }
  }

  protected either = (): Expression => this.joined(['||'], this.both);
  protected both = (): Expression => this.joined(['&&'], this.membership);

  protected membership = (): Expression => {
    let left = this.match();
    while (this.takes('in')) left = { kind: 'in', index: [left], name: this.name() };
    return left;
  };

  protected match(): Expression {
    return this.joined(['~', '!~'], this.comparison);
  }

  protected comparison = (): Expression => {
    const left = this.concatenation();
    const operator = comparisons.find((one) => !(one === '>' && this.noGreater) && this.is(one));
    if (operator !== undefined) {
      this.at++;
      return { kind: 'binary', operator, left, right: this.concatenation() };
    }
    if (this.noGreater || !this.is('|') || this.tokens[this.at + 1]?.value !== 'getline') return left;
    this.at += 2;
    return this.getline(left, true);
  };

  protected getline(from: Expression | undefined, isCommand: boolean): Expression {
    const isTarget = this.is('$') || (this.token.kind === 'name' && !this.token.isCall && this.token.value !== 'in');
    const target = isTarget ? this.primary() : undefined;
    const file = !isCommand && this.takes('<') ? this.primary() : from;
    return { kind: 'getline', isCommand, ...(target ? { target } : {}), ...(file ? { from: file } : {}) };
  }

  protected concatenation = (): Expression => {
    let left = this.sum();
    while (this.beginsOperand()) left = { kind: 'binary', operator: ' ', left, right: this.sum() };
    return left;
  };

  protected beginsOperand(): boolean {
    const { token } = this;
    if (token.kind === 'name') return token.value !== 'in' && token.value !== 'getline';
    if (token.kind === 'sign') return ['$', '!', '(', '-', '+', '++', '--'].includes(token.value);
    return token.kind !== 'end';
  }

  protected sum = (): Expression => this.joined(['+', '-'], this.product);
  protected product = (): Expression => this.joined(['*', '/', '%'], this.unary);

  protected unary = (): Expression => {
    const operator = ['!', '-', '+'].find((one) => this.takes(one));
    if (operator === undefined) return this.power();
    if (++this.depth > MAX_DEPTH) throw 'expression too deep';
    const operand = this.unary();
    this.depth--;
    return { kind: 'unary', operator, operand };
  };

  protected power(): Expression {
    const base = this.step();
    if (!this.takes('^') && !this.takes('**')) return base;
    return { kind: 'binary', operator: '^', left: base, right: this.is('-') ? this.unary() : this.power() };
  }

  protected step(): Expression {
    const before = ['++', '--'].find((one) => this.takes(one));
    if (before !== undefined) return { kind: 'step', operator: before, target: this.primary(), isBefore: true };
    const target = this.primary();
    const after = isPlace(target) ? ['++', '--'].find((one) => this.takes(one)) : undefined;
    return after === undefined ? target : { kind: 'step', operator: after, target, isBefore: false };
  }

  protected primary(): Expression {
    const { token } = this;
    this.at++;
    switch (token.kind) {
      case 'number':
      case 'string':
        return { kind: 'value', value: token.value };
      case 'pattern':
        return { kind: 'pattern', expression: token.value };
      case 'name':
        return this.named(token);
      default:
        break;
    }
    if (token.value === '$')
      return { kind: 'field', index: this.is('++') || this.is('--') || this.is('-') ? this.unary() : this.primary() };
    if (token.value === '(') return this.parenthesis();
    this.at--;
    throw this.problem();
  }

  protected parenthesis(): Expression {
    const { noGreater } = this;
    this.noGreater = false;
    const list = this.list(')');
    this.noGreater = noGreater;
    if (list.length === 1) return list[0];
    // `(i, j) in a`.
    this.expect('in');
    return { kind: 'in', index: list, name: this.name() };
  }

  protected named({ value, isCall }: Token & { kind: 'name' }): Expression {
    if (value === 'getline') return this.getline(undefined, false);
    const { noGreater } = this;
    this.noGreater = false;
    try {
      if (isCall) return (this.at++, { kind: 'call', name: value, given: this.list(')') });
      if (withoutParentheses.has(value)) return { kind: 'call', name: value, given: [] };
      if (this.takes('[')) return { kind: 'element', name: value, index: this.list(']') };
      return { kind: 'variable', name: value };
    } finally {
      this.noGreater = noGreater;
    }
  }
}

const isPlace = ({ kind }: Expression): boolean => kind === 'variable' || kind === 'element' || kind === 'field';
