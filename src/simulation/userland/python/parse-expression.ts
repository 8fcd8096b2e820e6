import { Beyond } from './values.ts';
import type { Expression } from './syntax.ts';
import { PythonSyntaxError, type Token, tokensOf } from './tokens.ts';

/** Binary operators by precedence, lowest first. */
const levels: readonly (readonly string[])[] = [
  ['or'],
  ['and'],
  ['not'],
  ['in', 'not in', 'is', 'is not', '<', '<=', '>', '>=', '!=', '=='],
  ['|'],
  ['^'],
  ['&'],
  ['<<', '>>'],
  ['+', '-'],
  ['*', '/', '//', '%'],
];
const constants: Readonly<Record<string, boolean | null | undefined>> = { True: true, False: false, None: null };
const keywords = new Set(
  'and as assert async await break class continue def del elif else except finally for from global if import in is lambda nonlocal not or pass raise return try while with yield'.split(
    ' ',
  ),
);

/** Reads expressions from tokens. */
export class ExpressionParser {
  protected at = 0;
  protected readonly tokens: readonly Token[];

  constructor(tokens: readonly Token[]) {
    this.tokens = tokens;
  }

  protected get next(): Token {
    return this.tokens[this.at];
  }

  protected is(text: string): boolean {
    const { kind, text: own } = this.next;
    return own === text && (kind === 'name' || kind === 'operator');
  }

  protected isAt(kind: Token['kind']): boolean {
    return this.next.kind === kind;
  }

  protected accept(text: string): boolean {
    if (!this.is(text)) return false;
    this.at++;
    return true;
  }

  protected expect(text: string): void {
    if (!this.accept(text)) this.fail(text === ':' ? "expected ':'" : 'invalid syntax');
  }

  protected fail(message = 'invalid syntax'): never {
    throw new PythonSyntaxError(message, this.next.line);
  }

  protected name(): string {
    const { kind, text } = this.next;
    if (kind !== 'name' || keywords.has(text)) this.fail();
    this.at++;
    return text;
  }

  /** One expression, or several with commas between them. */
  expressions(): Expression {
    const first = this.expression();
    if (!this.is(',')) return first;
    const items = [first];
    while (this.accept(',') && !this.atEnd()) items.push(this.expression());
    return { kind: 'tuple', items };
  }

  private atEnd(): boolean {
    return this.next.kind === 'new-line' || ['=', ')', ']', ':', ';'].some((text) => this.is(text));
  }

  expression(): Expression {
    if (this.is('lambda')) this.fail('lambda is not simulated');
    const then = this.binary(0);
    if (!this.accept('if')) return then;
    const condition = this.binary(0);
    this.expect('else');
    return { kind: 'choice', condition, then, otherwise: this.expression() };
  }

  private binary(level: number): Expression {
    if (level === levels.length) return this.unary();
    if (level === 2)
      return this.accept('not') ? { kind: 'unary', operator: 'not', of: this.binary(2) } : this.binary(3);
    let left = this.binary(level + 1);
    for (let operator = this.operatorOf(level); operator !== undefined; operator = this.operatorOf(level))
      left = { kind: 'binary', operator, left, right: this.binary(level + 1) };
    return left;
  }

  private operatorOf(level: number): string | undefined {
    const { text } = this.next;
    const following = this.tokens[this.at + 1]?.text;
    const operator =
      text === 'not' && following === 'in' ? 'not in' : text === 'is' && following === 'not' ? 'is not' : text;
    if (!levels[level].includes(operator) || !this.is(text)) return undefined;
    this.at += operator.includes(' ') ? 2 : 1;
    return operator;
  }

  private unary(): Expression {
    for (const operator of ['-', '+', '~'])
      if (this.accept(operator)) return { kind: 'unary', operator, of: this.unary() };
    const base = this.postfix();
    return this.accept('**') ? { kind: 'binary', operator: '**', left: base, right: this.unary() } : base;
  }

  protected postfix(): Expression {
    let value = this.atom();
    for (;;) {
      if (this.accept('.')) value = { kind: 'attribute', of: value, name: this.name() };
      else if (this.accept('(')) value = this.call(value);
      else if (this.accept('[')) value = this.index(value);
      else return value;
    }
  }

