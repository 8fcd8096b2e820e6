import { compareStrings } from '../equality.ts';
import { LimitError } from '../limit-error.ts';
import { BASE_COST, type Budget, type Cost } from './budget.ts';
import { positionIn, TemplateError } from './error.ts';
import { textOf } from './format.ts';
import type { Branch, Node, Operand, Pipeline, Span, Template } from './parser.ts';
import {
  checkItems,
  checkLength,
  entry,
  FunctionError,
  isDict,
  isTrue,
  keysOf,
  kindOf,
  methodOf,
  type TemplateFunction,
  typeOf,
  type Value,
  weightOf,
} from './values.ts';

export interface TemplateOptions {
  /** What a map's missing key gives, as in Go's `missingkey` option. */
  readonly missingKey: 'invalid' | 'zero' | 'error';
  /** All variables share one scope, and a field of, or a range over, something without entries isn't an error. */
  readonly isLenient?: boolean | undefined;
  /** Literals such as `08` are accepted, and an escaped byte is a character. */
  readonly hasLooseLiterals?: boolean | undefined;
}

export interface Environment extends TemplateOptions {
  readonly functions: ReadonlyMap<string, TemplateFunction>;
  readonly templates: ReadonlyMap<string, Template>;
  readonly budget: Budget;
}

type Jump = 'break' | 'continue' | undefined;

const expectedTypes: Readonly<Record<string, string>> = {
  s: 'string',
  i: 'int',
  b: 'bool',
  m: 'map[string]interface {}',
  l: '[]interface {}',
};

/** One run of one template. */
export class Execution {
  private readonly environment: Environment;
  private readonly template: Template;
  private readonly variables: { readonly name: string; value: Value }[];
  private output = '';
  /** What is being evaluated. */
  private span: Span = { at: 0, text: '' };

  constructor(environment: Environment, template: Template, data: Value) {
    this.environment = environment;
    this.template = template;
    this.variables = [{ name: '$', value: data ?? undefined }];
  }

  run(): string {
    const isCalled = this.environment.budget.depth > 0;
    try {
      this.list(this.template.body, this.variables[0].value);
      return this.output;
    } catch (error) {
      // Until something has been evaluated here, the caller has the better position.
      if (error instanceof LimitError && (this.span.text !== '' || !isCalled)) this.fail('', error);
      throw error;
    }
  }

  private fail(reason: string, cause?: Error): never {
    const { name, source } = this.template;
    throw new TemplateError(
      positionIn(source, this.span.at),
      reason,
      `executing "${name}" at <${this.span.text}>`,
      cause,
    );
  }

  private write(text: string): void {
    checkLength(this.output.length + text.length);
    this.environment.budget.spend((1 + text.length * BASE_COST.character) / 4);
    this.output += text;
  }

  private list(nodes: readonly Node[], dot: Value): Jump {
    const { budget } = this.environment;
    budget.enter();
    let jump: Jump;
    for (let i = 0; i < nodes.length && !jump; i++) jump = this.node(nodes[i], dot);
    budget.depth--;
    return jump;
  }

  private node(node: Node, dot: Value): Jump {
    const { budget, templates } = this.environment;
    switch (node.kind) {
      case 'text':
        return void this.write(node.text);
      case 'break':
      case 'continue':
        return node.kind;
      case 'action': {
        const value = this.pipeline(node.pipeline, dot);
        if (node.pipeline.variables.length > 0) return undefined;
        budget.spend(weightOf(value));
        return void this.write(value === undefined ? '<no value>' : textOf(value));
      }
      case 'template': {
        this.span = node.span;
        const template = templates.get(node.name) ?? this.fail(`template "${node.name}" not defined`);
        budget.enter();
        this.write(new Execution(this.environment, template, node.pipeline && this.pipeline(node.pipeline, dot)).run());
        return void budget.depth--;
      }
      default:
        return this.branch(node, dot);
    }
  }

