import type { Process } from '../../engine/index.ts';
import { matches } from '../shell/pattern.ts';
import { baseName, exists, isDirectory } from '../shell/world.ts';
import { idOf } from './accounts.ts';
import { isLenient, refusalNote } from './arguments.ts';
import type { ToolCall } from './call.ts';
import { statusOf } from './file-mode.ts';

const UNSIMULATED =
  /^-(perm|empty|prune|i?regex|[ug]id|xdev|mount|ls|printf|links|inum|[ac](min|time)|readable|writable|executable|execdir|ok|quit|no(user|group)|ipath|follow|[HLPD]|O\d|daystart|regextype|(no)?warn|noleaf|(no)?ignore_readdir_race|files0-from|[ac]newer|newer\w\w|true|false|fstype|i?lname|i?wholename|samefile|used|xtype|context|fls|fprint[0f]?|okdir)$/;

const VALUES: Readonly<Record<string, RegExp>> = {
  '-type': /^[bcdflps](,[bcdflps])*$/,
  '-maxdepth': /^\d+$/,
  '-mindepth': /^\d+$/,
  '-size': /^[-+]?\d+[bcwkMG]?$/,
  '-mmin': /^[-+]?[\d.]+$/,
  '-mtime': /^[-+]?[\d.]+$/,
};

/** A test or action of `find`. Returns whether the file matches. */
type Test = (name: string, path: string) => Process<boolean>;

