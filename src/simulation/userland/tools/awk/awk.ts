import type { Process } from '../../../engine/index.ts';
import { unescaped } from '../../shell/escapes.ts';
import { isLenient, refusalNote } from '../arguments.ts';
import type { ToolCall } from '../call.ts';
import { type Source, sources } from '../sources.ts';
import { Evaluator } from './evaluator.ts';
import { AwkInterpreter } from './interpreter.ts';
import { parseAwk } from './parser.ts';

interface Given {
  readonly separator: string | undefined;
  readonly assignments: readonly string[];
  readonly script: string | undefined;
  readonly names: readonly string[];
}

/** -F SEPARATOR -v NAME=VALUE -f FILE. Source: POSIX 2017, awk. */
export function* awk(call: ToolCall): Process<number> {
  const { err, world, variables } = call;
  const given = read(call);
  if (typeof given === 'string') return (err(`awk: ${given}\n`), 2);
  const { separator, assignments, script, names } = given;
  if (script === undefined) return (err('Usage: awk [OPTIONS] [AWK_PROGRAM] [FILE]...\n'), 1);
  const variable = /\b(OFMT|CONVFMT)(?= *=)/.exec([script, ...assignments, ...names].join('\n'))?.[0];
  if (variable && !isLenient(call)) return (err(`${refusalNote(`awk's ${variable}`)}\n`), 2);
  try {
    const program = parseAwk(script);
    const values = new Evaluator(
      program,
      () => world.nowUs(),
      () => world.random(1_000_000) / 1_000_000,
    );
    const assign = (text: string): void => {
      const equals = text.indexOf('=');
      values.set(text.slice(0, equals), { text: unescaped(text.slice(equals + 1)) });
    };
    if (separator !== undefined) values.set('FS', separator === 't' ? '\t' : unescaped(separator));
    assignments.forEach(assign);
    for (const [name, value] of variables) values.array('ENVIRON').set(name, { text: value });
    names.forEach((name, i) => values.array('ARGV').set(String(i + 1), { text: name }));
    values.set('ARGC', names.length + 1);
    const { inputs, failed } = operandsOf(call, names, assign);
    return (yield* new AwkInterpreter(program, call, inputs, values).run()) || (failed ? 2 : 0);
  } catch (problem) {
    if (typeof problem !== 'string') throw problem;
    err(`awk: cmd. line:1: ${problem}\n`);
    return world.isGnu ? 2 : 1;
  }
}

/** An operand such as `x=1` becomes an empty input, which assigns the value when awk reaches it. */
function operandsOf(
  call: ToolCall,
  names: readonly string[],
  assign: (text: string) => void,
): ReturnType<typeof sources> {
  const isAssignment = (name: string): boolean => /^[A-Za-z_]\w*=/.test(name);
  const assignment = (name: string): Source => ({
    name,
    input: {
      isTerminal: false,
      *line() {
        assign(name);
        return undefined;
      },
    },
  });
  const inputs = names.flatMap((name) => (isAssignment(name) ? assignment(name) : sources(call, [name]).inputs));
  if (names.every(isAssignment)) inputs.push(...sources(call, []).inputs);
  return { inputs, failed: inputs.length < names.length };
}

/** Parses the command line, or returns an error message. */
function read(call: ToolCall): Given | string {
  const { words, files } = call;
  const assignments: string[] = [];
  let separator: string | undefined;
  let script: string | undefined;
  let at = 1;
  for (; /^-./.test(words[at] ?? ''); at++) {
    const [, letter, attached] = /^-(.)([^]*)$/.exec(words[at])!;
    if (words[at] === '--') {
      at++;
      break;
    }
    const value = attached === '' ? (words[++at] ?? '') : attached;
    if (letter === 'F') separator = value;
    else if (letter === 'v') assignments.push(value);
    else if (letter !== 'f') return `Kubeglass does not support the option -${letter}${attached}`;
    else {
      const text = files.read(call.path(value));
      if (text === undefined) return `can't open '${value}': No such file or directory`;
      script = `${script ?? ''}${text}\n`;
    }
  }
  if (script !== undefined) return { separator, assignments, script, names: words.slice(at) };
  return { separator, assignments, script: words[at], names: words.slice(at + 1) };
}
