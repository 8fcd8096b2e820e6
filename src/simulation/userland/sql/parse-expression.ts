import type { SqlSurroundings } from './functions.ts';
import { type Expression, SqlError } from './syntax.ts';
import { type Token, tokensOf } from './tokens.ts';
import { type Feature, unsupportedOperators, unsupportedSyntax } from './unsupported.ts';

const comparisons = ['=', '<>', '!=', '<', '>', '<=', '>=', 'like', 'ilike'];
/** Reserved words, which end an expression and can't be column names. */
const reserved = new Set(
  `select from where and or not in is like between order group by having limit offset join left right inner outer cross on as union values set into case when
  then else end desc asc using returning with create table insert update delete drop`.split(/\s+/),
);
/** Functions that are called without parentheses. */
const bare = /^(current_(timestamp|date|time|user|database)|localtime(stamp)?|session_user)$/;

export type Dialect = { readonly isMysql: boolean } & Partial<SqlSurroundings>;

const DEEPEST = 50;
const LONGEST = 1_500;

/** Parses expressions by recursive descent, from the lowest precedence to the highest. */
export abstract class ExpressionParser {
  protected at = 0;
  /** The current parenthesis depth. `parts` counts the expression's parts so far. */
  protected open = 0;
  private parts = 0;
  protected readonly tokens: readonly Token[];
  protected readonly sql: string;
  protected readonly dialect: Dialect;

  constructor(sql: string, dialect: Dialect) {
    this.tokens = tokensOf(sql, dialect.isMysql);
    this.sql = sql;
    this.dialect = dialect;
  }

  protected get next(): Token {
    return this.tokens[Math.min(this.at, this.tokens.length - 1)];
  }

  protected unsupported(feature: string): never {
    throw new SqlError('unsupported', [feature], this.next.at);
  }

  /** Throws if one of the features comes next. */
  private reject(features: readonly Feature[]): void {
    for (const [tokens, name] of features) if (this.is(...tokens)) this.unsupported(name);
  }

  protected fail(): never {
    this.reject(unsupportedSyntax);
    if (this.is('select') && this.tokens[this.at - 1]?.text === '(') this.unsupported('subquery');
    throw new SqlError('syntax', [this.next.text], this.next.at);
  }

  /** Whether these unquoted words and symbols come next. */
  protected is(...words: readonly string[]): boolean {
    return words.every((word, i) => {
      const token = this.tokens[Math.min(this.at + i, this.tokens.length - 1)];
      return (token.kind === 'word' || token.kind === 'sign') && token.text.toLowerCase() === word;
    });
  }

  protected accept(...words: readonly string[]): boolean {
    if (!this.is(...words)) return false;
    this.at += words.length;
    return true;
  }

  protected expect(...words: readonly string[]): void {
    for (const word of words) if (!this.accept(word)) this.fail();
  }

  protected name(): string {
    const { kind, text } = this.next;
    if (kind !== 'name' && (kind !== 'word' || reserved.has(text.toLowerCase()))) this.fail();
    this.at++;
    return kind === 'word' && !this.dialect.isMysql ? text.toLowerCase() : text;
  }

  /** `users`, `public.users` or `shop.users`. */
  protected table(): string {
    const name = this.name();
    return this.accept('.') ? `${name}.${this.name()}` : name;
  }

  protected names(): string[] {
    return this.enclosed(() => this.name());
  }

  /** A list in parentheses. */
  protected enclosed<T>(one: () => T): T[] {
    this.expect('(');
    const items = this.list(one);
    this.expect(')');
    return items;
  }

  protected list<T>(one: () => T): T[] {
    const items = [one()];
    while (this.accept(',')) items.push(one());
    return items;
  }

  protected expression(): Expression {
    if (this.open === 0) this.parts = 0;
    if (++this.open > DEEPEST) this.tooLong();
    const left = this.chain(['or'], () => this.chain(['and'], () => this.negation()));
    this.open--;
    return left;
  }

  private tooLong(): never {
    return this.unsupported('so long an expression');
  }

  private negation(): Expression {
    if (++this.parts > LONGEST) this.tooLong();
    return this.accept('not') ? { kind: 'unary', operator: 'not', of: this.negation() } : this.comparison();
  }

