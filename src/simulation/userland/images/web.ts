import type { HttpAnswer, HttpRequest, Listener, ProgramMain } from '../../contracts/programs.ts';
import type { ProgramCall } from './image.ts';
import { print, printEach, serve, type Service } from './serve.ts';

/** A small web server, for sample and test images. */
export interface WebServer extends Pick<
  Listener,
  'ports' | 'anyPort' | 'bindings' | 'isLocal' | 'answersHttps' | 'notes'
> {
  readonly startUpUs?: number;
  /** Printed before it listens. */
  readonly lines?: readonly string[];
  /** Printed once it listens. */
  readonly ready?: () => readonly string[];
  readonly page: (request: HttpRequest) => HttpAnswer | string;
  /** Formats the log line for a request. If undefined, requests aren't logged. */
  readonly line?: (request: HttpRequest, answer: HttpAnswer) => string;
  readonly grpc?: boolean;
  /** The response to SIGTERM. By default it exits immediately with 2, like a Go program without a handler. */
  readonly end?: { readonly exitCode: number; readonly afterUs: number; readonly lines?: () => readonly string[] };
  readonly bindError?: Service['bindError'];
}

export function web({ io, out }: Pick<ProgramCall, 'io' | 'out'>, server: WebServer): ProgramMain {
  const {
    ports,
    isLocal,
    startUpUs = 30_000,
    lines = [],
    ready,
    page,
    line,
    grpc,
    end = { exitCode: 2, afterUs: 0 },
    bindError,
  } = server;
  print(out, lines);
  return serve(
    { io, out },
    {
      startUpUs,
      listener: {
        ports,
        bindings: server.bindings,
        answersHttps: server.answersHttps,
        notes: server.notes,
        ...(isLocal ? { isLocal } : {}),
        ...(server.anyPort ? { anyPort: true } : {}),
        ...(grpc ? { grpc } : {}),
        http: (request) => {
          const made = page(request);
          const answer = typeof made === 'string' ? { status: 200, body: made } : made;
          if (line) printEach(out, request, line(request, answer));
          return answer;
        },
      },
      ...(ready ? { ready } : {}),
      bindError,
      end,
    },
  );
}
