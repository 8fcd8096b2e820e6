import { ExpressionParser } from './parse-expression.ts';
import type { Block, Expression, Statement } from './syntax.ts';
import { tokensOf } from './tokens.ts';
import { Beyond } from './values.ts';

/** Keywords and operators that this parser doesn't support. */
const beyond = new Set('class async await lambda yield nonlocal del assert match @ := *'.split(' '));

/**
 * Parses a script. Throws PythonSyntaxError for invalid syntax, and Beyond for unsupported syntax. Source: the Python
 * Language Reference 3, 10. Full Grammar specification, in part.
 */
export function parseScript(script: string): Block {
  const tokens = tokensOf(script);
  try {
    return new Parser(tokens).script();
  } catch (error) {
    const more = tokens.find(({ kind, text }) => (kind === 'name' || kind === 'operator') && beyond.has(text));
    throw more && !(error instanceof Beyond) ? new Beyond(`the syntax "${more.text}"`) : error;
  }
}

class Parser extends ExpressionParser {
  script(): Block {
    const statements: Statement[] = [];
    while (!this.isAt('end')) statements.push(...this.line());
    return statements;
  }

  /** Parses a compound statement with its block, or a line of simple statements. */
  private line(): readonly Statement[] {
    if (this.isAt('indent')) this.fail('unexpected indent');
    const { line, text: keyword } = this.next;
    const compound = this.compound();
    if (compound && this.is('else') && (keyword === 'for' || keyword === 'while' || keyword === 'try'))
      throw new Beyond(`else after ${keyword}`);
    if (compound) return [{ line, ...compound } as Statement];
    const statements: Statement[] = [];
    do {
      if (this.isAt('new-line')) break;
      statements.push({ line, ...this.small() } as Statement);
    } while (this.accept(';'));
    if (!this.isAt('new-line')) this.fail();
    this.at++;
    return statements;
  }

  private block(): Block {
    this.expect(':');
    if (!this.isAt('new-line')) return this.line();
    this.at++;
    if (!this.isAt('indent')) this.fail('expected an indented block');
    this.at++;
    const statements: Statement[] = [];
    while (!this.isAt('dedent') && !this.isAt('end')) statements.push(...this.line());
    if (this.isAt('dedent')) this.at++;
    return statements;
  }

  private compound(): object | undefined {
    if (this.accept('if')) return this.branches();
    if (this.accept('while')) return { kind: 'while', condition: this.expression(), body: this.block() };
    if (this.accept('for')) {
      const target = this.targets();
      this.expect('in');
      return { kind: 'for', target, over: this.expressions(), body: this.block() };
    }
    if (this.accept('def')) return this.definition();
    if (this.accept('@')) return this.decorated();
    if (this.accept('try')) return this.attempt();
    if (!this.accept('with')) return undefined;
    const value = this.expression();
    return { kind: 'with', value, as: this.accept('as') ? this.name() : undefined, body: this.block() };
  }

  private branches(): object {
    const branches = [[this.expression(), this.block()]];
    while (this.accept('elif')) branches.push([this.expression(), this.block()]);
    return { kind: 'if', branches, otherwise: this.accept('else') ? this.block() : [] };
  }

  private definition(): object {
    const name = this.name();
    const parameters: (readonly [string, Expression?])[] = [];
    this.expect('(');
    while (!this.accept(')')) {
      const parameter = this.name();
      if (this.accept(':')) this.expression();
      parameters.push(this.accept('=') ? [parameter, this.expression()] : [parameter]);
      if (!this.is(')')) this.expect(',');
    }
    if (this.accept('->')) this.expression();
    return { kind: 'def', name, parameters, body: this.block() };
  }

  private decorated(): object {
    const decorators = [this.expression()];
    while (this.isAt('new-line')) {
      this.at++;
      if (!this.accept('@')) break;
      decorators.unshift(this.expression());
    }
    this.expect('def');
    return { ...this.definition(), decorators };
  }

  private attempt(): object {
    const body = this.block();
    const handlers: object[] = [];
    while (this.accept('except')) {
      const types: string[] = [];
      if (!this.is(':')) {
        const named = this.expression();
        for (const type of named.kind === 'tuple' ? named.items : [named])
          types.push(type.kind === 'name' || type.kind === 'attribute' ? type.name : '');
      }
      handlers.push({ types, as: this.accept('as') ? this.name() : undefined, body: this.block() });
    }
    return { kind: 'try', body, handlers, last: this.accept('finally') ? this.block() : [] };
  }

  private small(): object {
    for (const kind of ['break', 'continue', 'pass'] as const) if (this.accept(kind)) return { kind };
    for (const kind of ['return', 'raise'] as const)
      if (this.accept(kind))
        return { kind, value: this.isAt('new-line') || this.is(';') ? undefined : this.expressions() };
    if (this.accept('global')) {
      const names = [this.name()];
      while (this.accept(',')) names.push(this.name());
      return { kind: 'global', names };
    }
    if (this.accept('import')) return { kind: 'import', modules: this.modules() };
    if (this.accept('from')) return this.names();
    const value = this.expressions();
    const [operator] = /^(\*\*|\/\/|>>|<<|[-+*/%])(?==$)/.exec(this.next.text) ?? [];
    if (operator !== undefined && this.accept(`${operator}=`))
      return { kind: 'assign', targets: [value], operator, value: this.expressions() };
    const chain = [value];
    while (this.accept('=')) chain.push(this.expressions());
    return chain.length === 1
      ? { kind: 'expression', value }
      : { kind: 'assign', targets: chain.slice(0, -1), value: chain.at(-1) };
  }

  private modules(): (readonly [string, string])[] {
    const modules: (readonly [string, string])[] = [];
    do {
      const module = this.dotted();
      modules.push([module, this.accept('as') ? this.name() : module.split('.')[0]]);
    } while (this.accept(','));
    return modules;
  }

  private names(): object {
    const module = this.dotted();
    this.expect('import');
    const modules: (readonly [string, string, string])[] = [];
    do {
      const name = this.name();
      modules.push([module, this.accept('as') ? this.name() : name, name]);
    } while (this.accept(','));
    return { kind: 'import', modules };
  }

  private dotted(): string {
    let name = this.name();
    while (this.accept('.')) name += `.${this.name()}`;
    return name;
  }
}
