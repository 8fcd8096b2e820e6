import { monthName } from '../../apimachinery/calendar.ts';
import { formatTime } from '../../apimachinery/time.ts';
import type { HttpRequest, Listener, ProgramIo, ProgramMain } from '../../contracts/programs.ts';
import type { ProgramCall } from './image.ts';
import { type BindFailure, bindFailure, goBindError } from '../bind.ts';

const Mi = 1_048_576;
export const mebibytes = (count: number): number => count * Mi;
const DAY_US = 86_400_000_000;
/** The most log lines that are printed for one batch of requests. */
const MOST_LINES = 500;

/** A server's behavior from startup to shutdown. Lines have no trailing newline. */
export interface Service {
  /** The CPU time that it needs before it listens. */
  readonly startUpUs: number;
  readonly listener: Listener;
  /** Printed once it listens. */
  readonly ready?: () => readonly string[];
  /** Printed if it can't bind, before it exits. */
  readonly bindError?: (failure: BindFailure) => readonly string[];
  /** The exit code in that case. The default is 1. */
  readonly bindExitCode?: number;
  /** Its response to SIGTERM: the exit code, the duration of a graceful shutdown, and the lines that it prints. */
  readonly end: { readonly exitCode: number; readonly afterUs: number; readonly lines?: () => readonly string[] };
}

/** Runs a server until a signal terminates it. */
export function* serve({ io, out }: Pick<ProgramCall, 'io' | 'out'>, service: Service): ProgramMain {
  const { exitCode, afterUs, lines } = service.end;
  io.onTerminate({ exitCode, afterUs, ...(lines ? { heard: () => print(out, lines()) } : {}) });
  const missingUs = io.startedAtUs + service.startUpUs - io.nowUs();
  const start = service.startUpUs > 0 ? io.startServer?.(service.startUpUs) : undefined;
  if (start !== undefined || missingUs > 0) yield start ?? missingUs;
  const close = io.listen(service.listener);
  if (!close) {
    const failure = bindFailure(io, service.listener);
    print(out, service.bindError?.(failure) ?? [goBindError(failure)]);
    return service.bindExitCode ?? 1;
  }
  try {
    print(out, service.ready?.() ?? []);
    for (;;) yield DAY_US;
  } finally {
    close();
  }
}

/** Whether a program in this container listens on a port. */
export const isServing = (io: ProgramIo): boolean => io.sockets().some(({ program }) => program !== undefined);

export function print(out: (text: string) => void, lines: readonly string[]): void {
  for (const line of lines) out(`${line}\n`);
}

/** Prints the line once for each request in a batch. */
export function printEach(out: (text: string) => void, { requests }: HttpRequest, line: string): void {
  const text = `${line}\n`;
  for (let i = 0; i < requests && i < MOST_LINES; i++) out(text);
}

/** Returns the current time in parts, for servers to assemble in their own log formats. */
export function clock(io: Pick<ProgramIo, 'nowUs'>): {
  /** `2025-01-01`. */
  readonly date: string;
  /** `00:00:05`. */
  readonly time: string;
  /** Three digits. */
  readonly ms: string;
} {
  const nowUs = io.nowUs();
  const text = formatTime(nowUs);
  const ms = String(Math.floor((nowUs % 1_000_000) / 1000)).padStart(3, '0');
  return { date: text.slice(0, 10), time: text.slice(11, 19), ms };
}

/** Formats a date as `01 Jan 2025`, with `between` as the separator. */
export const longDate = (date: string, between = ' '): string =>
  [date.slice(8, 10), monthName(date), date.slice(0, 4)].join(between);

const lastLogTime = { second: NaN, text: '' };

/** Returns the current time as in the Common Log Format: `01/Jan/2025:00:00:12 +0000`. */
export function commonLogTime(io: Pick<ProgramIo, 'nowUs'>): string {
  const second = Math.floor(io.nowUs() / 1_000_000);
  if (second !== lastLogTime.second) {
    const { date, time } = clock(io);
    lastLogTime.second = second;
    lastLogTime.text = `${longDate(date, '/')}:${time} +0000`;
  }
  return lastLogTime.text;
}

/** A request in the combined format of nginx and Apache: `10.244.1.1 - - [01/Jan/2025:00:00:12 +0000] "GET / HTTP/1.1" 200 615 "-" "kube-probe/1.32"`. */
export function combined(
  io: Pick<ProgramIo, 'nowUs'>,
  { source, method, path, agent }: HttpRequest,
  { status, body }: { readonly status: number; readonly body: string },
): string {
  return `${source} - - [${commonLogTime(io)}] "${method} ${path} HTTP/1.1" ${status} ${body.length} "-" "${agent}"`;
}

/** Resolves a tag to the newest matching full version. A tag with three numbers is used as is. */
export function versionOf(tag: string, published: readonly string[]): string {
  const [asked = ''] = /^v?\d+(\.\d+)*/.exec(tag) ?? [];
  const plain = asked.replace('v', '');
  if (plain.split('.').length > 2) return plain;
  return published.find((version) => plain === '' || `${version}.`.startsWith(`${plain}.`)) ?? (plain || published[0]);
}
