import { baseName } from '../shell/world.ts';
import type { ContainerCall } from './call.ts';
import { optionsOf } from './options.ts';

/**
 * `netstat -tlnp`. Source: busybox 1.36 networking/netstat.c (behavior only). Differs: `netstat` shows only listening
 * sockets, because connections close too quickly to be seen.
 */
export function netstat({ words, out, io }: ContainerCall): number {
  const { options } = optionsOf(words);
  const shows = (letter: string, name: string): boolean => options.has(letter) || options.has(name);
  if (shows('r', 'route')) return routeTable(out, io.ip);
  const isAll = shows('a', 'all');
  const listens = isAll || shows('l', 'listening');
  const title = isAll ? 'servers and established' : listens ? 'only servers' : 'w/o servers';
  const isNamed = shows('p', 'programs');
  out(
    `Active Internet connections (${title})\nProto Recv-Q Send-Q Local Address           Foreign Address         State       ${isNamed ? 'PID/Program name    ' : ''}\n`,
  );
  if (!listens || (options.has('u') && !options.has('t'))) return 0;
  for (const { port, isLocal, program } of io.sockets()) {
    const address = `${isLocal ? '127.0.0.1' : '0.0.0.0'}:${port}`;
    const owner = program === undefined ? '-' : `1/${baseName(program)}`;
    out(`tcp        0      0 ${address.padEnd(23)} 0.0.0.0:*               LISTEN      ${isNamed ? owner : ''}\n`);
  }
  return 0;
}

/** `ss -tln`, of iproute2. */
export function ss({ words, out, io }: ContainerCall): number {
  const { options } = optionsOf(words);
  out('State   Recv-Q  Send-Q   Local Address:Port    Peer Address:Port  Process\n');
  if (!options.has('l') && !options.has('a')) return 0;
  for (const { port, isLocal, program } of io.sockets()) {
    const owner = options.has('p') && program !== undefined ? `  users:(("${baseName(program)}",pid=1,fd=6))` : '';
    out(
      `LISTEN  0       511      ${(isLocal ? '127.0.0.1' : '0.0.0.0').padStart(13)}:${String(port).padEnd(7)}      0.0.0.0:*${owner}\n`,
    );
  }
  return 0;
}

/** `route -n`. A pod's default route is its node's bridge. */
export const route = ({ out, io }: ContainerCall): number => routeTable(out, io.ip);

function routeTable(out: (text: string) => void, ip: string): number {
  const net = ip.split('.').slice(0, 3).join('.');
  out('Kernel IP routing table\nDestination     Gateway         Genmask         Flags Metric Ref    Use Iface\n');
  out(`0.0.0.0         ${`${net}.1`.padEnd(15)} 0.0.0.0         UG    0      0        0 eth0\n`);
  out(`${`${net}.0`.padEnd(15)} 0.0.0.0         255.255.255.0   U     0      0        0 eth0\n`);
  return 0;
}
