import type { ApiCommand } from '../../protocol/index.ts';
import { type ApiAnswer, type ApiSink, internalError, type Status } from '../../simulation/cluster/api.ts';
import type { RunningSession } from '../../simulation/cluster/running-session.ts';

/** Limits on some users' requests. Those requests never make the clock run ahead. */
export interface LineLimits {
  appliesTo(user: string): boolean;
  /** Returns the response if the request is refused. */
  admit(line: Line, request: ApiCommand['request']): Status | undefined;
  /** Returns the reason if the input is refused. */
  admitInput(line: Line, data: string | null): string | undefined;
}

/** The host's side of one request from an external client, from start to finish. */
export class Line {
  /** The client has received the response. For a stream, events may still follow. */
  answered = false;
  ended = false;
  /** The run that handles the request. Undefined until the request is submitted. */
  run: RunningSession | undefined;
  number = 0;
  /** Called for each event. */
  onEvent: (() => void) | undefined;
  /** Called with the response, before the client gets it. */
  onAnswer: ((answer: ApiAnswer) => void) | undefined;
  /** An exec or attach, which has a channel for errors. */
  isInteractive = false;
  readonly user: string;
  readonly limits: LineLimits | undefined;
  private readonly sink: ApiSink;

  constructor(sink: ApiSink, user: string, limits: LineLimits | undefined) {
    this.sink = sink;
    this.user = user;
    this.limits = limits?.appliesTo(user) ? limits : undefined;
  }

  /** Answers with an error, and returns false, if the request is over its user's limits. */
  admits(request: ApiCommand['request']): boolean {
    const refusal = this.limits?.admit(this, request);
    if (refusal) this.answer({ code: refusal.code, body: refusal } as ApiAnswer, false);
    return !refusal;
  }

  /** Ends the request, and returns false, if the input is over its user's limits. */
  admitsInput(data: string | null): boolean {
    const problem = this.limits?.admitInput(this, data);
    if (problem !== undefined) this.fail(problem);
    return problem === undefined;
  }

  answer(answer: ApiAnswer, streams: boolean): void {
    if (this.answered || this.ended) return;
    this.answered = true;
    this.ended = !streams;
    this.onAnswer?.(answer);
    this.sink.onAnswer(answer);
  }

  event(event: Parameters<ApiSink['onEvent']>[0]): void {
    if (this.ended) return;
    this.onEvent?.();
    this.sink.onEvent(event);
  }

  end(): void {
    if (this.ended) return;
    this.ended = true;
    this.sink.onEnd();
  }

  /** Ends the request with an error message for the client. A watch just ends, and its client lists again. */
  fail(message: string): void {
    if (!this.answered) return this.answer({ code: 500, body: internalError(message) }, false);
    if (this.isInteractive) this.event({ error: message } as never);
    this.end();
  }

  /** Ends the request because its cluster was replaced. */
  cut(): void {
    if (this.answered) this.end();
    else this.answer({ code: 0, body: 'the cluster was replaced' } as ApiAnswer, false);
  }
}
