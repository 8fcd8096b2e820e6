import { baseName } from '../shell/world.ts';
import { fatalSignals } from '../../contracts/signals.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import type { ToolCall } from './call.ts';
import { expressionOf } from './expression.ts';
import { optionsOf } from './options.ts';

/** The PIDs of the other processes that a name matches: whole, or as a regular expression for `pgrep` and `pkill`. */
function matching({ words, world }: ToolCall, wanted: string, options: ReadonlyMap<string, string>): number[] {
  const has = (...names: string[]): boolean => names.some((name) => options.has(name));
  const isPattern = /^(pgrep|pkill)$/.test(baseName(words[0]));
  const pattern = isPattern && expressionOf(has('x', 'exact') ? `^(${wanted})$` : wanted, true, false);
  const matches = (text: string): boolean => (pattern ? pattern.test(text) : text === wanted);
  return world
    .processes()
    .filter(({ command }) => command !== words.join(' '))
    .filter(({ command }) => matches(has('f', 'full') ? command : baseName(command.split(' ')[0])))
    .map(({ pid }) => pid);
}

/** `pidof NAME…` and `pgrep [-f] PATTERN`. */
export function pidof(call: ToolCall): number {
  const { options, rest } = optionsOf(call.words);
  const pids = rest.flatMap((wanted) => matching(call, wanted, options));
  if (pids.length > 0) call.out(`${pids.join(baseName(call.words[0]) === 'pidof' ? ' ' : '\n')}\n`);
  return Number(pids.length === 0);
}

const SIGNAL_OPTION = /^-(\d+|[A-Z][A-Z\d]+|(sig)?(hup|int|quit|kill|term))$/;
const OPTIONS = { killall: /^(s|signal|q|quiet|e|exact)$/, pkill: /^(signal|f|full|x|exact)$/ };

/** `killall [-s SIGNAL | -SIGNAL] NAME…` and `pkill [-SIGNAL] [-fx] PATTERN`. Signal 0 only looks for the process. */
export function killByName(call: ToolCall): number {
  const { words, err, world } = call;
  const tool = baseName(words[0]) as keyof typeof OPTIONS;
  const { options, rest } = optionsOf(
    words.filter((word) => !SIGNAL_OPTION.test(word)),
    's',
    ['signal'],
  );
  const given = options.get('s') ?? options.get('signal') ?? words.find((word) => SIGNAL_OPTION.test(word))?.slice(1);
  const name = (given ?? 'TERM').toUpperCase().replace(/^SIG/, '');
  const signal =
    name === '0' ? '' : Object.keys(fatalSignals).find((one) => one === name || `${fatalSignals[one]}` === name);
  if (signal === undefined) return (err(`${notSimulatedNote(`the signal ${name}`, "it wasn't sent")}\n`), 1);
  if (rest.length === 0) return (err(`${tool}: you need to specify whom to kill\n`), 1);
  for (const option of options.keys())
    if (!OPTIONS[tool].test(option)) err(`${notSimulatedNote(`${tool} ${option.length > 1 ? '--' : '-'}${option}`)}\n`);
  const missing = rest.filter((wanted) => {
    const pids = matching(call, wanted, options);
    for (const pid of pids) world.signal(pid, signal);
    return pids.length === 0;
  });
  if (tool === 'killall' && !options.has('q') && !options.has('quiet'))
    for (const wanted of missing) err(`killall: ${wanted}: no process killed\n`);
  return Number(missing.length > 0);
}
