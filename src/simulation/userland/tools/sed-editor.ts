import { splitBytes } from '../../apimachinery/binary.ts';
import { LimitError } from '../../apimachinery/limit-error.ts';
import type { RegExpMatch, SafeRegExp } from '../../apimachinery/regexp/safe-regexp.ts';
import type { Process } from '../../engine/index.ts';
import { type Input, readAll } from '../shell/streams.ts';
import { reject, writeTo } from './arguments.ts';
import type { ToolCall } from './call.ts';
import { SedInput } from './sed-input.ts';
import { listing, replacementText } from './sed-replacement.ts';
import type { Address, SedCommand, SedScript, Substitution } from './sed-script.ts';
import { open, type Source } from './sources.ts';

/** Virtual time advances after this many steps, so that a `b` or `t` loop can't stop the clock. */
const STEPS_AT_ONCE = 1_000;
/** How often a script may branch without reading another line. */
const MAX_BRANCHES = 10_000;
/** The pattern and hold spaces together may hold this many characters plus four times the input read so far. */
const MAX_GROWTH = 262_144;

export interface SedSettings {
  readonly isQuiet: boolean;
  /** What ends a line: a newline, or NUL with `-z`. */
  readonly terminator: string;
  /** Where `l` folds lines. */
  readonly width: number;
}

/** Runs a sed script. */
export class Editor {
  /** Set by `q` and `Q`. */
  exitCode: number | undefined;
  private space = '';
  private held = '';
  /** Whether the hold space came from a line with a terminator. */
  private isHeldTerminated = true;
  private number = 0;
  private input!: SedInput;
  private sink!: (text: string) => void;
  /** A last line without a newline gets one only if more output follows. */
  private owesTerminator = false;
  /** What `a`, `r` and `R` append after the line. */
  private readonly appended: string[] = [];
  /** The files that `R` is reading. */
  private readonly opened = new Map<string, Input | string>();
  private readonly startedRanges = new Set<SedCommand>();
  /** The active ranges, each with the line at which it ends at the latest. */
  private readonly ranges = new Map<SedCommand, number>();
  private lastExpression: SafeRegExp | undefined;
  private steps = 0;
  private branches = 0;
  private inputLength = 0;
  private readonly call: ToolCall;
  private readonly script: SedScript;
  private readonly settings: SedSettings;

  constructor(call: ToolCall, script: SedScript, settings: SedSettings) {
    this.call = call;
    this.script = script;
    this.settings = settings;
    for (const { file } of script.commands) this.write(file, '', false);
  }

  /** Edits files as one stream, whose lines are numbered from 1. */
  *run(inputs: readonly Source[], sink: (text: string) => void): Process<void> {
    const { commands } = this.script;
    const looksAhead = commands.some(({ from, to }) => from?.kind === 'last' || to?.kind === 'last');
    this.input = new SedInput(inputs, this.settings.terminator, looksAhead);
    this.owesTerminator &&= sink === this.sink;
    [this.sink, this.number, this.held] = [sink, 0, ''];
    this.ranges.clear();
    this.startedRanges.clear();
    // `0,/regex/` is active before the first line.
    for (const one of commands) if (one.from?.kind === 'line' && one.from.number === 0) this.startRange(one, Infinity);
    while (yield* this.next()) {
      const end = yield* this.cycle();
      if (end === 'quit silently') return;
      if (end !== 'delete' && !this.settings.isQuiet) this.print();
      this.flush();
      if (end === 'quit') return;
      if (this.call.out.room) yield* this.call.out.room();
    }
  }

  /** Reads the next line into the pattern space. Returns false at the end of input. */
  private *next(before = ''): Process<boolean> {
    const line = yield* this.input.next();
    if (line === undefined) return false;
    this.flush();
    this.space = before + line;
    this.number++;
    this.branches = 0;
    this.inputLength += line.length + 1;
    return true;
  }

  private out(text: string): void {
    this.sink(this.owesTerminator ? this.settings.terminator + text : text);
    this.owesTerminator = false;
  }

  private print(): void {
    const isTerminated = this.input.isTerminated;
    this.out(isTerminated ? this.space + this.settings.terminator : this.space);
    this.owesTerminator = !isTerminated;
  }

  private write(file: string | undefined, text: string, append = true): void {
    const problem = file === undefined ? undefined : writeTo(this.call, file, text, append);
    if (problem !== undefined)
      reject(this.call, `couldn't ${append ? 'write to' : 'open file'} ${file}: ${problem}`, 4);
  }

  private flush(): void {
    for (const text of this.appended.splice(0)) this.out(text);
  }

  /** `r` appends a file, and `R` its next line. Neither minds a missing file. */
  private *appendFile({ name, text: file }: SedCommand): Process<void> {
    const isStdin = file === '/dev/stdin';
    const input = isStdin ? this.call.input : (name === 'R' && this.opened.get(file)) || open(this.call, file);
    if (name === 'R') this.opened.set(file, input);
    if (typeof input !== 'string') this.appended.push((yield* name === 'R' ? input.line() : readAll(input)) ?? '');
  }

