import type { PollChange, PollSolution, PollView } from '../../../../protocol/host/class.ts';
import type { SlideQuestion } from '../../../../protocol/teaching/slide-audience.ts';
import { pollOf, reportPoll } from '../../../slides/page/votes.ts';
import type { SlidePolls } from '../../logic/polls.ts';
import type { ServerRequest } from '../server-request.ts';

const COUNT_MS = 1_000;

interface Audience {
  readonly request: ServerRequest;
  /** Undefined for a question that isn't put to a vote. */
  readonly idOf: (question: SlideQuestion) => string | undefined;
  readonly size?: () => number | undefined;
  readonly solutionOf?: (question: SlideQuestion) => PollSolution | undefined;
}

/** Opens, counts and reveals the polls of the presenter's slide. The server keeps their phases, so a reload loses none. */
export class PresentedPolls {
  private timer: ReturnType<typeof setInterval> | undefined;
  private queue = Promise.resolve();
  /** The number of unanswered requests, by poll. */
  private readonly pending = new Map<string, number>();
  private readonly audience: Audience;

  constructor(audience: Audience) {
    this.audience = audience;
  }

  /** Resolves when the server has these polls. */
  show({ asked, revealed }: SlidePolls): Promise<void> {
    clearInterval(this.timer);
    for (const question of revealed)
      this.send(question, { revealed: true, closed: true, solution: this.audience.solutionOf?.(question) });
    if (asked) {
      this.send(asked, { revealed: false });
      this.timer = setInterval(() => this.send(asked), COUNT_MS);
    }
    return this.queue;
  }

  private change(question: SlideQuestion, phase: PollChange): void {
    const poll = pollOf(question)!;
    const startsSecond = phase.round === 2 && poll.round !== 2;
    reportPoll(question, { ...poll, ...phase, ...(startsSecond && { firstCounts: poll.counts, counts: [] }) });
    this.send(question, phase);
  }

  /** Without a change, it only counts. */
  private send(question: SlideQuestion, change?: PollChange): void {
    const { pending } = this;
    const { request, idOf, size } = this.audience;
    const id = idOf(question);
    if (id === undefined || (!change && pending.get(id))) return;
    pending.set(id, (pending.get(id) ?? 0) + 1);
    this.queue = this.queue.then(async () => {
      const sent = change && { choices: question.choices.length, ...change };
      const { ok, status, body } = await request(sent ? 'PUT' : 'GET', `polls/${id}`, sent);
      pending.set(id, pending.get(id)! - 1);
      // This response would undo a later change on the slide.
      if ((!ok && status !== 0) || pending.get(id)) return;
      const view = ok ? (body as PollView) : { ...pollOf(question), isOffline: true };
      reportPoll(question, { ...view, size: size?.(), change: (phase) => this.change(question, phase) });
    });
  }
}
