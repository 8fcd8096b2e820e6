import { BoundedCache, getOrInsert } from '../../../protocol/collections.ts';
import { ConditionParser } from './condition-parser.ts';
import { Reader, type Token } from './reader.ts';
import {
  type Assignment,
  type Branch,
  type Choice,
  type Command,
  type List,
  type Pipeline,
  type Redirect,
  type Step,
  SyntaxProblem,
  type Word,
} from './syntax.ts';
import { WordParser } from './word-parser.ts';

type Without<T> = T extends unknown ? Omit<T, 'redirects' | 'line'> : never;

/** Words that end a list where a command could begin. */
const closing = new Set(['then', 'do', 'done', 'fi', 'else', 'elif', '}', 'esac']);
const keywords = new Set([...closing, 'if', 'while', 'until', 'for', 'case', '{', '!', 'function', '[[', 'in']);

const MAX_SCRIPTS = 2_000;
/** The nesting limit, far above that of any handwritten script. */
const MAX_DEPTH = 200;
const scripts = new BoundedCache<string, List | SyntaxProblem>(MAX_SCRIPTS);

/** Parses a script, or returns its syntax error. Results are cached by text. */
export function parseScript(script: string, isBash = true): List | SyntaxProblem {
  const key = (isBash ? 'bash ' : 'ash ') + script;
  return getOrInsert(scripts, key, () => parse(script, isBash));
}

function parse(script: string, isBash: boolean): List | SyntaxProblem {
  const parser = new Parser(new Reader(script, readCommands, isBash));
  const steps: Step[] = [];
  try {
    for (;;) {
      const line = parser.line();
      if (line === undefined) return steps;
      steps.push(...line);
    }
  } catch (problem) {
    if (!(problem instanceof SyntaxProblem)) throw problem;
    problem.before = steps;
    return problem;
  }
}

/** The current nesting depth of `$(…)`. */
const open = { depth: 0 };

function readCommands(
  text: string,
  at: number,
  line: number,
  isBash: boolean,
): { readonly body: List; readonly at: number } {
  if (open.depth >= MAX_DEPTH) throw new SyntaxProblem('(', line);
  open.depth++;
  try {
    const reader = new Reader(text, readCommands, isBash, at, line);
    const parser = new Parser(reader);
    const body = parser.list();
    parser.close(')');
    return { body, at: reader.at };
  } finally {
    open.depth--;
  }
}

class Parser extends WordParser {
  private depth = 0;

  /** The commands up to the end of a line; undefined at the end of the script. */
  line(): List | undefined {
    this.lineEnds();
    if (this.isAtEnd()) return undefined;
    const steps = this.list(true);
    if (!this.isAtEnd() && !this.isOperator('\n')) throw this.problem();
    return steps;
  }

  /** With `isLine`, parses only up to the end of the line. */
  list(isLine = false): List {
    if (++this.depth > MAX_DEPTH) throw this.problem();
    const steps: Step[] = [];
    let when: Step['when'] = 'always';
    /** The index at which the current `&&`/`||` chain starts. */
    let first = 0;
    this.lineEnds();
    while (!this.isClosed()) {
      if (when === 'always') first = steps.length;
      steps.push({ pipeline: this.pipeline(), when, background: false });
      const background = this.takes('&');
      if (background) steps.push(inBackground(steps.splice(first)));
      when = 'always';
      if (!background && this.takes('&&')) when = 'success';
      else if (!background && this.takes('||')) when = 'failure';
      else if (!background && !this.takes(';') && !this.isOperator('\n')) break;
      if (isLine && when === 'always' && (this.isOperator('\n') || this.isAtEnd())) break;
      this.lineEnds();
    }
    if (when !== 'always') throw this.problem();
    this.depth--;
    return steps;
  }

  /** Parses a non-empty list between keywords. */
  private body(expected?: string): List {
    const list = this.list();
    if (list.length === 0) throw this.problem(this.isAtEnd() ? expected : undefined);
    return list;
  }

  private isClosed(): boolean {
    const { token } = this;
    if (token.kind === 'operator') return [')', ';;', ';&', ';;&'].includes(token.text);
    return token.kind === 'end' || closing.has(token.plain ?? '');
  }

  private pipeline(): Pipeline {
    let negated = false;
    while (this.takesWord('!')) negated = !negated;
    const commands = [this.command()];
    while (this.isOperator('|') || this.isOperator('|&')) {
      const isBoth = this.isOperator('|&');
      this.skip();
      this.lineEnds();
      if (isBoth) commands.push(withErrors(commands.pop()!));
      commands.push(this.command());
    }
    return { negated, commands };
  }

  private command(): Command {
    const { token } = this;
    const line = this.reader.lineOf(token.start);
    const found = this.compound(token);
    if (!found) return this.simple(line);
    return { ...found, redirects: this.redirects(), line } as Command;
  }

  private compound(token: Token): Without<Command> | undefined {
    if (token.kind === 'operator' && token.text === '(') return this.parenthesis(token);
    switch (token.kind === 'word' ? token.plain : undefined) {
      case 'while':
      case 'until':
        this.skip();
        return {
          kind: 'while',
          until: token.kind === 'word' && token.plain === 'until',
          condition: this.body(),
          body: this.loopBody(),
        };
      case 'for':
        return this.loop();
      case 'if':
        return this.conditional();
      case 'case':
        return this.choice();
      case '{':
        this.skip();
        return { kind: 'group', subshell: false, body: this.until('}') };
      case '[[':
        return this.condition();
      case 'select':
        if (!this.reader.isBash) return undefined;
        throw Object.assign(this.problem(), { unsupported: 'select' });
      case 'function':
        return this.function();
      default:
        return undefined;
    }
  }

