import { splitBytes } from '../../apimachinery/binary.ts';
import type { RegExpMatch, SafeRegExp } from '../../apimachinery/regexp/safe-regexp.ts';
import { withoutEnd } from '../shell/streams.ts';
import { countOf, refuse } from './arguments.ts';
import type { ToolCall } from './call.ts';
import { KEPT_GROUP } from './grep-pattern.ts';
import type { Options } from './options.ts';

interface Settings {
  readonly options: Options;
  readonly matcher: SafeRegExp;
  /** The option that replaces the matching lines: `q`, `l`, `L` or `c`. */
  readonly summary: string | undefined;
  readonly maxCount: number;
  readonly linesBefore: number;
  readonly linesAfter: number;
  /** What separates groups of lines. */
  readonly separator: string | undefined;
  /** The value of `--binary-files`. */
  readonly binary: string;
  readonly paint: (color: string, text: string) => string;
}

interface Line {
  readonly text: string;
  readonly number: number;
  readonly offset: number;
}

const COLORS = { match: '01;31', name: '35', number: '32', separator: '36' };

/** Differs: `grep --color` and `--color=auto` never color the output. */
export function settingsOf(call: ToolCall, options: Options, matcher: SafeRegExp): Settings {
  const context = (letter: string): number =>
    countOf(call, options.get(letter) ?? options.get('C'), '%s: invalid context length argument') ?? 0;
  const maxCount = countOf(call, options.get('m'), 'invalid max count', -Infinity) ?? -1;
  const color = options.get('color') ?? '';
  if (!/^(|always|never|auto)$/.test(color)) refuse(call, `--color=${color}`);
  const hasGroups = options.last('A', 'B', 'C') !== undefined;
  const isText = options.has('a') || !call.world.isGnu;
  return {
    options,
    matcher,
    summary: options.last('q') ?? options.last('l', 'L') ?? options.last('c'),
    maxCount: maxCount < 0 ? Infinity : maxCount,
    linesBefore: context('B'),
    linesAfter: context('A'),
    separator: hasGroups && !options.has('no-group-separator') ? (options.get('group-separator') ?? '--') : undefined,
    binary: isText ? 'text' : options.has('I') ? 'without-match' : (options.get('binary-files') ?? 'binary'),
    paint: (code, text) => (color === 'always' && text !== '' ? `\x1b[${code}m\x1b[K${text}\x1b[m\x1b[K` : text),
  };
}

/** Searches one file, and prints what it finds. */
export class Search {
  count = 0;
  private number = 0;
  private offset = 0;
  private afterLeft = 0;
  private isBinary = false;
  private isAbandoned = false;
  private readonly before: Line[] = [];
  /** The number of the last line that was printed, or -1 if that was in an earlier file. */
  private shown: number | undefined;
  private readonly call: ToolCall;
  private readonly settings: Settings;
  private readonly name: string;
  private readonly isNamed: boolean;

  constructor(call: ToolCall, settings: Settings, name: string, isNamed: boolean, followsMatches: boolean) {
    this.call = call;
    this.settings = settings;
    this.name = name;
    this.isNamed = isNamed;
    if (followsMatches) this.shown = -1;
  }

  /** Whether further input can no longer change the result. */
  get isOver(): boolean {
    if (this.isAbandoned || (this.count > 0 && this.settings.summary === 'q')) return true;
    return this.count >= this.settings.maxCount && this.afterLeft === 0;
  }

  take(text: string): void {
    const { options, matcher, summary, maxCount, binary, linesAfter } = this.settings;
    const line = { text: withoutEnd(text), number: ++this.number, offset: this.offset };
    if (options.has('b')) this.offset += splitBytes(text).length;
    this.isBinary ||= binary !== 'text' && text.includes('\0');
    this.isAbandoned = this.isBinary && binary === 'without-match';
    if (this.isAbandoned) return;
    if (this.count >= maxCount || matcher.test(line.text) === options.has('v')) return this.takeContext(line);
    this.count++;
    if (summary !== undefined) return;
    this.isAbandoned = this.isBinary;
    if (this.isBinary) return this.call.err(`grep: ${this.name}: binary file matches\n`);
    for (const earlier of this.before.splice(0)) this.print(earlier, '-');
    this.print(line, ':');
    this.afterLeft = linesAfter;
  }

  end(): void {
    const { summary, options, paint } = this.settings;
    if (summary === 'c') this.call.out(`${this.namePrefix(':')}${this.count}\n`);
    if (summary === (this.count > 0 ? 'l' : 'L'))
      this.call.out(paint(COLORS.name, this.name) + (options.has('Z') ? '\0' : '\n'));
  }

  private takeContext(line: Line): void {
    if (this.afterLeft > 0) {
      this.afterLeft--;
      this.print(line, '-');
    } else if (this.before.push(line) > this.settings.linesBefore) this.before.shift();
  }

  private print({ text, number, offset }: Line, mark: string): void {
    const { options, matcher, separator, paint } = this.settings;
    const { out } = this.call;
    if (separator !== undefined && number > (this.shown ?? number) + 1) out(`${paint(COLORS.separator, separator)}\n`);
    this.shown = number;
    const field = (letter: string, value: number): string =>
      options.has(letter) ? paint(COLORS.number, String(value)) + paint(COLORS.separator, mark) : '';
    const prefix = this.namePrefix(mark) + field('n', number);
    if (!options.has('o')) {
      const painted =
        options.get('color') === 'always' ? matcher.replace(text, (match) => paint(COLORS.match, match.text)) : text;
      return out(`${prefix}${field('b', offset)}${painted}\n`);
    }
    for (const match of mark === ':' ? matcher.matchAll(text) : []) {
      const kept = this.keptPart(match);
      const start = offset + match.index + match.text.length - kept.length;
      if (kept !== '') out(`${prefix}${field('b', start)}${paint(COLORS.match, kept)}\n`);
    }
  }

  private keptPart({ groups, text }: RegExpMatch): string {
    return groups[this.settings.matcher.names.get(KEPT_GROUP) ?? 0] ?? text;
  }

  private namePrefix(mark: string): string {
    const { options, paint } = this.settings;
    return this.isNamed
      ? paint(COLORS.name, this.name) + (options.has('Z') ? '\0' : paint(COLORS.separator, mark))
      : '';
  }
}
