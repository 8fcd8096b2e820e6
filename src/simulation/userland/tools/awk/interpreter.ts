import { limitMessage } from '../../../apimachinery/limit-error.ts';
import type { Process } from '../../../engine/index.ts';
import { type Input, type Output, TextInput, withoutEnd } from '../../shell/streams.ts';
import { writeTo } from '../arguments.ts';
import type { ToolCall } from '../call.ts';
import { open, type Source } from '../sources.ts';
import type { Evaluator } from './evaluator.ts';
import { format } from './functions.ts';
import { isTrue, numberOf, textOf } from './state.ts';
import type { AwkProgram, Expression, Rule, Statement, Value } from './syntax.ts';

/** Thrown by `next`, `exit`, `return`, `break` and `continue`. */
class Leave {
  readonly how: (Statement & { kind: 'leave' })['how'];
  readonly value: Value;
  constructor(how: Leave['how'], value: Value) {
    this.how = how;
    this.value = value;
  }
}

const MAX_DEPTH = 100;
/** Virtual time advances after this many statements, so that an infinite loop can't stop the clock. */
const STATEMENTS_AT_ONCE = 2_000;

/** Runs an awk program over its input. */
export class AwkInterpreter {
  readonly values: Evaluator;
  private readonly program: AwkProgram;
  private readonly call: ToolCall;
  private readonly inputs: Source[];
  private place = 0;
  private statements = 0;
  private rests = 0;
  private depth = 0;
  /** The buffered output for each command that is printed to. */
  private readonly pipes = new Map<string, string>();
  private readonly written = new Set<string>();
  /** The files and commands that are being read from. */
  private readonly readers = new Map<string, Input>();
  private readonly ranges = new Set<Rule>();

  constructor(program: AwkProgram, call: ToolCall, inputs: readonly Source[], values: Evaluator) {
    this.program = program;
    this.call = call;
    this.inputs = [...inputs];
    this.values = values;
  }

  *run(): Process<number> {
    const { rules } = this.program;
    const main = rules.filter(({ event }) => event === undefined);
    const ends = rules.filter(({ event }) => event === 'END');
    let code = 0;
    try {
      for (const rule of rules) if (rule.event === 'BEGIN') yield* this.statement(rule.body!);
      if (main.length + ends.length > 0) while (yield* this.nextLine()) yield* this.look(main);
    } catch (leave) {
      code = exitCodeOf(leave);
    }
    try {
      for (const rule of ends) yield* this.statement(rule.body!);
    } catch (leave) {
      code = exitCodeOf(leave);
    }
    for (const [command, text] of this.pipes) yield* this.shell(command, { input: new TextInput(text) });
    return code;
  }

  private shell(script: string, streams: { readonly input?: Input; readonly out?: Output }): Process<number> {
    return this.call.call(['sh', '-c', script], streams);
  }

  private *line(staysInFile = false): Process<string | undefined> {
    for (; this.place < this.inputs.length; this.place++) {
      const source = this.inputs[this.place];
      const line = yield* source.input.line();
      if (line === undefined) {
        if (staysInFile) return undefined;
        if (this.place < this.inputs.length - 1) this.values.set('FNR', 0);
        continue;
      }
      this.values.set('FILENAME', source.name === '(standard input)' ? '' : source.name);
      return withoutEnd(line);
    }
    return undefined;
  }

  /** Reads a record: a line, or the text up to the next RS. */
  private *record(): Process<string | undefined> {
    const separator = textOf(this.values.get('RS'));
    let text = yield* this.line();
    if (separator === '\n' || text === undefined) return text;
    if (separator === '') while (text === '') text = yield* this.line();
    for (;;) {
      const end: number = separator === '' ? -1 : text!.indexOf(separator);
      if (end >= 0) {
        const rest = text!.slice(end + separator.length);
        if (rest !== '')
          this.inputs.splice(this.place, 0, { name: this.inputs[this.place]?.name ?? '', input: new TextInput(rest) });
        return text!.slice(0, end);
      }
      const more: string | undefined = yield* this.line(separator === '');
      if (more === undefined || (separator === '' && more === '')) return text;
      text += `\n${more}`;
    }
  }