  private branch(node: Branch, dot: Value): Jump {
    const known = this.variables.length;
    const value = this.pipeline(node.pipeline, dot);
    const isTaken = node.kind === 'range' ? this.range(node, value) : isTrue(value);
    const jump = !isTaken
      ? this.list(node.otherwise, dot)
      : node.kind === 'range'
        ? undefined
        : this.list(node.body, node.kind === 'with' ? value : dot);
    this.forgetFrom(known);
    return jump;
  }

  private forgetFrom(index: number): void {
    if (!this.environment.isLenient) this.variables.length = index;
  }

  /** Returns whether there was anything to iterate over. */
  private range({ pipeline: { variables }, body }: Branch, value: Value): boolean {
    const { isLenient, budget } = this.environment;
    if (value === undefined || (isLenient && typeof value !== 'object')) return false;
    if (typeof value !== 'object' && typeof value !== 'bigint') this.fail(`range can't iterate over ${textOf(value)}`);
    const keys = isDict(value) ? keysOf(budget, value).sort(compareStrings) : undefined;
    const items = isDict(value) ? keys!.map((key) => value[key]) : Array.isArray(value) ? value : undefined;
    budget.spend(keys?.length ?? 0);
    const [count, known] = [items?.length ?? Number(value), this.variables.length];
    for (let i = 0; i < count; i++) {
      const item = items ? items[i] : BigInt(i);
      if (variables.length > 1) this.variable(variables[0]).value = keys?.[i] ?? BigInt(i);
      if (variables.length > 0) this.variable(variables.at(-1)!).value = item;
      const jump = this.list(body, item);
      this.forgetFrom(known);
      if (jump === 'break') break;
    }
    return count > 0;
  }

  private variable(name: string): { value: Value } {
    const index = this.variables.findLastIndex((one) => one.name === name);
    this.environment.budget.spend(((this.variables.length - index) * (1 + name.length * BASE_COST.character)) / 16);
    const found = index < 0 ? undefined : this.variables[index];
    if (found || !this.environment.isLenient) return found ?? this.fail(`undefined variable: ${name}`);
    return this.variables[this.variables.push({ name, value: undefined }) - 1];
  }

  private pipeline({ commands, variables, assigns }: Pipeline, dot: Value): Value {
    const { budget, isLenient } = this.environment;
    budget.enter();
    let piped: Value[] = [];
    // A nil that leaves a command is no value at all, which is why `(.missing).field` isn't an error.
    for (const command of commands) piped = [this.command(command, dot, piped) ?? undefined];
    for (const name of variables) {
      if (assigns || isLenient) this.variable(name).value = piped[0];
      else this.variables.push({ name, value: piped[0] });
    }
    budget.depth--;
    return piped[0];
  }

  /** `piped` has the previous command's result, if there is one. */
  private command(operands: readonly Operand[], dot: Value, piped: readonly Value[]): Value {
    const first = operands[0];
    const { fields } = first;
    this.span = first;
    this.environment.budget.spend((1 + fields.length) / 4);
    if (first.kind === 'function' && fields.length === 0)
      return this.call(first.name, this.environment.functions.get(first.name)!, operands, dot, piped);
    const hasArguments = operands.length + piped.length > 1 && !this.environment.isLenient;
    if (hasArguments && fields.length === 0) this.fail(`can't give argument to non-function ${first.text}`);
    let value = this.term(first, dot);
    for (let i = 0; i < fields.length; i++) {
      const name = fields[i];
      const method = methodOf(value, name);
      const isLast = i === fields.length - 1;
      this.span = first;
      if (isLast && hasArguments && !method && isDict(value)) this.fail(`${name} is not a method but has arguments`);
      value = method
        ? this.call(name, method, isLast ? operands : [first], dot, isLast ? piped : [])
        : this.field(value, name);
    }
    return value;
  }

