import { refuses } from '../../contracts/leniency.ts';
import { kubeglassNote } from '../../contracts/support.ts';
import type { Process } from '../../engine/index.ts';
import { isLenient, refusalNote, ToolError } from './arguments.ts';
import type { ToolCall } from './call.ts';
import { isModeWord } from './chmod.ts';
import { type CommandOptions, commandOptions, commandSupport, type OptionSpec } from './option-support.ts';

type Program<Call> = (call: Call) => Process<number>;

/** These run another command, so their own options end at the first operand. */
const WRAPPERS = new Set(['env', 'nice', 'timeout', 'watch', 'xargs']);
/** These take a number that looks like an option. */
const NUMERIC = new Set(['head', 'tail', 'seq', 'nice']);
/** `-2` or `-n2`, which mean `-C 2`. */
const GREP_CONTEXT = /^-([EFHhinrvw]*)(\d+)([a-zA-Z]*)$/;
const EXITS_WITH_2 = new Set(['ls', 'grep', 'sort', 'diff', 'cmp']);
/** Long options with a value that their short forms don't take. */
const SHORT_FORMS: Readonly<Record<string, string>> = {
  '--check=diagnose-first': '-c',
  '--check=quiet': '-C',
  '--check=silent': '-C',
  '--follow=descriptor': '-f',
  '--follow=name': '-f',
  '--unified=3': '-u',
};

interface Parsed {
  /** A long option whose value the command would never see. */
  dropped?: string;
  /** The command line, with long options replaced by their short names. */
  readonly words: string[];
  readonly used: OptionSpec[];
  /** The real command's complaint, if it would refuse the options. */
  refusal?: string;
}

/**
 * Makes each command in option-table.ts refuse what the real one refuses, and report the options that aren't
 * simulated. Differs: BusyBox's commands also accept GNU's options.
 */
export function withCheckedOptions<Call extends ToolCall>(
  tools: readonly (readonly [string, Program<Call>])[],
): ReadonlyMap<string, Program<Call>> {
  return new Map(
    tools.map(([name, tool]) => {
      const known = commandOptions.get(name);
      return [name, known ? (call) => runChecked(call, name, known, tool) : tool];
    }),
  );
}

function* runChecked<Call extends ToolCall>(
  call: Call,
  name: string,
  known: CommandOptions,
  tool: Program<Call>,
): Process<number> {
  const { world, err } = call;
  if (!refuses(world.leniency, 4)) return yield* tool(call);
  const { words, used, refusal, dropped } = parse(call, known);
  const failure = world.isGnu && EXITS_WITH_2.has(known.command) ? 2 : 1;
  if (refusal === '--help' || refusal === '--version') return (err(`${summaryOf(name, known)}\n`), 0);
  if (refusal !== undefined) return (err(`${name}: ${refusal}\nTry '${name} --help' for more information.\n`), failure);
  if (dropped !== undefined && !isLenient(call)) return (err(`${refusalNote(`${name} ${dropped}`)}\n`), failure);
  for (const { names, wasIgnored } of new Set(used)) {
    if (wasIgnored && isLenient(call)) continue;
    const { status, note } = commandSupport.check(`${known.command}:${names[0]}`);
    if (note !== undefined) err(`${note.replace(` ${known.command} `, ` ${name} `)}\n`);
    if (status === 'unsupported') return failure;
  }
  try {
    return yield* tool(Object.assign(Object.create(call) as Call, { words }));
  } catch (error) {
    if (!(error instanceof ToolError)) throw error;
    err(`${error.message}\n`);
    return error.exitCode ?? failure;
  }
}

function summaryOf(name: string, { command, options }: CommandOptions): string {
  const names = options
    .map((option) => option.names[0])
    .filter((option) => commandSupport.check(`${command}:${option}`).status === 'implemented');
  return kubeglassNote(`${name} is simulated, with ${names.length === 0 ? 'no options' : names.join(' ')}.`);
}

/** Reads options as getopt_long does. */
function parse(call: ToolCall, { command, options }: CommandOptions): Parsed {
  const [program, ...rest] = call.words;
  const endsAtOperand = WRAPPERS.has(command) || command === 'tr';
  const parsed: Parsed = { words: [program], used: [] };
  while (rest.length > 0 && parsed.refusal === undefined) {
    const word = rest.shift()!;
    const isOperand =
      !/^-./.test(word) || (NUMERIC.has(command) && /^-[\d.]/.test(word)) || (command === 'chmod' && isModeWord(word));
    if (word === '--' || (isOperand && endsAtOperand)) parsed.words.push(word, ...rest.splice(0));
    else if (isOperand) parsed.words.push(word);
    else if (command === 'grep' && GREP_CONTEXT.test(word))
      rest.unshift(
        ...word
          .replace(GREP_CONTEXT, '-C $2 -$1$3')
          .split(' ')
          .filter((one) => one !== '-'),
      );
    else if (word.startsWith('--')) parsed.refusal = readLong(word, rest, options, parsed);
    else parsed.refusal = readLetters(word, rest, options, parsed, call.world.isGnu);
  }
  return parsed;
}

function readLong(word: string, rest: string[], options: readonly OptionSpec[], parsed: Parsed): string | undefined {
  const [name, attached] = word.split(/=(.*)/s) as [string, string?];
  if (name === '--help' || name === '--version') return name;
  const exact = options.filter(({ names }) => names.includes(name));
  const found = exact.length > 0 ? exact : options.filter(({ names }) => names.some((one) => one.startsWith(name)));
  if (found.length !== 1) return found.length === 0 ? `unrecognized option '${word}'` : `option '${name}' is ambiguous`;
  const [option] = found;
  const value = attached ?? (option.value === 'required' ? rest.shift() : '');
  if (value === undefined) return `option '${name}' requires an argument`;
  parsed.used.push(option);
  const first = SHORT_FORMS[word] ?? option.names[0];
  if (option.value === 'none' && attached !== undefined && !(word in SHORT_FORMS)) parsed.dropped = word;
  if (first.startsWith('--')) parsed.words.push(value === '' ? first : `${first}=${value}`);
  else if (option.value === 'required') parsed.words.push(first, value);
  else parsed.words.push(option.value === 'optional' ? first + value : first);
  return undefined;
}

function readLetters(
  word: string,
  rest: string[],
  options: readonly OptionSpec[],
  parsed: Parsed,
  isGnu: boolean,
): string | undefined {
  parsed.words.push(word);
  for (let at = 1; at < word.length; at++) {
    const option = options.find(({ names }) => names.includes(`-${word[at]}`));
    const letter = isGnu ? `'${word[at]}'` : word[at];
    if (!option) return `invalid option -- ${letter}`;
    parsed.used.push(option);
    if (option.value === 'none') continue;
    if (option.value === 'optional' || at < word.length - 1) break;
    if (rest.length === 0) return `option requires an argument -- ${letter}`;
    parsed.words.push(rest.shift()!);
  }
  return undefined;
}
