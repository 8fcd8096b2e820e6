import type { Answer, CommandResult, HostMessage, LoggedCommand, Question } from '../../../protocol/index.ts';

/** The error for a command or query whose host ended before replying. */
export class Interrupted extends Error {
  override name = 'Interrupted';
  /** True if the command was never sent, so it's in no log. */
  readonly isRefusal: boolean;

  constructor(message?: string, isRefusal = false) {
    super(message);
    this.isRefusal = isRefusal;
  }
}

/** How a replay ends. Opening another session cancels it, and it fails if its host is lost. */
export type Ending = 'done' | 'canceled' | 'failed';

/** Called as soon as the host is in the new branch, with the log that it left. */
export type OnReset = (left: readonly LoggedCommand[]) => void;

interface Waiting<T> {
  readonly resolve: (value: T) => void;
  readonly reject: (reason: Error) => void;
}

/** Pending requests to a host, by request ID. */
export class Replies {
  private readonly results = new Map<number, Waiting<CommandResult>>();
  private readonly answers = new Map<number, Waiting<Answer>>();
  private nextId = 1;
  private replay: { onReset: OnReset | undefined; readonly end: (ending: Ending) => void } | undefined;

  /** Waits for the end of a replay, which `say` requests. There is one at a time. */
  replayed(onReset: OnReset, say: () => void): Promise<Ending> {
    return new Promise((end) => {
      this.replay = { onReset, end };
      say();
    });
  }

  takeReset(left: readonly LoggedCommand[]): void {
    this.replay?.onReset?.(left);
    if (this.replay) this.replay.onReset = undefined;
  }

  /** Only a frame after the reset makes a replay `done`. */
  endReplay(ending: Ending): void {
    if (ending === 'done' && this.replay?.onReset) return;
    this.replay?.end(ending);
    this.replay = undefined;
  }

  /** Waits for a command's result. `say` sends the request with the given ID. */
  result(say: (id: number) => void): Promise<CommandResult> {
    const id = this.nextId++;
    return new Promise((resolve, reject) => {
      this.results.set(id, { resolve, reject });
      say(id);
    });
  }

  /** Waits for a query's answer. `say` sends the request with the given ID. */
  answer<Q extends Question>(say: (id: number) => void): Promise<Extract<Answer, { about: Q['about'] }>> {
    const id = this.nextId++;
    return new Promise((resolve, reject) => {
      this.answers.set(id, { resolve: resolve as (answer: Answer) => void, reject });
      say(id);
    });
  }

  take(message: Extract<HostMessage, { type: 'result' | 'answer' }>): void {
    if (message.type === 'result') {
      this.results.get(message.id)?.resolve(message.result);
      this.results.delete(message.id);
    } else {
      this.answers.get(message.id)?.resolve(message.answer);
      this.answers.delete(message.id);
    }
  }

  /** Rejects all pending requests with `Interrupted`. */
  interrupt(reason: string): void {
    const waiting = [...this.results.values(), ...this.answers.values()];
    this.results.clear();
    this.answers.clear();
    for (const { reject } of waiting) reject(new Interrupted(reason));
  }
}