  private term(operand: Operand, dot: Value): Value {
    if (operand.kind === 'constant') return operand.value;
    if (operand.kind === 'dot') return dot;
    if (operand.kind === 'group') return this.pipeline(operand.pipeline, dot);
    return operand.kind === 'variable'
      ? this.variable(operand.name).value
      : this.command([{ ...operand, fields: [] }], dot, []);
  }

  private field(value: Value, name: string): Value {
    const { missingKey, isLenient } = this.environment;
    if (value === undefined || (isLenient && !isDict(value))) return undefined;
    if (value === null) this.fail(`nil pointer evaluating interface {}.${name}`);
    if (!isDict(value)) this.fail(`can't evaluate field ${name} in type interface {}`);
    const found = entry(value, name);
    if (found !== undefined || missingKey === 'invalid') return found;
    return missingKey === 'zero' ? null : this.fail(`map has no entry for key "${name}"`);
  }

  private call(
    name: string,
    { signature, run, cost, isMetered }: TemplateFunction,
    operands: readonly Operand[],
    dot: Value,
    piped: readonly Value[],
  ): Value {
    const isVariadic = signature.endsWith('*');
    const [fixed, count] = [signature.length - (isVariadic ? 2 : 0), operands.length - 1 + piped.length];
    if (count < fixed || (count > fixed && !isVariadic))
      this.fail(`wrong number of args for ${name}: want ${isVariadic ? 'at least ' : ''}${fixed} got ${count}`);
    const args: Value[] = [];
    for (let i = 0; i < count; i++) {
      const operand = operands.at(i + 1);
      const value = operand ? this.command([operand], dot, []) : piped[0];
      if ((name === 'and' || name === 'or') && isTrue(value) === (name === 'or')) return value;
      this.payFor(signature[Math.min(i, fixed)], value, cost);
      args.push(this.argument(signature[Math.min(i, fixed)], value, operand));
    }
    try {
      this.environment.budget.spend(cost.call);
      return this.counted(isMetered ? run(this.environment.budget, ...args) : run(...args));
    } catch (error) {
      this.span = { at: operands[0].at, text: operands.map(({ text }) => text).join(' ') };
      // A limit is reported once, and not again by each call that led to it.
      const isWrapped =
        error instanceof FunctionError || (error instanceof TemplateError && !(error.cause instanceof LimitError));
      if (isWrapped) this.fail(`error calling ${name}`, error);
      throw error;
    }
  }

  private counted(value: Value): Value {
    const [length, items] = [typeof value === 'string' ? value.length : 0, Array.isArray(value) ? value.length : 0];
    checkLength(length);
    checkItems(items);
    this.environment.budget.spend(length * BASE_COST.character + items / 8);
    return value;
  }

  /** Passing a map or a list on is free, so that `include` costs the same for any size of `.Values`. */
  private payFor(letter: string, value: Value, cost: Cost): void {
    const { budget } = this.environment;
    if (letter === 'd') budget.spend(weightOf(value, cost));
    else if (typeof value === 'string') budget.spend(value.length * cost.character);
    else if (letter === 'l' && Array.isArray(value)) budget.spend((value.length * cost.item) / 8);
  }

  private argument(letter: string, value: Value, operand: Operand | undefined): Value {
    const expected = expectedTypes[letter] as string | undefined;
    if (expected === undefined) return value ?? null;
    if (typeOf(value) === expected) return letter === 'i' ? Number(value) : value;
    if (letter === 'm' && value === undefined) return {};
    if (operand?.kind === 'constant')
      this.fail(`expected ${letter === 'i' ? 'integer' : expected}; found ${operand.text}`);
    if (value === undefined) this.fail(`invalid value; expected ${expected}`);
    return this.fail(
      `wrong type for value; expected ${expected}; got ${kindOf(value) === 'invalid' ? 'interface {}' : typeOf(value)}`,
    );
  }
}