  private *nextLine(): Process<boolean> {
    const text = yield* this.record();
    if (text === undefined) return false;
    this.values.row.take(text);
    this.values.count();
    return true;
  }

  private *look(rules: readonly Rule[]): Process<void> {
    try {
      for (const rule of rules) {
        if (!(yield* this.isMeant(rule))) continue;
        if (rule.body) yield* this.statement(rule.body);
        else this.call.out(this.values.row.get(0) + textOf(this.values.get('ORS')));
      }
    } catch (leave) {
      if (!(leave instanceof Leave) || leave.how !== 'next') throw leave;
    }
    if (this.call.out.room) yield* this.call.out.room();
  }

  private *isMeant(rule: Rule): Process<boolean> {
    const [from, to] = rule.when;
    if (!from) return true;
    if (!to) return isTrue(yield* this.value(from));
    if (!this.ranges.has(rule) && !isTrue(yield* this.value(from))) return false;
    this.ranges.add(rule);
    if (isTrue(yield* this.value(to))) this.ranges.delete(rule);
    return true;
  }

  /** Evaluates an expression, running its time-consuming parts first. */
  private *value(expression: Expression): Process<Value> {
    const value = this.values.value(this.values.isInstant(expression) ? expression : yield* this.settled(expression));
    const { grownBytes } = this.values;
    if (grownBytes > 65_536) {
      this.values.grownBytes = 0;
      yield* this.call.shell.memory.take(grownBytes);
    }
    return value;
  }

  /** Replaces an expression's function calls, commands and `getline`s with their values. */
  private *settled(expression: Expression): Process<Expression> {
    if (this.values.isInstant(expression)) return expression;
    const done = (value: Value): Expression => ({ kind: 'value', value });
    switch (expression.kind) {
      case 'call': {
        const body = this.program.functions.get(expression.name);
        if (body) return done(yield* this.function(expression));
        const given: Expression[] = [];
        for (const one of expression.given) given.push(yield* this.settled(one));
        if (expression.name !== 'system') return { ...expression, given };
        return done(yield* this.shell(textOf(this.values.value(given[0])), {}));
      }
      case 'getline':
        return done(yield* this.getline(expression));
      case 'choice':
        return yield* this.settled(isTrue(yield* this.value(expression.condition)) ? expression.yes : expression.no);
      case 'binary': {
        const left = yield* this.settled(expression.left);
        if (expression.operator === '&&' || expression.operator === '||') {
          const isLeft = isTrue(this.values.value(left));
          if (isLeft === (expression.operator === '||')) return done(Number(isLeft));
          return done(Number(isTrue(yield* this.value(expression.right))));
        }
        // Evaluates the left side first, before the right side can change it.
        const first = done(this.values.value(left));
        return { ...expression, left: first, right: yield* this.settled(expression.right) };
      }
      case 'unary':
        return { ...expression, operand: yield* this.settled(expression.operand) };
      case 'assign':
        return { ...expression, value: done(yield* this.value(expression.value)) };
      case 'field':
        return { ...expression, index: yield* this.settled(expression.index) };
      case 'element':
      case 'in': {
        const index: Expression[] = [];
        for (const one of expression.index) index.push(yield* this.settled(one));
        return { ...expression, index };
      }
      default:
        return expression;
    }
  }

  private *function({ name, given }: Expression & { kind: 'call' }): Process<Value> {
    const { parameters, body } = this.program.functions.get(name)!;
    if (this.depth >= MAX_DEPTH) throw limitMessage('function calls too deep', `${MAX_DEPTH} nested calls`);
    const values: (Value | string)[] = [];
    for (const one of given)
      values.push(one.kind === 'variable' && this.values.isArray(one.name) ? '' : yield* this.value(one));
    const leave = this.values.enter(parameters, given, values);
    this.depth++;
    try {
      yield* this.statement(body);
      return '';
    } catch (thrown) {
      if (thrown instanceof Leave && thrown.how === 'return') return thrown.value;
      throw thrown;
    } finally {
      this.depth--;
      leave();
    }
  }

