import { LimitError } from '../../apimachinery/limit-error.ts';
import type { RegExpMatch, SafeRegExp } from '../../apimachinery/regexp/safe-regexp.ts';
import type { Process } from '../../engine/index.ts';
import { withoutEnd } from '../shell/streams.ts';
import type { ToolCall } from './call.ts';
import { optionsOf } from './options.ts';
import { type Address, type SedCommand, SedScript, type Substitution } from './sed-script.ts';
import { type Source, sources } from './sources.ts';

/** Virtual time advances after this many steps, so that a `b` or `t` loop can't stop the clock. */
const STEPS_AT_ONCE = 1_000;
/** How often a script may branch without reading another line. */
const MAX_BRANCHES = 10_000;
/** The pattern and hold spaces together may hold this many characters plus four times the input read so far. */
const MAX_GROWTH = 262_144;

/** -n -E -r -e SCRIPT -f FILE -i -s. */
export function* sed(call: ToolCall): Process<number> {
  const { words, err, files } = call;
  const spelt = words.map((word) => (/^-i.+/.test(word) || word.startsWith('--in-place') ? '-i' : word));
  const { options, rest } = optionsOf(spelt, 'ef');
  const given = spelt.flatMap((word, i) =>
    /^-\w*e$/.test(word)
      ? [spelt[i + 1] ?? '']
      : /^-\w*f$/.test(word)
        ? [files.read(call.path(spelt[i + 1] ?? '')) ?? '']
        : [],
  );
  const names = given.length > 0 ? rest : rest.slice(1);
  const text = given.length > 0 ? given.join('\n') : rest[0];
  if (text === undefined) return (err('Usage: sed [-i[SFX]] [-nrE] [-f FILE]... [-e CMD]... [FILE]...\n'), 1);
  let script: SedScript;
  try {
    script = new SedScript(text, options.has('E') || options.has('r'), call.world.leniency?.trimsSedText);
  } catch (problem) {
    if (typeof problem !== 'string') throw problem;
    err(call.world.isGnu ? `sed: -e expression #1, char ${text.length}: ${problem}\n` : `sed: ${problem}\n`);
    return 1;
  }
  const { inputs, failed } = sources(call, names);
  if (!options.has('i'))
    return (yield* new Editor(call, script, options.has('n'), call.out).run(inputs)) || Number(failed);
  const suffix = words.find((word) => /^-i./.test(word))?.slice(2) ?? '';
  for (const source of inputs) {
    let changed = '';
    yield* new Editor(call, script, options.has('n'), (more) => (changed += more)).run([source]);
    const path = call.path(source.name);
    if (suffix !== '') files.write(path + suffix, files.read(path) ?? '', false);
    const problem = files.write(path, changed, false);
    if (problem !== undefined) return (err(`sed: can't create temp file '${source.name}XXXXXX': ${problem}\n`), 1);
  }
  return Number(failed);
}

class Editor {
  private space = '';
  private held = '';
  private number = 0;
  private ahead: string | undefined;
  private inputs: readonly Source[] = [];
  private place = 0;
  /** The text that `a` and `r` append after the line. */
  private behind = '';
  /** The active ranges, each with the line at which it ends at the latest. */
  private readonly ranges = new Map<SedCommand, number>();
  private lastExpression: SafeRegExp | undefined;
  private steps = 0;
  private branches = 0;
  private inputLength = 0;
  private readonly call: ToolCall;
  private readonly script: SedScript;
  private readonly isQuiet: boolean;
  private readonly out: (text: string) => void;

  constructor(call: ToolCall, script: SedScript, isQuiet: boolean, out: (text: string) => void) {
    this.call = call;
    this.script = script;
    this.isQuiet = isQuiet;
    this.out = out;
  }

  *run(inputs: readonly Source[]): Process<number> {
    this.inputs = inputs;
    this.ahead = yield* this.read();
    while (yield* this.next()) {
      const end = yield* this.cycle();
      if (end !== 'delete' && end !== 'quit silently' && !this.isQuiet) this.out(`${this.space}\n`);
      this.flush();
      if (end === 'quit' || end === 'quit silently') return 0;
      if (this.call.out.room) yield* this.call.out.room();
    }
    return 0;
  }

  private *read(): Process<string | undefined> {
    while (this.place < this.inputs.length) {
      const line = yield* this.inputs[this.place].input.line();
      if (line !== undefined) return withoutEnd(line);
      this.place++;
    }
    return undefined;
  }

  /** Reads the next line into the pattern space. Returns false at the end of input. */
  private *next(before = ''): Process<boolean> {
    if (this.ahead === undefined) return false;
    this.space = before + this.ahead;
    this.number++;
    this.branches = 0;
    this.inputLength += this.ahead.length + 1;
    this.ahead = yield* this.read();
    return true;
  }

  private flush(): void {
    if (this.behind !== '') this.out(this.behind);
    this.behind = '';
  }