  private call(of: Expression): Expression {
    const args: Expression[] = [];
    const named = new Map<string, Expression>();
    while (!this.accept(')')) {
      if (this.next.kind === 'name' && this.tokens[this.at + 1].text === '=') {
        const name = this.name();
        this.at++;
        named.set(name, this.expression());
      } else args.push(this.comprehended(this.expression(), ')'));
      if (!this.is(')')) this.expect(',');
    }
    return { kind: 'call', of, args, named };
  }

  private index(of: Expression): Expression {
    const part = (): Expression | undefined => (this.is(':') || this.is(']') ? undefined : this.expressions());
    const from = part();
    if (this.accept(']')) return from ? { kind: 'item', of, index: from } : this.fail();
    this.expect(':');
    const to = part();
    const step = this.accept(':') ? part() : undefined;
    this.expect(']');
    return { kind: 'slice', of, from, to, step };
  }

  private comprehended(item: Expression, end: string): Expression {
    if (!this.accept('for')) return item;
    const target = this.targets();
    this.expect('in');
    const over = this.binary(0);
    const condition = this.accept('if') ? this.binary(0) : undefined;
    if (!this.is(end)) this.fail();
    return { kind: 'comprehension', item, target, over, condition };
  }

  /** Parses a loop's targets: `i` or `key, value`. */
  protected targets(): Expression {
    const items = [this.postfix()];
    while (this.accept(',')) items.push(this.postfix());
    return items.length === 1 ? items[0] : { kind: 'tuple', items };
  }

  private atom(): Expression {
    const { kind, text } = this.next;
    if (kind === 'string' || kind === 'format') return this.strings();
    if (kind === 'number') {
      this.at++;
      const isWhole = /^(\d+|0x[\da-f]+)$/i.test(text);
      return { kind: 'value', value: isWhole ? BigInt(text) : Number(text) };
    }
    if (kind === 'name') {
      if (Object.hasOwn(constants, text)) {
        this.at++;
        return { kind: 'value', value: constants[text]! };
      }
      return { kind: 'name', name: this.name() };
    }
    if (this.accept('(')) {
      if (this.accept(')')) return { kind: 'tuple', items: [] };
      const inner = this.comprehended(this.expressions(), ')');
      this.expect(')');
      return inner;
    }
    if (this.accept('[')) return this.list();
    if (this.accept('{')) return this.dict();
    return this.fail();
  }

  private list(): Expression {
    const items: Expression[] = [];
    while (!this.accept(']')) {
      const item = this.comprehended(this.expression(), ']');
      if (item.kind === 'comprehension' && items.length === 0 && this.accept(']')) return item;
      items.push(item);
      if (!this.is(']')) this.expect(',');
    }
    return { kind: 'list', items };
  }

  private dict(): Expression {
    const entries: [Expression, Expression][] = [];
    while (!this.accept('}')) {
      const key = this.expression();
      if (this.is(',') || this.is('}') || this.is('for')) throw new Beyond('sets');
      this.expect(':');
      entries.push([key, this.expression()]);
      if (this.is('for')) throw new Beyond('dict comprehensions');
      if (!this.is('}')) this.expect(',');
    }
    return { kind: 'dict', entries };
  }

  /** Adjacent string literals are concatenated. */
  private strings(): Expression {
    const parts: (string | { value: Expression; spec: string })[] = [];
    for (; this.next.kind === 'string' || this.next.kind === 'format'; this.at++)
      parts.push(...(this.next.kind === 'string' ? [this.next.text] : formatted(this.next.text)));
    return parts.every((part) => typeof part === 'string')
      ? { kind: 'value', value: parts.join('') }
      : { kind: 'format', parts };
  }
}

/** Splits an f-string such as `x = {x:.2f}` into its parts. */
function formatted(text: string): (string | { value: Expression; spec: string })[] {
  return text.split(/(\{\{|\}\}|\{[^{}]*\})/).map((part) => {
    if (part === '{{' || part === '}}') return part[0];
    if (!/^\{.+\}$/s.test(part)) return part;
    const [, inner, spec = ''] = /^\{([^]*?)(?:![rs])?(?::([^:[\]]*))?\}$/.exec(part)!;
    const isShown = inner.trimEnd().endsWith('=');
    const value = new ExpressionParser(tokensOf(isShown ? inner.trimEnd().slice(0, -1) : inner)).expressions();
    return { value, spec };
  });
}
