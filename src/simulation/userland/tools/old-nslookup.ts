import type { ProgramMain } from '../../contracts/programs.ts';
import type { ContainerCall } from './call.ts';
import { addressesIn, isAddress, nameBehind, search } from './lookup.ts';
import { settingsOf } from './resolver.ts';

/**
 * The nslookup of BusyBox up to 1.28. It uses the C library, and therefore the search list. Source: busybox 1.28
 * networking/nslookup.c (behavior only).
 */
export function* oldNslookup({ words: [, name, server], out, err, io }: ContainerCall): ProgramMain {
  if (name === undefined) return (err('BusyBox v1.28.4 multi-call binary.\n\nUsage: nslookup [HOST] [SERVER]\n'), 1);
  const target = server ?? settingsOf(io).servers[0] ?? '127.0.0.1';
  const line = function* (ip: string, i: number) {
    const behind = yield* nameBehind(io, target, ip);
    return `Address ${i + 1}: ${ip}${behind ? ` ${behind}` : ''}\n`;
  };
  out(`Server:    ${target}\n${yield* line(target, 0)}\n`);
  const found = isAddress(name) ? undefined : yield* search(io, target, 'A', name);
  if (found === 'silent') io.why('dns.unanswered', { host: name, server: target });
  const addresses = found === undefined ? [name] : typeof found === 'string' ? [] : addressesIn(found.answer);
  if (addresses.length === 0) return (err(`nslookup: can't resolve '${name}'\n`), 1);
  out(`Name:      ${name}\n`);
  for (const [i, ip] of addresses.entries()) out(yield* line(ip, i));
  return 0;
}