  private *cycle(): Process<'end' | 'delete' | 'quit' | 'quit silently'> {
    const { commands } = this.script;
    let changed = false;
    for (let i = 0; i < commands.length; i++) {
      // Longer text counts as more steps.
      this.steps += 1 + (this.space.length >> 7);
      if (this.steps > STEPS_AT_ONCE) {
        this.steps = 0;
        yield* this.call.shell.rest();
      }
      const command = commands[i];
      const { name, text } = command;
      if (this.isMeant(command) === command.isNot) {
        if (name === '{') i = command.end!;
        continue;
      }
      if (name === 's') changed = this.substitute(command.change!) || changed;
      else if (name === 'b' || (name === 't' && changed) || (name === 'T' && !changed)) {
        if (name === 't') changed = false;
        this.countBranch();
        i = text === '' ? commands.length : commands.findIndex((one) => one.name === ':' && one.text === text);
        if (i < 0) return (this.call.err(`sed: can't find label for jump to '${text}'\n`), 'quit silently');
      } else if (name === 'n' || name === 'N') {
        if (name === 'n' && !this.isQuiet) this.out(`${this.space}\n`);
        this.flush();
        if (!(yield* this.next(name === 'N' ? `${this.space}\n` : '')))
          return name === 'N' && !this.isQuiet ? 'quit' : 'quit silently';
      } else if (name === 'q' || name === 'Q') return name === 'q' ? 'quit' : 'quit silently';
      else if (name === 'd') return 'delete';
      else if (name === 'c') {
        if (!command.to || !this.ranges.has(command)) this.out(text);
        return 'delete';
      } else if (name === 'D') {
        const newline = this.space.indexOf('\n');
        if (newline < 0) return 'delete';
        this.space = this.space.slice(newline + 1);
        i = -1;
        this.countBranch();
      } else this.simple(command);
      this.checkSize();
      if (this.space.length + this.held.length > 65_536)
        yield* this.call.shell.memory.need(this.space.length + this.held.length);
    }
    return 'end';
  }

  private countBranch(): void {
    if (++this.branches > MAX_BRANCHES)
      throw new LimitError(`the script loops on line ${this.number}`, `${MAX_BRANCHES} branches per input line`);
  }

  private checkSize(addedLength = 0): void {
    const limit = MAX_GROWTH + 4 * this.inputLength;
    if (this.space.length + this.held.length + addedLength > limit)
      throw new LimitError('the pattern space is too large', `${limit} characters for this input`);
  }

  /** Runs a command that doesn't affect control flow. */
  private simple({ name, text, letters }: SedCommand): void {
    const { space } = this;
    if (name === 'p') this.out(`${space}\n`);
    else if (name === 'P') this.out(`${space.split('\n')[0]}\n`);
    else if (name === '=') this.out(`${this.number}\n`);
    else if (name === 'l') this.out(`${space.replace(/\\/g, '\\\\').replace(/\t/g, '\\t').replace(/\n/g, '\\n')}$\n`);
    else if (name === 'i') this.out(text);
    else if (name === 'a') this.behind += text;
    else if (name === 'r') this.behind += this.call.files.read(this.call.path(text)) ?? '';
    else if (name === 'w') this.call.files.write(this.call.path(text), `${space}\n`, true);
    else if (name === 'h') this.held = space;
    else if (name === 'H') this.held += `\n${space}`;
    else if (name === 'g') this.space = this.held;
    else if (name === 'G') this.space += `\n${this.held}`;
    else if (name === 'x') [this.space, this.held] = [this.held, space];
    else if (name === 'y') this.space = [...space].map((letter) => letters!.get(letter) ?? letter).join('');
  }

  private substitute({ expression, parts, first, all, prints }: Substitution): boolean {
    const used = expression ?? this.lastExpression;
    if (!used) return false;
    this.lastExpression = used;
    let changed = false;
    let addedLength = 0;
    const replacement = ({ text, groups }: RegExpMatch, ordinal: number): string => {
      if (ordinal < first) return text;
      changed = true;
      const pieces = parts.map((part) => (typeof part === 'string' ? part : (groups[part] ?? '')));
      addedLength += pieces.reduce((sum, piece) => sum + piece.length, -text.length);
      this.checkSize(addedLength);
      return pieces.join('');
    };
    this.space = used.replace(this.space, replacement, all ? Infinity : first);
    if (changed && prints) this.out(`${this.space}\n`);
    return changed;
  }

  private isMeant(command: SedCommand): boolean {
    const { from, to } = command;
    if (!from) return true;
    if (!to) return this.fits(from);
    const end = this.ranges.get(command);
    if (end === undefined) {
      if (!this.fits(from)) return false;
      const last = to.kind === 'line' ? to.number : to.kind === 'more' ? this.number + to.count : Infinity;
      if (last > this.number) this.ranges.set(command, last);
      return true;
    }
    if (this.number >= end || (to.kind !== 'line' && to.kind !== 'more' && this.fits(to))) this.ranges.delete(command);
    return this.number <= end;
  }

  private fits(address: Address): boolean {
    switch (address.kind) {
      case 'line':
        return this.number === address.number;
      case 'last':
        return this.ahead === undefined;
      case 'step':
        return address.step === 0
          ? this.number === address.first
          : this.number >= address.first && (this.number - address.first) % address.step === 0;
      case 'pattern': {
        const expression = address.expression ?? this.lastExpression;
        this.lastExpression = expression;
        return expression !== undefined && expression.test(this.space);
      }
      default:
        return false;
    }
  }
}