  private until(word: string): List {
    const body = this.body(word);
    this.expect(word);
    return body;
  }

  /** `(list)`, or `((expression))`. */
  private parenthesis({ start }: Token): Without<Command> {
    if (this.reader.isBash && this.reader.text.startsWith('((', start)) {
      this.rewind().at += 2;
      return { kind: 'arithmetic', expression: this.reader.expression('))') };
    }
    this.skip();
    const body = this.body();
    this.close(')');
    return { kind: 'group', subshell: true, body };
  }

  private loopBody(): List {
    this.expect('do');
    return this.until('done');
  }

  private loop(): Without<Command> {
    this.skip();
    if (this.reader.isBash && this.isOperator('(') && this.reader.text.startsWith('((', this.token.start))
      return this.countingLoop();
    const { token } = this;
    const name = token.kind === 'word' ? (token.plain ?? '') : '';
    if (!/^[A-Za-z_]\w*$/.test(name)) throw this.problem('for');
    this.skip();
    this.lineEnds();
    const words = this.takesWord('in') ? this.words() : undefined;
    if (words || !this.takes(';')) this.takes(';');
    this.lineEnds();
    return { kind: 'for', name, words, body: this.loopBody() };
  }

  private countingLoop(): Without<Command> {
    const reader = this.rewind();
    reader.at += 2;
    const steps = [reader.expression(';'), reader.expression(';'), reader.expression('))')] as const;
    this.takes(';');
    this.lineEnds();
    const body = this.takesWord('{') ? this.until('}') : this.loopBody();
    return { kind: 'count', steps, body };
  }

  private words(): Word[] {
    const words: Word[] = [];
    for (let { token } = this; token.kind === 'word'; { token } = this) {
      words.push(token.word);
      this.skip();
    }
    return words;
  }

  private conditional(): Without<Command> {
    const branches: Branch[] = [];
    this.skip();
    do {
      const condition = this.until('then');
      branches.push({ condition, body: this.body('fi') });
    } while (this.takesWord('elif'));
    const otherwise = this.takesWord('else') ? this.body('fi') : undefined;
    this.expect('fi');
    return { kind: 'if', branches, otherwise };
  }

  private choice(): Without<Command> {
    this.skip();
    const { token } = this;
    if (token.kind !== 'word') throw this.problem();
    this.skip();
    this.lineEnds();
    this.expect('in');
    this.lineEnds();
    const choices: Choice[] = [];
    while (!this.takesWord('esac')) {
      this.takes('(');
      const patterns = [this.pattern()];
      while (this.takes('|')) patterns.push(this.pattern());
      this.close(')');
      const body = this.list();
      const end = ([';;', ';&', ';;&'] as const).find((one) => this.takes(one));
      choices.push({ patterns, body, end: end ?? ';;' });
      this.lineEnds();
      if (!end && !(this.token.kind === 'word' && this.token.plain === 'esac')) throw this.problem(';;');
    }
    return { kind: 'case', subject: token.word, choices };
  }

  private pattern(): Word {
    const { token } = this;
    if (token.kind !== 'word') throw this.problem(')');
    this.skip();
    return token.word;
  }

  private condition(): Without<Command> {
    const reader = this.rewind();
    reader.at += 2;
    return { kind: 'condition', condition: new ConditionParser(reader).parse() };
  }

  private function(): Without<Command> {
    this.skip();
    const { token } = this;
    if (token.kind !== 'word' || token.plain === undefined) throw this.problem();
    this.skip();
    if (this.takes('(')) this.close(')');
    return this.functionBody(token.plain);
  }

  private functionBody(name: string): Without<Command> {
    this.lineEnds();
    return { kind: 'function', name, body: this.command() };
  }

  private simple(line: number): Command {
    const assignments: Assignment[] = [];
    const words: Word[] = [];
    const redirects: Redirect[] = [];
    for (;;) {
      const redirect = this.redirect();
      if (redirect) {
        redirects.push(redirect);
        continue;
      }
      const { token } = this;
      if (token.kind !== 'word') break;
      const assignment = words.length === 0 || declares(words[0]) ? this.assignment(token) : undefined;
      if (assignment && words.length === 0) assignments.push(assignment);
      else if (assignment && 'elements' in assignment.value) assignments.push(assignment);
      else {
        this.skip();
        words.push(token.word);
      }
      if (words.length === 1 && token.plain !== undefined && this.isOperator('(')) return this.named(token.plain, line);
    }
    if (words.length + assignments.length + redirects.length === 0) throw this.problem();
    return { kind: 'simple', assignments, words, redirects, line };
  }

  /** `name() …`. */
  private named(name: string, line: number): Command {
    if (keywords.has(name) || !/^[^\s'"$=]+$/.test(name)) throw this.problem();
    this.skip();
    this.close(')');
    return { ...this.functionBody(name), redirects: [], line } as Command;
  }
}

/** In `a && b &`, the whole chain runs in the background. */
function inBackground(steps: List): Step {
  const [{ pipeline }] = steps;
  const body = { kind: 'group', subshell: true, body: steps, redirects: [], line: pipeline.commands[0].line } as const;
  return {
    when: 'always',
    background: true,
    pipeline: steps.length === 1 ? pipeline : { negated: false, commands: [body] },
  };
}

/** `a |& b` is `a 2>&1 | b`. */
const withErrors = (command: Command): Command => ({
  ...command,
  redirects: [
    ...command.redirects,
    { descriptor: 2, operator: '>&', target: [{ kind: 'text', text: '1', quoted: false }] },
  ],
});

/** Whether a command can take array assignments as arguments, as in `declare -a list=(…)`. */
const declares = ([part]: Word): boolean =>
  part?.kind === 'text' && /^(declare|local|readonly|export|typeset)$/.test(part.text);
