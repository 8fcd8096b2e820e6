import type { PacketAnswer, ProgramIo, ProgramWait } from '../../contracts/programs.ts';
import { resolve } from '../tools/resolver.ts';
import { uriDecoded } from '../shell/escapes.ts';

const SECOND_US = 1_000_000;

/** The result of a client's request: the server's response, or the reason for the failure. */
export type Heard =
  | { readonly ip: string; readonly answer: Extract<PacketAnswer, { outcome: 'open' }> }
  | { readonly ip: string; readonly failed: 'refused' | 'no-route' | 'timeout' }
  | 'unresolved';

/** Sends one line to a server in that server's own protocol. Without a host, it uses the server's Unix socket. */
export function* say(
  io: ProgramIo,
  host: string | undefined,
  port: number,
  line: string,
  timeoutUs = 127 * SECOND_US,
): Generator<ProgramWait, Heard, unknown> {
  const ip = host === undefined || host === 'localhost' ? '127.0.0.1' : yield* resolve(io, host);
  if (ip === undefined) return 'unresolved';
  const answer = yield* io.request(
    ip,
    port,
    'TCP',
    line,
    timeoutUs,
    undefined,
    host === undefined ? { viaUnixSocket: true } : undefined,
  );
  return answer.outcome === 'open' ? { ip, answer } : { ip, failed: answer.outcome };
}

/** Reads a line at a client's prompt, which only a terminal shows. Returns null after Ctrl-C. */
export function* prompted(io: ProgramIo, prompt: string): Generator<ProgramWait, string | null | undefined, unknown> {
  if (io.stdin!.tty) io.write?.(prompt);
  const line = yield* io.stdin!.editLine();
  return line?.endsWith('\x03') ? null : line;
}

/** Encodes words as one line, for the simulated database protocols. */
export const lineOf = (words: readonly string[]): string => words.map(encodeURIComponent).join(' ');

/** Decodes a line from `lineOf`. Words that aren't validly encoded are left unchanged. */
export const wordsOn = (line: string): readonly string[] => line.split(' ').map(uriDecoded);