/** `find PATH -name P -type f -size +N -mmin -N -maxdepth N -not -o -print -delete -exec COMMAND {} \;`. */
export function* find(call: ToolCall): Process<number> {
  const { words, err, files, out } = call;
  const first = words.findIndex((word, i) => i > 0 && /^[-!(]/.test(word));
  const roots = words.slice(1, first < 0 ? undefined : first);
  const tests = first < 0 ? [] : words.slice(first);
  const depthAt = (name: string): number => Number(tests[tests.indexOf(name) + 1 || tests.length] ?? Infinity);
  const most = depthAt('-maxdepth');
  const least = tests.includes('-mindepth') ? depthAt('-mindepth') : 0;
  const expression = new Tests(call, tests);
  let test: Test;
  try {
    test = expression.whole();
  } catch (problem) {
    if (typeof problem !== 'string') throw problem;
    err(`${problem.startsWith('Kubeglass') ? '' : 'find: '}${problem}\n`);
    return 1;
  }
  let code = 0;
  const visit = function* (name: string, depth: number): Process<void> {
    const path = call.path(name);
    const isLink = depth > 0 && files.linkOf?.(path) !== undefined;
    const inside = depth < most && !isLink ? (files.list(path) ?? []) : [];
    const isLate = tests.includes('-delete') || tests.includes('-depth');
    if (!isLate && depth >= least) yield* test(name, path);
    for (const one of inside) yield* visit(`${name.replace(/\/$/, '')}/${one}`, depth + 1);
    if (isLate && depth >= least) yield* test(name, path);
    if (out.room) yield* out.room();
  };
  for (const root of roots.length > 0 ? roots : ['.']) {
    if (exists(files, call.path(root))) yield* visit(root, 0);
    else {
      err(`find: ${root}: No such file or directory\n`);
      code = 1;
    }
  }
  for (const { command, names } of expression.batches)
    if (names.length > 0 && (yield* call.call([...command, ...names])) !== 0) code = 1;
  return code || Number(expression.hasFailed);
}

class Tests {
  /** What each `-exec … +` has collected. */
  readonly batches: { readonly command: readonly string[]; readonly names: string[] }[] = [];
  hasFailed = false;
  private at = 0;
  /** Whether the expression has an action. If not, matches are printed. */
  private acts = false;
  private readonly call: ToolCall;
  private readonly words: readonly string[];

  constructor(call: ToolCall, words: readonly string[]) {
    this.call = call;
    this.words = words;
  }

  whole(): Test {
    const test = this.either();
    if (this.at < this.words.length) throw `unrecognized: ${this.words[this.at]}`;
    if (this.acts) return test;
    const { out } = this.call;
    return function* (name, path) {
      if (yield* test(name, path)) out(`${name}\n`);
      return true;
    };
  }

  private either(): Test {
    let left = this.all();
    while (/^-o(r)?$/.test(this.words[this.at] ?? '')) {
      this.at++;
      const [first, second] = [left, this.all()];
      left = function* (name, path) {
        return (yield* first(name, path)) || (yield* second(name, path));
      };
    }
    return left;
  }

  private all(): Test {
    const tests: Test[] = [];
    while (this.at < this.words.length && !/^(-o(r)?|\))$/.test(this.words[this.at])) tests.push(this.one());
    return function* (name, path) {
      for (const test of tests) if (!(yield* test(name, path))) return false;
      return true;
    };
  }

  private one(): Test {
    const word = this.words[this.at++];
    if (word === '!' || word === '-not') {
      const inner = this.one();
      return function* (name, path) {
        return !(yield* inner(name, path));
      };
    }
    if (word === '(') {
      const inner = this.either();
      this.at++;
      return inner;
    }
    if (word === '-exec') return this.exec();
    const { call } = this;
    const { out } = call;
    const now = (test: (name: string, path: string) => boolean): Test =>
      function* (name, path) {
        return test(name, path);
      };
    if (['-print', '-print0', '-delete'].includes(word)) {
      this.acts = true;
      if (word === '-delete') return now((name, path) => this.delete(name, path));
      return now((name) => (out(name + (word === '-print' ? '\n' : '\0')), true));
    }
    if (word === '-a' || word === '-and' || word === '-depth') return now(() => true);
    const value = this.words[this.at++];
    const test = this.property(word, value ?? '');
    if (!isLenient(call)) this.check(word, value);
    return now(test);
  }

  private check(word: string, value: string | undefined): void {
    if (value === undefined) throw `missing argument to \`${word}'`;
    if (VALUES[word]?.test(value) === false) throw `invalid argument \`${value}' to \`${word}'`;
    if (word === '-newer' && !exists(this.call.files, this.call.path(value)))
      throw `'${value}': No such file or directory`;
  }

  private delete(name: string, path: string): boolean {
    const { files, err } = this.call;
    if (!isDirectory(files, path) || files.linkOf?.(path) !== undefined) return files.remove(path);
    if (name === '.') return true;
    if (files.list(path)!.length === 0) return (files.removeDirectory(path), true);
    err(`find: cannot delete '${name}': Directory not empty\n`);
    this.hasFailed = true;
    return false;
  }

  private property(word: string, value: string): (name: string, path: string) => boolean {
    const { files, world } = this.call;
    const compared = (actual: number): boolean => {
      const wanted = Number(value.replace(/^[-+]|[a-zA-Z]$/g, ''));
      return value.startsWith('+') ? actual > wanted : value.startsWith('-') ? actual < wanted : actual === wanted;
    };
    const units: Readonly<Record<string, number>> = { c: 1, w: 2, k: 1_024, M: 1_048_576, G: 1_073_741_824 };
    switch (word) {
      case '-name':
        return (name) => matches(baseName(name) || name, value);
      case '-iname':
        return (name) => matches(baseName(name).toLowerCase(), value.toLowerCase());
      case '-path':
        return (name) => matches(name, value);
      case '-type':
        return (_, path) => value.replace('f', '-').split(',').includes(statusOf(files, path).type);
      case '-user':
        return (_, path) => files.ownerOf(path).uid === idOf(world, 'passwd', value);
      case '-group':
        return (_, path) => files.ownerOf(path).gid === idOf(world, 'group', value);
      case '-maxdepth':
      case '-mindepth':
        return () => true;
      case '-size':
        return (_, path) => compared(Math.ceil(files.sizeOf(path) / (units[value.at(-1)!] ?? 512)));
      case '-mmin':
      case '-mtime':
        return (_, path) =>
          compared(
            Math.floor((world.nowUs() - world.changedAtUs(path)) / (word === '-mmin' ? 60_000_000 : 86_400_000_000)),
          );
      case '-newer':
        return (_, path) => world.changedAtUs(path) > world.changedAtUs(this.call.path(value));
      default:
        throw UNSIMULATED.test(word) ? refusalNote(`find ${word}`) : `unrecognized: ${word}`;
    }
  }

  private exec(): Test {
    this.acts = true;
    const from = this.at;
    while (this.at < this.words.length && this.words[this.at] !== ';' && this.words[this.at] !== '+') this.at++;
    if (this.at >= this.words.length) throw '-exec requires an argument';
    const command = this.words.slice(from, this.at++);
    const { call } = this;
    if (this.words[this.at - 1] === '+') {
      if (command.at(-1) !== '{}') throw "missing argument to `-exec'";
      const names: string[] = [];
      this.batches.push({ command: command.slice(0, -1), names });
      return function* (name) {
        return names.push(name) > 0;
      };
    }
    return function* (name) {
      const code = yield* call.call(command.map((word) => word.replaceAll('{}', name)));
      yield* call.shell.tick();
      return code === 0;
    };
  }
}