  private comparison(): Expression {
    const left = this.sum();
    // In a column definition: `DEFAULT 0 NOT NULL`.
    if (this.is('not', 'null')) return left;
    if (this.accept('is')) {
      const isNot = this.accept('not');
      if (!this.accept('null')) return this.truth(left, isNot);
      return not(isNot, { kind: 'is-null', of: left });
    }
    const isNot = this.accept('not');
    if (this.accept('in')) {
      const matches = this.enclosed(() => binary('=', left, this.expression()));
      return not(
        isNot,
        matches.reduce((one, other) => binary('or', one, other)),
      );
    }
    if (this.accept('between')) {
      const from = binary('>=', left, this.sum());
      this.expect('and');
      return not(isNot, binary('and', from, binary('<=', left, this.sum())));
    }
    const operator = comparisons.find((one) => this.accept(one));
    if (operator === undefined) return isNot ? this.fail() : left;
    return not(isNot, binary(operator === '!=' ? '<>' : operator, left, this.sum()));
  }

  /** `IS TRUE`. */
  private truth(of: Expression, isNot: boolean): Expression {
    const value = this.accept('true') || (!this.accept('false') && this.fail());
    return not(isNot, binary('=', of, { kind: 'value', value }));
  }

  private sum(): Expression {
    return this.chain(['+', '-', '||'], () => this.chain(['*', '/', '%'], () => this.factor()));
  }

  /** Operands that are joined by left-associative operators. */
  private chain(operators: readonly string[], operand: () => Expression): Expression {
    let left = operand();
    for (let operator; (operator = operators.find((one) => this.accept(one)));)
      left = binary(operator, left, operand());
    return left;
  }

  private factor(): Expression {
    if (++this.parts > LONGEST) this.tooLong();
    if (this.accept('-')) return { kind: 'unary', operator: '-', of: this.factor() };
    let value = this.atom();
    // PostgreSQL's `value::type`.
    while (this.accept('::'))
      value = { kind: 'call', name: 'cast', args: [value, this.typeName()], isDistinct: false, at: 0 };
    if (!this.is(',') && !this.is(')')) this.reject(unsupportedOperators);
    return value;
  }

  private typeName(): Expression {
    const value = this.name().toLowerCase();
    if (this.accept('(')) while (!this.accept(')')) this.at++;
    return { kind: 'value', value };
  }

  private atom(): Expression {
    const { kind, text, at } = this.next;
    if (kind === 'number' || kind === 'text') {
      this.at++;
      return { kind: 'value', value: kind === 'text' ? text : Number(text) };
    }
    for (const value of [null, true, false]) if (this.accept(String(value))) return { kind: 'value', value };
    if (this.accept('(')) {
      if (this.is('select')) throw new SqlError('unsupported', ['subquery'], at);
      const inner = this.expression();
      this.expect(')');
      return inner;
    }
    if (this.accept('case')) return this.choice();
    if (this.accept('*')) return { kind: 'star' };
    if (this.is('interval') && /^(text|number)$/.test(this.tokens[this.at + 1].kind)) this.unsupported('INTERVAL');
    const name = this.name();
    if (this.accept('(')) return this.call(name.toLowerCase(), at);
    if (bare.test(name.toLowerCase()) && kind === 'word')
      return { kind: 'call', name: name.toLowerCase(), args: [], isDistinct: false, at };
    if (!this.accept('.')) return { kind: 'column', name, at };
    return { kind: 'column', table: name, name: this.accept('*') ? '*' : this.name(), at };
  }

  private call(name: string, at: number): Expression {
    const isDistinct = this.accept('distinct');
    const args = this.is(')') ? [] : this.list(() => this.expression());
    if (name === 'cast' && args.length > 0) args.push(this.accept('as') ? this.typeName() : this.fail());
    this.expect(')');
    return { kind: 'call', name, args, isDistinct, at };
  }

  private choice(): Expression {
    const of = this.is('when') ? undefined : this.expression();
    const branches: [Expression, Expression][] = [];
    while (this.accept('when')) {
      const when = this.expression();
      this.expect('then');
      branches.push([of ? binary('=', of, when) : when, this.expression()]);
    }
    const otherwise: Expression = this.accept('else') ? this.expression() : { kind: 'value', value: null };
    this.expect('end');
    return { kind: 'case', branches, otherwise };
  }
}

const binary = (operator: string, left: Expression, right: Expression) =>
  ({ kind: 'binary', operator, left, right }) as const;
const not = (isNot: boolean, of: Expression): Expression => (isNot ? { kind: 'unary', operator: 'not', of } : of);