  private *cycle(): Process<'end' | 'delete' | 'quit' | 'quit silently'> {
    const { commands } = this.script;
    const { isQuiet, terminator } = this.settings;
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
      if (name === 's') changed = this.substitute(command.change!, command.file) || changed;
      else if (name === 'T' && changed) changed = false;
      else if (name === 'r' || name === 'R') yield* this.appendFile(command);
      else if (name === 'b' || (name === 't' && changed) || name === 'T') {
        if (name === 't') changed = false;
        this.countBranch();
        i = text === '' ? commands.length : commands.findIndex((one) => one.name === ':' && one.text === text);
        if (i < 0) return (this.call.err(`sed: can't find label for jump to '${text}'\n`), 'quit silently');
      } else if (name === 'n' || name === 'N') {
        if (name === 'n' && !isQuiet) this.print();
        if (!(yield* this.next(name === 'N' ? this.space + terminator : ''))) return name === 'N' ? 'end' : 'delete';
      } else if (name === 'q' || name === 'Q') {
        this.exitCode = Number(text) & 255;
        return name === 'q' ? 'quit' : 'quit silently';
      } else if (name === 'd') return 'delete';
      else if (name === 'c') {
        if (!command.to || !this.ranges.has(command)) this.out(text);
        return 'delete';
      } else if (name === 'D') {
        const newline = this.space.indexOf(terminator);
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
  private simple({ name, text, letters, file }: SedCommand): void {
    const { space } = this;
    const { terminator, width } = this.settings;
    const [own, held] = [this.input.isTerminated, this.isHeldTerminated];
    if ('hHx'.includes(name)) this.isHeldTerminated = own;
    if ('gGx'.includes(name)) this.input.isTerminated = held;
    if (name === 'p') this.print();
    else if (name === 'P') this.out(space.split(terminator, 1)[0] + terminator);
    else if (name === '=') this.out(this.number + terminator);
    else if (name === 'F') this.out(this.input.name + terminator);
    else if (name === 'l') this.out(listing(splitBytes(space), Number(text || width)) + terminator);
    else if (name === 'i') this.out(text);
    else if (name === 'a') this.appended.push(text);
    else if (name === 'w') this.write(file, space + terminator);
    else if (name === 'W') this.write(file, space.split(terminator, 1)[0] + terminator);
    else if (name === 'z') this.space = '';
    else if (name === 'h') this.held = space;
    else if (name === 'H') this.held += terminator + space;
    else if (name === 'g') this.space = this.held;
    else if (name === 'G') this.space += terminator + this.held;
    else if (name === 'x') [this.space, this.held] = [this.held, space];
    else if (name === 'y') this.space = [...space].map((letter) => letters!.get(letter) ?? letter).join('');
  }

  private substitute({ expression, parts, first, all, prints }: Substitution, file: string | undefined): boolean {
    const used = expression ?? this.lastExpression;
    if (!used) return (reject(this.call, 'no previous regular expression'), false);
    this.lastExpression = used;
    let changed = false;
    let [addedLength, ordinal, lastEnd] = [0, 0, -1];
    const replacement = ({ text, groups, index }: RegExpMatch): string => {
      // An empty match right after another match doesn't count.
      if (text === '' && index === lastEnd) return text;
      lastEnd = index + text.length;
      if (++ordinal < first || (changed && !all)) return text;
      changed = true;
      const result = replacementText(parts, groups);
      this.checkSize((addedLength += result.length - text.length));
      return result;
    };
    this.space = used.replace(this.space, replacement, all ? Infinity : 2 * first - 1);
    if (changed && prints) this.print();
    if (changed) this.write(file, this.space + this.settings.terminator);
    return changed;
  }

  private isMeant(command: SedCommand): boolean {
    const { from, to } = command;
    if (!from) return true;
    if (!to) return this.fits(from);
    const end = this.ranges.get(command);
    if (end !== undefined) {
      if (this.number >= end || this.fits(to)) this.ranges.delete(command);
      return this.number <= end || to.kind !== 'line';
    }
    // A range also starts if the script skipped its first line.
    const isLate = from.kind === 'line' && from.number < this.number && !this.startedRanges.has(command);
    if (!this.fits(from) && (!isLate || this.endOf(to) < this.number)) return false;
    this.startRange(command, this.endOf(to));
    return true;
  }

  private startRange(command: SedCommand, end: number): void {
    this.startedRanges.add(command);
    if (end > this.number) this.ranges.set(command, end);
  }

  /** The line at which a range that starts now ends at the latest. */
  private endOf(to: Address): number {
    if (to.kind === 'line') return to.number;
    if (to.kind === 'more') return this.number + to.count;
    if (to.kind === 'multiple') return (Math.floor(this.number / to.count) + 1) * to.count || this.number;
    return to.kind !== 'pattern' && this.fits(to) ? this.number : Infinity;
  }

  private fits(address: Address): boolean {
    switch (address.kind) {
      case 'line':
        return this.number === address.number;
      case 'last':
        return this.input.isLast;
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
