import type { Line } from '../../../hosts/node/line.ts';
import { Budget } from '../../../hosts/node/budget.ts';

/** The largest command, question or request body of a student, in bytes. */
export const MAX_STUDENT_BYTES = 256 * 1024;
const MAX_WAITING_QUESTIONS = 100;
/** How long a student can't send commands after one of theirs made the simulation hang. */
const SUSPENSION_MS = 120_000;

export const TOO_FAST = "you're sending too much at once; wait a few seconds and try again";
const SUSPENDED = 'one of your commands blocked the cluster, so you have to wait for two minutes';

/** What one student, or the guests at one address, may use of the server. */
export class Allowance {
  /** HTTP requests, other than for the page's files. */
  readonly requests: Budget;
  readonly commands = new Budget(100, 10);
  readonly maxPages: number;
  pages = 0;
  /** The IDs of the open terminals. */
  readonly terminals = new Set<string>();
  /** API requests in progress, such as watches. */
  readonly lines = new Set<Line>();
  /** Characters that are added to the session's log, which stays in memory. */
  private readonly logged = new Budget(2_000_000, 2_000);
  /** Milliseconds that the server spends on the page's questions. */
  private readonly answering = new Budget(1_000, 50);
  private questions = Promise.resolve();
  private waiting = 0;
  private suspendedUntilMs = 0;

  /** A whole class may be guests at one NAT address before they join. */
  constructor(of: 'student' | 'guests') {
    this.requests = of === 'student' ? new Budget(300, 30) : new Budget(2_000, 300);
    this.maxPages = of === 'student' ? 8 : 300;
  }

  /** Counts something that is about to be logged. Returns the reason if it's over the limit. */
  log(entry: unknown): string | undefined {
    if (performance.now() < this.suspendedUntilMs) return SUSPENDED;
    return this.logged.take(JSON.stringify(entry).length) ? undefined : TOO_FAST;
  }

  suspend(): void {
    this.suspendedUntilMs = performance.now() + SUSPENSION_MS;
  }

  /**
   * Calls `answer` after the earlier questions, once there is time for it. It resolves with the ms that it used.
   * Returns false if too many questions are waiting.
   */
  ask(answer: () => Promise<number>): boolean {
    if (this.waiting >= MAX_WAITING_QUESTIONS) return false;
    this.waiting++;
    this.questions = this.questions.then(async () => {
      const waitMs = this.answering.waitMs();
      if (waitMs > 0) await new Promise((resolve) => setTimeout(resolve, waitMs).unref());
      this.answering.charge(await answer());
      this.waiting--;
    });
    return true;
  }
}
