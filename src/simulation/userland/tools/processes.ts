import { baseName } from '../shell/world.ts';
import type { ToolCall } from './call.ts';
import { optionsOf } from './options.ts';

/** `pidof NAME`, `pgrep [-f] PATTERN`, `pkill` and `killall`. */
export function pidof({ words, out, err, world }: ToolCall): number {
  const tool = baseName(words[0]);
  const { options, rest } = optionsOf(words);
  const [wanted = ''] = rest;
  const isExact = tool === 'pidof' || tool === 'killall';
  const found = world.processes().filter(({ command }) => {
    const text = options.has('f') ? command : baseName(command.split(' ')[0]);
    return isExact ? text === wanted : text.includes(wanted);
  });
  // Excludes this process itself.
  const others = found.filter(({ command }) => command !== words.join(' '));
  if (tool === 'pidof' && others.length > 0) out(`${others.map(({ pid }) => pid).join(' ')}\n`);
  if (tool === 'pgrep') for (const { pid } of others) out(`${pid}\n`);
  if (tool === 'pkill' || tool === 'killall') for (const { pid } of others) world.signal(pid, signalIn(options));
  if (tool === 'killall' && others.length === 0) err(`killall: ${wanted}: no process killed\n`);
  return Number(others.length === 0);
}

const signalIn = (options: ReadonlyMap<string, string>): string =>
  options.has('9') || options.has('K') ? 'KILL' : options.has('H') ? 'HUP' : 'TERM';
