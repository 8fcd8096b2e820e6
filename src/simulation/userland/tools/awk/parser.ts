import { ExpressionParser, MAX_DEPTH } from './expression-parser.ts';
import { tokensOf } from './lexer.ts';
import type { AwkProgram, Expression, FunctionBody, Rule, Statement } from './syntax.ts';

/** Parses an awk program. Throws an error message (a string) for invalid input. */
export function parseAwk(text: string): AwkProgram {
  return new AwkParser(tokensOf(text)).program();
}

class AwkParser extends ExpressionParser {
  program(): AwkProgram {
    const rules: Rule[] = [];
    const functions = new Map<string, FunctionBody>();
    for (this.lineEnds(); this.token.kind !== 'end'; this.lineEnds()) {
      if (this.takes('function') || this.takes('func')) {
        const name = this.name();
        functions.set(name, this.functionBody());
      } else rules.push(this.rule());
    }
    return { rules, functions };
  }

  private functionBody(): FunctionBody {
    const parameters: string[] = [];
    this.expect('(');
    while (!this.takes(')')) {
      parameters.push(this.name());
      this.takes(',');
      this.newlines();
    }
    this.newlines();
    return { parameters, body: this.block() };
  }

  private rule(): Rule {
    for (const event of ['BEGIN', 'END'] as const)
      if (this.takes(event)) {
        this.newlines();
        return { when: [], event, body: this.block() };
      }
    const when: Expression[] = [];
    if (!this.is('{')) {
      when.push(this.expression());
      if (this.takes(',')) {
        this.newlines();
        when.push(this.expression());
      }
    }
    return this.is('{') ? { when, body: this.block() } : { when };
  }

  private block(): Statement {
    this.expect('{');
    const body: Statement[] = [];
    for (this.lineEnds(); !this.takes('}'); this.lineEnds()) body.push(this.statement());
    return { kind: 'block', body };
  }

  private statement(): Statement {
    if (++this.depth > MAX_DEPTH) throw 'program too deep';
    const statement = this.is('{') ? this.block() : this.plainStatement();
    this.depth--;
    return statement;
  }

  private plainStatement(): Statement {
    if (this.takes(';')) return { kind: 'block', body: [] };
    if (this.takes('if')) return this.conditional();
    if (this.takes('while')) {
      const condition = this.inParentheses();
      return {
        kind: 'loop',
        condition,
        isLate: false,
        body: this.takes(';') ? { kind: 'block', body: [] } : this.inner(),
      };
    }
    if (this.takes('do')) {
      const body = this.inner();
      this.lineEnds();
      this.expect('while');
      return { kind: 'loop', condition: this.inParentheses(), body, isLate: true };
    }
    if (this.takes('for')) return this.forLoop();
    const statement = this.simple();
    if (!this.is('}') && !this.is(';') && !this.is('\n')) throw this.problem();
    return statement;
  }

  private inner(): Statement {
    this.newlines();
    return this.statement();
  }

  private inParentheses(): Expression {
    this.expect('(');
    const expression = this.expression();
    this.expect(')');
    return expression;
  }

  private conditional(): Statement {
    const condition = this.inParentheses();
    const yes = this.inner();
    const before = this.at;
    this.lineEnds();
    if (this.takes('else')) return { kind: 'if', condition, yes, no: this.inner() };
    this.at = before;
    return { kind: 'if', condition, yes };
  }

  private forLoop(): Statement {
    this.expect('(');
    const [name, word, of, close] = this.tokens.slice(this.at, this.at + 4);
    if (name.kind === 'name' && word.value === 'in' && of.kind === 'name' && close.value === ')') {
      this.at += 4;
      return { kind: 'each', name: name.value, of: of.value, body: this.inner() };
    }
    const first = this.is(';') ? undefined : this.simple();
    this.expect(';');
    this.newlines();
    const condition = this.is(';') ? undefined : this.expression();
    this.expect(';');
    this.newlines();
    const next = this.is(')') ? undefined : this.simple();
    this.expect(')');
    const body = this.takes(';') ? ({ kind: 'block', body: [] } as const) : this.inner();
    return {
      kind: 'loop',
      ...(first ? { first } : {}),
      ...(condition ? { condition } : {}),
      ...(next ? { next } : {}),
      body,
      isLate: false,
    };
  }

  private simple(): Statement {
    const { token } = this;
    const word = token.kind === 'name' ? token.value : '';
    switch (word) {
      case 'print':
      case 'printf':
        this.at++;
        return this.print(word === 'printf');
      case 'next':
      case 'break':
      case 'continue':
        this.at++;
        return { kind: 'leave', how: word };
      case 'exit':
      case 'return': {
        this.at++;
        const isAlone = this.is(';') || this.is('\n') || this.is('}');
        return { kind: 'leave', how: word, ...(isAlone ? {} : { value: this.expression() }) };
      }
      case 'delete': {
        this.at++;
        const name = this.name();
        return { kind: 'delete', name, ...(this.takes('[') ? { index: this.list(']') } : {}) };
      }
      default:
        return { kind: 'expression', expression: this.expression() };
    }
  }

  private print(isFormatted: boolean): Statement {
    const before = this.noGreater;
    this.noGreater = true;
    let given: readonly Expression[] = [];
    if (!this.isEndOfPrint()) {
      const from = this.at;
      // `print (a, b) > "file"` and `print (a)(b)` both begin with a parenthesis.
      if (this.takes('(')) {
        this.noGreater = false;
        given = this.list(')');
        this.noGreater = true;
        if (!this.isEndOfPrint()) {
          this.at = from;
          given = this.list();
        }
      } else given = this.list();
    }
    this.noGreater = before;
    const operator = (['>', '>>', '|'] as const).find((one) => this.takes(one));
    return { kind: 'print', isFormatted, given, ...(operator ? { to: { operator, name: this.concatenation() } } : {}) };
  }

  private isEndOfPrint(): boolean {
    return [';', '\n', '}', '>', '>>', '|'].some((sign) => this.is(sign));
  }
}
