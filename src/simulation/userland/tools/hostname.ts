import { refuses } from '../../contracts/leniency.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import type { ToolCall } from './call.ts';
import { optionsOf } from './options.ts';

/** `hostname [-sfdiI]`. The full name and the address come from /etc/hosts unless `ip` is given. */
export function hostname(call: ToolCall, ip?: string): number {
  const { words, out, files, world } = call;
  const { options, rest } = optionsOf(words);
  if (rest.length > 0 && refuses(world.leniency, 4)) return rename(call);
  const [address = '127.0.1.1', full = world.hostname] =
    (files.read('/etc/hosts') ?? '')
      .split('\n')
      .map((line) => line.split(/\s+/))
      .find((names) => names.includes(world.hostname)) ?? [];
  const [short, ...domain] = full.split('.');
  if (options.has('i') || options.has('I')) out(`${ip ?? address}\n`);
  else if (options.has('d')) out(domain.length > 0 ? `${domain.join('.')}\n` : '');
  else out(`${options.has('f') ? full : options.has('s') ? short : world.hostname}\n`);
  return 0;
}

function rename({ err, world }: ToolCall): number {
  if (world.can('SYS_ADMIN')) err(`${notSimulatedNote('changing the host name', 'it stays the same')}\n`);
  else if (world.isGnu) err('hostname: you must be root to change the host name\n');
  else err('hostname: sethostname: Operation not permitted\n');
  return 1;
}
