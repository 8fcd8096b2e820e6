import { limitMessage } from '../limit-error.ts';
import type { Budget } from './budget.ts';
import { type Source, syntaxError } from './error.ts';
import { type Token, tokensOf } from './lexer.ts';
import { constantOf } from './literals.ts';
import type { Value } from './values.ts';

/** The part of the source that an error quotes, and the offset that it reports. */
export interface Span {
  readonly text: string;
  readonly at: number;
}

type Term =
  | { readonly kind: 'constant'; readonly value: Value }
  | { readonly kind: 'dot' }
  | { readonly kind: 'variable' | 'function'; readonly name: string }
  | { readonly kind: 'group'; readonly pipeline: Pipeline };

export type Operand = Term & Span & { readonly fields: readonly string[] };

export interface Pipeline {
  readonly variables: readonly string[];
  /** `=` instead of `:=`. */
  readonly assigns: boolean;
  readonly commands: readonly (readonly Operand[])[];
}

export interface Branch {
  readonly kind: 'if' | 'with' | 'range';
  readonly pipeline: Pipeline;
  readonly body: readonly Node[];
  readonly otherwise: readonly Node[];
}

export type Node =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'action'; readonly pipeline: Pipeline }
  | { readonly kind: 'template'; readonly name: string; readonly span: Span; readonly pipeline: Pipeline | undefined }
  | { readonly kind: 'break' | 'continue' }
  | Branch;

export interface Template {
  readonly name: string;
  readonly source: Source;
  readonly body: readonly Node[];
}

/** See `TemplateOptions`. */
interface Options {
  readonly budget: Budget;
  readonly isLenient?: boolean | undefined;
  readonly hasLooseLiterals?: boolean | undefined;
}

const MAX_NESTING = 200;
const literals = new Map<string, Value>(Object.entries({ true: true, false: false, nil: null }));

/** Parses a source into the templates that it defines, followed by its own. Throws TemplateError. */
export function parse(source: Source, isFunction: (name: string) => boolean, options: Options): Template[] {
  const parser = new Parser(source, isFunction, options);
  const body = parser.list();
  if (parser.next.kind !== 'end') parser.fail(`unexpected {{${parser.next.text}}}`);
  return [...parser.defined, { name: source.name, source, body }];
}

class Parser {
  readonly defined: Template[] = [];
  private readonly source: Source;
  private readonly isFunction: (name: string) => boolean;
  private readonly options: Options;
  private readonly tokens: readonly Token[];
  private index = 0;
  private variables = ['$'];
  private depth = 0;
  private loops = 0;

  constructor(source: Source, isFunction: (name: string) => boolean, options: Options) {
    this.source = source;
    this.isFunction = isFunction;
    this.options = options;
    this.tokens = tokensOf(options.budget, source);
  }

  get next(): Token {
    return this.tokens[this.index];
  }

  fail(reason: string): never {
    throw syntaxError(this.source, this.next.at, reason);
  }

  /** Reads up to an `end`, an `else` or the end of the source. */
  list(): Node[] {
    const nodes: Node[] = [];
    for (;;) {
      const { kind, text } = this.next;
      if (kind === 'end' || (kind === 'word' && (text === 'end' || text === 'else'))) return nodes;
      if (kind === 'text') this.index++;
      const node = kind === 'text' ? text !== '' && { kind, text } : this.action();
      if (node) nodes.push(node);
    }
  }

  private take<Text extends string>(...texts: Text[]): Text | undefined {
    const found = texts.find((text) => text === this.next.text);
    if (found !== undefined) this.index++;
    return found;
  }

  private unexpected(context: string): never {
    this.fail(this.next.kind === 'end' ? 'unexpected EOF' : `unexpected "${this.next.text.trim()}" in ${context}`);
  }

  private close(context: string): void {
    if (this.next.kind !== 'close') this.unexpected(context);
    this.index++;
  }

  private end(context: string): void {
    if (!this.take('end')) this.unexpected(context);
    this.close('end');
  }

  private nested<T>(read: () => T): T {
    if (++this.depth > MAX_NESTING)
      this.fail(limitMessage('the template is nested too deeply', `${MAX_NESTING} levels`));
    const result = read();
    this.depth--;
    return result;
  }

  private action(): Node | undefined {
    const kind = this.take('if', 'with', 'range', 'define', 'block', 'template', 'break', 'continue');
    if (kind === 'if' || kind === 'with' || kind === 'range') return this.nested(() => this.branch(kind));
    if (kind === 'define' || kind === 'block' || kind === 'template') return this.named(kind);
    if (kind && this.loops === 0) this.fail(`{{${kind}}} outside {{range}}`);
    const node: Node = kind ? { kind } : { kind: 'action', pipeline: this.pipeline('command') };
    this.close('command');
    return node;
  }

