import type { ProgramMain } from '../../contracts/programs.ts';
import { optionsOf } from '../tools/options.ts';
import { say } from './client.ts';
import type { ProgramCall } from './image.ts';
import { redisCommands } from './client-support.ts';
import { redisServerSettings } from './server-support.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import { refuseToRun } from './unsimulated-command.ts';

/**
 * Runs `redis-cli -h cache get visits`, or reads commands line by line if none is given. Source: redis 7
 * src/redis-cli.c (output only).
 */
export function* redisCli({ words, input, io, out, err: stderr, variables }: ProgramCall): ProgramMain {
  const err = io.spec.leniency?.misroutesStderr ? out : stderr;
  const { options, rest } = optionsOf(words, 'hpanuir', ['user', 'pass'], true);
  const host = options.get('h') ?? '127.0.0.1';
  const port = Number(options.get('p') ?? '6379');
  const password = options.get('a') ?? options.get('pass') ?? variables.get('REDISCLI_AUTH');
  const isTerminal = io.stdin?.tty === true;
  const place = `${host}:${port}`;
  const run = function* (command: string): ProgramMain {
    const ignored = ignoredSetting(command);
    if (ignored && io.isTyped) return refuseToRun({ io, err }, `CONFIG SET ${ignored}`);
    const heard = yield* say(io, host, port, password === undefined ? command : `auth:${password} ${command}`);
    if (heard === 'unresolved') return (err(`Could not connect to Redis at ${place}: Name or service not known\n`), 1);
    if ('failed' in heard) {
      const why = { refused: 'Connection refused', 'no-route': 'No route to host', timeout: 'Connection timed out' };
      return (err(`Could not connect to Redis at ${place}: ${why[heard.failed]}\n`), 1);
    }
    out(shown(heard.answer.text ?? '', isTerminal));
    const note = ignored ? notSimulatedNote(`Redis' CONFIG SET ${ignored}`) : noteOn(command, heard.answer.text ?? '');
    if (note) io.note(note);
    return heard.answer.text?.startsWith('-') && !isTerminal ? 1 : 0;
  };
  if (rest.length > 0) return yield* run(rest.map(quoted).join(' '));
  for (const line of input.split('\n')) if (line.trim() !== '') yield* run(line);
  if (!io.stdin) return 0;
  for (;;) {
    if (isTerminal) io.write?.(`${place}> `);
    const line = (yield* io.stdin.line())?.trim();
    if (line === undefined || /^(exit|quit)$/i.test(line)) return 0;
    if (line !== '') yield* run(line);
  }
}

/** What a `CONFIG SET` names that the running server wouldn't apply. */
function ignoredSetting(command: string): string | undefined {
  const [verb, action, name, _value, more] = command.match(/"(?:\\.|[^"\\])*"|'[^']*'|\S+/g) ?? [];
  if (name === undefined || `${verb} ${action}`.toLowerCase() !== 'config set') return undefined;
  if (more !== undefined) return 'with several settings';
  return /^(bind|port|replicaof|slaveof)$/.test(name) || redisServerSettings.check(name).note ? name : undefined;
}

function noteOn(command: string, reply: string): string | undefined {
  const [name, first] = command.trim().toLowerCase().split(/\s+/);
  if (reply.startsWith('-'))
    return reply.startsWith('-ERR unknown command') ? redisCommands.check(name).note : undefined;
  if (name === 'role' || (name === 'info' && first !== 'persistence' && first !== 'keyspace'))
    return notSimulatedNote(`most of Redis' ${name.toUpperCase()}`, 'it has few fields, and never counts a replica');
  return undefined;
}

const quoted = (word: string): string => (/^[^\s"]+$/.test(word) ? word : JSON.stringify(word));

/** Formats a reply with type annotations for a terminal, or raw for programs. */
function shown(reply: string, typed: boolean): string {
  const parts = reply.split('\r\n');
  let at = 0;
  const next = (): string => {
    const head = parts[at++] ?? '';
    const rest = head.slice(1);
    if (head.startsWith('+')) return rest;
    if (head.startsWith('-')) return typed ? `(error) ${rest}` : rest;
    if (head.startsWith(':')) return typed ? `(integer) ${rest}` : rest;
    if (head === '$-1') return typed ? '(nil)' : '';
    if (head.startsWith('*')) {
      const items = Array.from({ length: Number(rest) }, (_, i) => (typed ? `${i + 1}) ${next()}` : next()));
      return typed && items.length === 0 ? '(empty array)' : items.join('\n');
    }
    // A bulk string can contain line breaks.
    let text = parts[at++] ?? '';
    while (text.length < Number(rest) && at < parts.length) text += `\r\n${parts[at++]}`;
    return typed ? JSON.stringify(text) : text;
  };
  return `${next()}\n`;
}
