import type { Value } from '@gabrielbryk/jq-ts';
import { sortedEntries } from '../../../apimachinery/equality.ts';
import { EPOCH_UNIX_SECONDS } from '../../../apimachinery/time.ts';
import type { Process } from '../../../engine/index.ts';
import { readAll, withoutEnd } from '../../shell/streams.ts';
import type { ToolCall } from '../call.ts';
import { type Source, sources } from '../sources.ts';
import { type JqArguments, parseArguments, parseJson, USAGE } from './arguments.ts';
import { compileFilter, type Filter } from './filter.ts';
import { JsonSplitter } from './json-stream.ts';

/** Source: the jq 1.7 manual, `--exit-status`. */
const EXIT = { falsy: 1, usage: 2, compile: 3, noOutput: 4, runtime: 5 };
const MAX_OUTPUT_CHARACTERS = 16 * 1_048_576;

/** Runs a filter on each JSON value as it arrives, so it also works after `kubectl get -w`. It prints no colors. */
export function* jq(call: ToolCall): Process<number> {
  const { out, err } = call;
  const parsed = parseArguments(call.words.slice(1));
  if (typeof parsed === 'string')
    return (err(`jq: ${parsed}\nUse jq --help for help with command-line options.\n`), EXIT.usage);
  const { flags, operands } = parsed;
  if (flags.has('h')) return (out(USAGE), 0);
  if (flags.has('V')) return (out('jq-ts, a subset of jq 1.8\n'), 0);
  if (operands.length === 0 && call.input.isTerminal) return (err(USAGE), EXIT.usage);
  const [source = '.', ...names] = operands;
  let filter: Filter;
  try {
    filter = compileFilter(source.trim() === '' ? '.' : source);
  } catch (error) {
    return (err(`jq: error: ${messageOf(error)} in filter: ${source}\njq: 1 compile error\n`), EXIT.compile);
  }
  const run = new JqRun(call, parsed, filter);
  const { inputs, failed } = sources(call, names);
  const code = yield* run.all(inputs);
  return failed ? EXIT.usage : code;
}

/** The library's errors have a `kind`. Any other is the JavaScript engine's, whose wording differs by browser. */
const messageOf = (error: unknown): string =>
  error instanceof Error && 'kind' in error ? error.message : 'Value is too large or invalid';

class JqRun {
  private readonly call: ToolCall;
  private readonly options: JqArguments;
  private readonly filter: Filter;
  private readonly slurped: Value[] = [];
  private last: Value | undefined;
  private hasFailed = false;
  /** For error messages, such as `<stdin>:12`. */
  private position = '<unknown>';

  constructor(call: ToolCall, options: JqArguments, filter: Filter) {
    this.call = call;
    this.options = options;
    this.filter = filter;
  }

  /** Returns the exit code. */
  *all(inputs: readonly Source[]): Process<number> {
    const { flags } = this.options;
    if (flags.has('n')) this.evaluate(null);
    else if (flags.has('R') && flags.has('s')) {
      let text = '';
      for (const { input } of inputs) text += yield* readAll(input);
      this.evaluate(text);
    } else {
      for (const source of inputs) if (!(yield* this.read(source))) return EXIT.runtime;
      if (flags.has('s')) this.evaluate(this.slurped);
    }
    if (this.hasFailed) return EXIT.runtime;
    if (!flags.has('e')) return 0;
    return this.last === undefined ? EXIT.noOutput : this.last === null || this.last === false ? EXIT.falsy : 0;
  }

  /** Returns false if jq can't continue. */
  private *read({ name, input }: Source): Process<boolean> {
    const { flags } = this.options;
    const splitter = new JsonSplitter();
    for (let lines = 0; ;) {
      const line = yield* input.line();
      if (line !== undefined) this.position = `${input === this.call.input ? '<stdin>' : name}:${++lines}`;
      if (line !== undefined && flags.has('R') && !this.evaluate(withoutEnd(line))) return false;
      const texts = flags.has('R') ? [] : line === undefined ? splitter.end() : splitter.push(line);
      if (!texts.every((text) => this.take(text))) return false;
      if (line === undefined) return true;
      if (input.keep && (flags.has('s') || (texts.length === 0 && !flags.has('R')))) yield* input.keep(line.length);
      if (this.call.out.room) yield* this.call.out.room();
    }
  }

  private take(text: string): boolean {
    const value = parseJson(text);
    if (value === undefined) {
      this.call.err(`jq: parse error: Invalid JSON at ${this.position}. With kubectl, add -o json.\n`);
      return false;
    }
    if (!this.options.flags.has('s')) return this.evaluate(value);
    this.slurped.push(value);
    return true;
  }

  /** Returns false if a limit was exceeded. After any other error, jq continues with the next input. */
  private evaluate(input: Value): boolean {
    const { variables, world } = this.call;
    try {
      const all = { ENV: Object.fromEntries(variables), ...this.options.variables };
      const { values, error } = this.filter(input, all, EPOCH_UNIX_SECONDS + world.nowUs() / 1_000_000);
      if (values.length > 0) this.call.out(formatValues(values, this.options));
      if (values.length > 0) this.last = values.at(-1);
      if (error !== undefined) this.fail(error);
      return true;
    } catch (error) {
      this.fail(`${messageOf(error)}. Check the filter for an endless loop, or select less data.`);
      return false;
    }
  }

  private fail(message: string): void {
    this.hasFailed = true;
    this.call.err(`jq: error (at ${this.position}): ${message}\n`);
  }
}

/** Throws a RangeError if the text would be too long. Values can share parts, so it can be far longer than they are. */
function formatValues(values: readonly Value[], { flags, indent }: JqArguments): string {
  let characters = 0;
  const visit = (key: string, value: Value): Value => {
    characters += key.length + (typeof value === 'string' ? value.length : 0) + 32;
    if (characters > MAX_OUTPUT_CHARACTERS) throw new RangeError('too much output');
    if (!flags.has('S') || typeof value !== 'object' || value === null || Array.isArray(value)) return value;
    return Object.fromEntries(sortedEntries(value));
  };
  const format = (value: Value): string => {
    const json = JSON.stringify(value, visit, flags.has('c') ? '' : indent);
    if (flags.has('j')) return typeof value === 'string' ? value : json;
    return `${flags.has('r') && typeof value === 'string' ? value : json}\n`;
  };
  return values.map(format).join('');
}