  private branch(kind: Branch['kind']): Branch {
    const known = this.variables.length;
    const pipeline = this.pipeline(kind);
    this.close(kind);
    this.loops += Number(kind === 'range');
    const body = this.list();
    this.loops -= Number(kind === 'range');
    const hasElse = this.take('else') !== undefined;
    const isChained = hasElse && kind !== 'range' && this.take(kind) !== undefined;
    if (hasElse && !isChained) this.close('else');
    const otherwise = isChained ? [this.nested(() => this.branch(kind))] : this.list();
    if (!isChained) this.end(kind);
    this.variables.length = known;
    return { kind, pipeline, body, otherwise };
  }

  private named(kind: 'define' | 'block' | 'template'): Node | undefined {
    const token = this.next;
    if (kind === 'define' && this.depth > 0) this.fail('unexpected <define> in command');
    if (token.kind !== 'string') this.unexpected(`${kind} clause`);
    this.index++;
    const name = String(constantOf(this.options.budget, this.source, token));
    const pipeline = kind === 'define' || this.next.kind === 'close' ? undefined : this.pipeline(`${kind} clause`);
    const span = { at: token.at, text: `{{template ${this.source.text.slice(token.at, this.next.at).trim()}}}` };
    this.close(`${kind} clause`);
    if (kind !== 'template') {
      const { variables, loops } = this;
      [this.variables, this.loops] = [['$'], 0];
      this.defined.push({ name, source: this.source, body: this.nested(() => this.list()) });
      this.end(`${kind} clause`);
      [this.variables, this.loops] = [variables, loops];
    }
    return kind === 'define' ? undefined : { kind: 'template', name, span, pipeline };
  }

  private pipeline(context: string): Pipeline {
    const variables: string[] = [];
    let mark = ',';
    while (mark === ',' && this.next.kind === 'variable' && /^(:?=|,)$/.test(this.tokens[this.index + 1].text)) {
      variables.push(this.tokens[this.index++].text);
      mark = this.tokens[this.index++].text;
      if (mark === ',' && (context !== 'range' || variables.length > 1))
        this.fail(`too many declarations in ${context}`);
    }
    this.variables.push(...variables);
    const commands: Operand[][] = [];
    const isAtEnd = (): boolean => this.next.kind === 'close' || this.next.text === ')';
    while (!isAtEnd()) {
      const operands = [this.operand('command')];
      while (!isAtEnd() && !this.take('|')) operands.push(this.operand('operand'));
      commands.push(operands);
    }
    if (commands.length === 0) this.fail(`missing value for ${context}`);
    return { variables, assigns: mark === '=', commands };
  }

  private operand(context: string): Operand {
    const first = this.next;
    const term = this.term(context);
    const fields = first.kind === 'field' && first.text !== '.' ? [first.text.slice(1)] : [];
    const endOfLast = (): number => this.tokens[this.index - 1].at + this.tokens[this.index - 1].text.length;
    const isChained = (): boolean => this.next.kind === 'field' && this.next.at === endOfLast();
    // Go reports a chain at its second link.
    const at = isChained() ? this.next.at : first.at;
    while (isChained())
      fields.push(this.next.text === '.' ? this.unexpected('operand') : this.tokens[this.index++].text.slice(1));
    return { fields, at, text: this.source.text.slice(first.at, endOfLast()), ...term };
  }

  private term(context: string): Term {
    if (this.take('(')) {
      const pipeline = this.nested(() => this.pipeline('parenthesized pipeline'));
      return this.take(')') ? { kind: 'group', pipeline } : this.fail('unclosed left paren');
    }
    const token = this.next;
    const { kind, text: name } = token;
    if (kind === 'mark') this.unexpected(context);
    if (kind === 'variable') this.options.budget.spend(this.variables.length / 16);
    if (kind === 'variable' && !this.variables.includes(name) && !this.options.isLenient)
      this.fail(`undefined variable "${name}"`);
    if (kind === 'word' && !literals.has(name) && !this.isFunction(name)) this.fail(`function "${name}" not defined`);
    this.index++;
    if (kind === 'field') return { kind: 'dot' };
    if (kind === 'variable') return { kind, name };
    if (kind !== 'word')
      return {
        kind: 'constant',
        value: constantOf(this.options.budget, this.source, token, this.options.hasLooseLiterals),
      };
    return literals.has(name) ? { kind: 'constant', value: literals.get(name) } : { kind: 'function', name };
  }
}
