import type { ProgramMain } from '../../contracts/programs.ts';
import type { ContainerCall } from './call.ts';
import { CONNECT_US, errorText } from './reach.ts';
import { resolve } from './resolver.ts';

/**
 * `telnet db 5432` checks whether a port is open. Input is sent once it ends. Source: busybox 1.36 networking/telnet.c
 * (behavior only).
 */
export function* telnet({ words, out, err, io, input }: ContainerCall): ProgramMain {
  const [host, port = '23'] = words.slice(1).filter((word) => !word.startsWith('-'));
  if (host === undefined) return (err('Usage: telnet [-a] [-l USER] HOST [PORT]\n'), 1);
  const ip = yield* resolve(io, host);
  if (ip === undefined) return (err(`telnet: bad address '${host}'\n`), 1);
  const answer = yield* io.request(ip, Number(port), 'TCP', '', CONNECT_US);
  if (answer.outcome !== 'open')
    return (err(`telnet: can't connect to remote host (${ip}): ${errorText(io, answer.outcome)}\n`), 1);
  out(`Connected to ${host}\n`);
  for (let line = yield* input.line(); line !== undefined; line = yield* input.line()) {
    const [, method, path] = /^(GET|HEAD|POST) (\S+)/.exec(line) ?? [];
    const heard = yield* io.request(
      ip,
      Number(port),
      path ? 'HTTP' : 'TCP',
      path ?? line.trim(),
      CONNECT_US,
      false,
      method ? { method } : {},
    );
    if (heard.outcome !== 'open') break;
    if (heard.http) out(`HTTP/1.1 ${heard.http.status}\n\n${heard.http.body}`);
    else if (heard.text) out(heard.text);
    if (path) break;
  }
  out('Connection closed by foreign host\n');
  return 1;
}