  private *getline({ target, from, isCommand }: Expression & { kind: 'getline' }): Process<number> {
    let text: string | undefined;
    if (!from) text = yield* this.record();
    else {
      const name = textOf(yield* this.value(from));
      let input = this.readers.get(name);
      if (!input) {
        const opened = isCommand ? new TextInput(yield* this.outputOf(name)) : open(this.call, name);
        if (typeof opened === 'string') return -1;
        this.readers.set(name, (input = opened));
      }
      const line = yield* input.line();
      text = line === undefined ? undefined : withoutEnd(line);
    }
    if (text === undefined) return 0;
    if (target) this.values.assign(target, { text });
    else this.values.row.take(text);
    if (!from) this.values.count();
    return 1;
  }

  private *outputOf(command: string): Process<string> {
    let text = '';
    yield* this.shell(command, { out: (more) => (text += more) });
    return text;
  }

  private *statement(statement: Statement): Process<void> {
    if (++this.statements > (this.rests > 30 ? STATEMENTS_AT_ONCE / 10 : STATEMENTS_AT_ONCE)) {
      this.statements = 0;
      this.rests++;
      yield* this.call.shell.rest();
    }
    switch (statement.kind) {
      case 'block':
        for (const one of statement.body) yield* this.statement(one);
        return;
      case 'expression':
        return void (yield* this.value(statement.expression));
      case 'print':
        return yield* this.print(statement);
      case 'if':
        if (isTrue(yield* this.value(statement.condition))) yield* this.statement(statement.yes);
        else if (statement.no) yield* this.statement(statement.no);
        return;
      case 'loop':
        return yield* this.loop(statement);
      case 'each':
        for (const key of [...this.values.array(statement.of).keys()]) {
          this.values.set(statement.name, { text: key });
          if (!(yield* this.round(statement.body))) return;
        }
        return;
      case 'delete':
        if (statement.index) this.values.array(statement.name).delete(this.values.key(statement.index));
        else this.values.array(statement.name).clear();
        return;
      case 'leave':
        throw new Leave(statement.how, statement.value ? yield* this.value(statement.value) : '');
    }
  }

  private *loop({ first, condition, next, body, isLate }: Statement & { kind: 'loop' }): Process<void> {
    if (first) yield* this.statement(first);
    for (let isFirst = isLate; ; isFirst = false) {
      if (!isFirst && condition && !isTrue(yield* this.value(condition))) return;
      if (!(yield* this.round(body))) return;
      if (next) yield* this.statement(next);
    }
  }

  /** Runs one loop iteration. Returns false after `break`. */
  private *round(body: Statement): Process<boolean> {
    try {
      yield* this.statement(body);
      return true;
    } catch (leave) {
      if (leave instanceof Leave && (leave.how === 'break' || leave.how === 'continue'))
        return leave.how === 'continue';
      throw leave;
    }
  }

  private *print({ isFormatted, given, to }: Statement & { kind: 'print' }): Process<void> {
    const values: Value[] = [];
    for (const one of given) values.push(yield* this.value(one));
    const line = values.length === 0 ? this.values.row.get(0) : values.map(textOf).join(textOf(this.values.get('OFS')));
    const text = isFormatted ? format(values) : line + textOf(this.values.get('ORS'));
    if (!to) return this.call.out(text);
    const name = textOf(yield* this.value(to.name));
    if (to.operator === '|') return void this.pipes.set(name, (this.pipes.get(name) ?? '') + text);
    const problem = writeTo(this.call, name, text, to.operator === '>>' || this.written.has(name));
    if (problem !== undefined) throw `cannot write to "${name}": ${problem}`;
    this.written.add(name);
  }
}

function exitCodeOf(leave: unknown): number {
  if (leave instanceof Leave && leave.how === 'exit') return numberOf(leave.value) & 255;
  throw leave;
}
