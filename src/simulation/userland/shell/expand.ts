import type { Process } from '../../engine/index.ts';
import { arithmetic, ArithmeticProblem } from './arithmetic.ts';
import { braces } from './braces.ts';
import { type Field, Fields } from './fields.ts';
import { Leave } from './leave.ts';
import { expandParameter } from './parameter.ts';
import { literally, matches } from './pattern.ts';
import type { Shell } from './shell.ts';
import type { Streams } from './streams.ts';
import type { Part, Word } from './syntax.ts';
import { exists, normal } from './world.ts';

/** Memory is accounted for once an expansion has this many words. */
const MANY_WORDS = 2_048;
const WORD_BYTES = 32;

/** Expands words into a program's arguments. Source: POSIX 2017 Shell Command Language, 2.6. */
export class Expander {
  private readonly shell: Shell;
  private readonly streams: Streams;

  /** Commands in `$(…)` print their errors to `streams`. */
  constructor(shell: Shell, streams: Streams) {
    this.shell = shell;
    this.streams = streams;
  }

  *words(words: readonly Word[]): Process<string[]> {
    const result: string[] = [];
    for (const word of words)
      for (const one of this.shell.isBash ? yield* braces(word, this.shell) : [word]) {
        const [only] = one;
        // Most words are plain text.
        if (one.length === 1 && only.kind === 'text' && (only.quoted || !/[*?[~]/.test(only.text)))
          result.push(only.text);
        else
          for (const field of (yield* this.fields(one)).all()) for (const name of this.names(field)) result.push(name);
        if (result.length > MANY_WORDS) yield* this.shell.memory.need(result.length * WORD_BYTES);
      }
    return result;
  }

  /** Expands a word to one string, without field splitting or globbing. */
  *text(word: Word): Process<string> {
    const [only] = word;
    if (word.length === 1 && only.kind === 'text' && (only.quoted || !only.text.startsWith('~'))) return only.text;
    const fields = yield* this.fields(word, '');
    return fields.joined(this.shell.separator);
  }

  /** Expands an assignment's value. `~` is also expanded after a colon, as in `PATH=$PATH:~/bin`. */
  assigned(word: Word): Process<string> {
    const hasHome = (part: Part): boolean => part.kind === 'text' && !part.quoted && part.text.includes(':~');
    if (!word.some(hasHome)) return this.text(word);
    const expanded = (text: string): string =>
      text
        .split(':')
        .map((path, i) => (i === 0 ? path : this.withHome(path)))
        .join(':');
    return this.text(
      word.map((part) => (part.kind === 'text' && hasHome(part) ? { ...part, text: expanded(part.text) } : part)),
    );
  }

  /** Expands a word to a glob pattern in which quoted characters are literal. */
  *pattern(word: Word): Process<string> {
    let pattern = '';
    for (const part of word) {
      const text = part.kind === 'text' ? part.text : yield* this.text([part]);
      pattern += part.quoted ? text.replace(/[\\*?[\]]/g, '\\$&') : text;
    }
    return pattern;
  }

  /** The word as a regular expression, for `=~`. */
  *expression(word: Word): Process<string> {
    let source = '';
    for (const part of word) {
      const text = part.kind === 'text' ? part.text : yield* this.text([part]);
      source += part.quoted ? literally(text) : text;
    }
    return source;
  }

  *number(word: Word): Process<bigint> {
    const text = yield* this.text(word);
    const { shell } = this;
    try {
      return arithmetic(text, {
        get: (name, index) => shell.value(name, index) ?? '',
        set: (name, value, index) => void shell.variables.set(name, value, index),
      });
    } catch (problem) {
      if (!(problem instanceof ArithmeticProblem)) throw problem;
      const isDivision = shell.isBash && problem.text === 'divide by zero';
      const reason = isDivision ? 'division by 0 (error token is "0")' : problem.text;
      this.streams.err(`${shell.prefix()}${shell.isBash ? `${text.trim()}: ` : ''}${reason}\n`);
      throw new Leave('abort', shell.isBash ? 1 : 2);
    }
  }

  private *fields(word: Word, ifs = this.shell.ifs): Process<Fields> {
    const fields = new Fields(ifs);
    for (let i = 0; i < word.length; i++) {
      const part = word[i];
      if (part.kind === 'text') fields.add(i === 0 && !part.quoted ? this.withHome(part.text) : part.text, part.quoted);
      else yield* this.part(part, fields);
    }
    return fields;
  }

  /** Expands a word nested in another one, such as the default after `:-`. */
  *into(word: Word, fields: Fields, quoted: boolean): Process<void> {
    for (const part of word) {
      const own = part.quoted || !quoted ? part : { ...part, quoted };
      if (own.kind !== 'text') yield* this.part(own, fields);
      else if (own.quoted) fields.add(own.text, true);
      else fields.split(this.withHome(own.text));
    }
  }

  private *part(part: Exclude<Part, { kind: 'text' }>, fields: Fields): Process<void> {
    const { shell } = this;
    if (part.kind === 'parameter') return yield* expandParameter(part, fields, shell, this);
    let text: string;
    if (part.kind === 'arithmetic') text = String(yield* this.number(part.expression));
    else {
      text = yield* shell.capture(part.body, this.streams, part.kind === 'process');
      if (part.kind === 'process') text = shell.hand(text);
    }
    if (part.quoted) fields.add(text, true);
    else fields.split(text);
  }

  complain(text: string): void {
    this.streams.err(`${this.shell.prefix()}${text}\n`);
  }

  private withHome(text: string): string {
    if (text !== '~' && !text.startsWith('~/')) return text;
    return (this.shell.variables.get('HOME') ?? '/root') + text.slice(1);
  }

  /** Returns the files that a field's glob matches, or else the field's text. */
  private names({ text, pattern }: Field): readonly string[] {
    if (pattern === undefined || this.shell.options.has('f')) return [text];
    const found = filesLike(pattern, this.shell);
    return found.length > 0 ? found : [text];
  }
}

/** Returns the paths that match a glob, sorted. They're relative if the pattern is. */
function filesLike(pattern: string, { world, folder }: Shell): string[] {
  let paths = [pattern.startsWith('/') ? '/' : ''];
  const steps = pattern.split('/').filter((step) => step !== '');
  steps.forEach((step, i) => {
    const isLast = i === steps.length - 1;
    const end = isLast ? '' : '/';
    if (!/[*?[]/.test(step)) {
      paths = paths.map((path) => path + step.replace(/\\(.)/g, '$1') + end);
      if (isLast) paths = paths.filter((path) => exists(world.files, normal(path, folder)));
      return;
    }
    paths = paths.flatMap((path) =>
      (world.files.list(normal(path === '' ? '.' : path, folder)) ?? [])
        .filter((name) => matches(name, step) && (step.startsWith('.') || !name.startsWith('.')))
        .map((name) => path + name + end),
    );
  });
  return paths;
}
