import { Hono, type Context } from 'hono';
import { problemText } from '../../../hosts/node/scenario.ts';
import type { PollChange, PollView } from '../../../protocol/host/class.ts';
import { type Env, senderOf } from './member.ts';
import { parsePollChange } from './requests.ts';
import { ClassStore, type PollRecord } from './state.ts';
import { MAX_VOTERS_PER_CLIENT, VoteLimit } from './vote-limit.ts';

/** These limits exceed the size of a class and the number of questions in a lesson. */
const MOST_VOTERS = 2_000;
const MOST_POLLS = 200;
const MOST_CHOICES = 6;
const ID = /^[\w-]{1,64}$/;

interface Poll extends Omit<PollRecord, 'id' | 'answers'> {
  readonly answers: Map<string, number>;
  readonly limit: VoteLimit;
}

/** Why a vote was not counted. Status 429 means that it can be sent again later. */
interface Rejection {
  readonly status: 400 | 403 | 429;
  readonly error: string;
}

const invalid = (error: string): Rejection => ({ status: 400, error });
const overLimit = {
  'too-fast': { status: 429, error: 'voter: too many new voters from this address; try again in a second' },
  'too-many': { status: 403, error: `voter: this address already has ${MAX_VOTERS_PER_CLIENT} voters in this poll` },
} as const;

function countsOf(choices: number, answers: Iterable<readonly [string, number]>): number[] {
  const counts = Array.from({ length: choices }, () => 0);
  for (const [, choice] of answers) counts[choice]! += 1;
  return counts;
}

/** Audience polls that people answer on their phones. They aren't part of the cluster. */
export class Polls {
  /** By ID, oldest first. */
  private readonly polls = new Map<string, Poll>();
  private readonly nowMs: () => number;
  private readonly store: ClassStore;

  constructor(nowMs = () => performance.now(), store = new ClassStore()) {
    this.nowMs = nowMs;
    this.store = store;
    for (const { id, answers, ...poll } of store.state.polls)
      this.polls.set(id, { ...poll, answers: new Map(answers), limit: new VoteLimit(this.nowMs) });
  }

  /** Starts a poll. An existing poll with the same ID and number of choices keeps its answers. */
  open(id: string, choices: number, revealed?: boolean): void {
    if (this.polls.get(id)?.choices !== choices) {
      this.polls.delete(id);
      if (this.polls.size >= MOST_POLLS) this.polls.delete(this.polls.keys().next().value!);
      this.polls.set(id, this.emptyPoll(choices));
    } else if (revealed === undefined) return;
    this.change(id, { revealed });
  }

  private emptyPoll(choices: number): Poll {
    return { choices, revealed: false, answers: new Map(), limit: new VoteLimit(this.nowMs) };
  }

  /** Changes a poll that exists. One that nobody has answered stays open, so that a skipped question can still be asked. */
  change(id: string, change: PollChange): void {
    const before = this.polls.get(id)!;
    const poll = change.clear ? this.emptyPoll(before.choices) : before;
    const hasAnswers = poll.answers.size > 0 || poll.round === 2;
    const startsSecond = hasAnswers && change.round === 2 && poll.round !== 2;
    const { revealed = poll.revealed, closed = poll.closed && !startsSecond, solution = poll.solution } = change;
    this.polls.set(id, {
      ...poll,
      revealed,
      closed: (closed && hasAnswers) || undefined,
      solution: revealed ? solution : undefined,
      ...(startsSecond && { round: 2, firstAnswers: [...poll.answers], answers: new Map(), limit: new VoteLimit(this.nowMs) }),
    });
    this.save(id);
  }

  /** Discards the votes on slides. An activity's predictions belong to its round, and stay. */
  clearSlides(): void {
    for (const id of this.polls.keys()) if (id.startsWith('slide-')) this.change(id, { clear: true });
  }

  /** Everything about a poll that exists, with the answers of `voter`. */
  view(id: string, voter = ''): PollView {
    const { choices, answers, firstAnswers, closed, round, solution } = this.polls.get(id)!;
    return {
      closed,
      round,
      solution,
      counts: countsOf(choices, answers),
      firstCounts: firstAnswers && countsOf(choices, firstAnswers),
      choice: answers.get(voter),
      firstChoice: firstAnswers?.find(([one]) => one === voter)?.[1],
    };
  }

  isRevealed(id: string): boolean {
    return this.polls.get(id)?.revealed === true;
  }

  choiceOf(id: string, voter: string): number | undefined {
    return this.polls.get(id)?.answers.get(voter);
  }

  private save(changed: string): void {
    const before = new Map(this.store.state.polls.map((poll) => [poll.id, poll]));
    const polls = [...this.polls].map(([id, { answers, limit: _, ...poll }]) =>
      id === changed ? { id, ...poll, answers: [...answers] } : before.get(id)!,
    );
    this.store.update({ polls });
  }

  /** Records a voter's latest answer, sent from an IP address. Changing an answer is not rate limited. */
  answer(id: string, voter: string, choice: unknown, address: string): Rejection | undefined {
    const poll = this.polls.get(id);
    if (!poll) return invalid('poll: it has ended or was never started');
    if (poll.closed) return { status: 403, error: 'poll: the vote is closed' };
    if (!Number.isInteger(choice) || (choice as number) < 0 || (choice as number) >= poll.choices)
      return invalid(`choice: must be a number from 0 to ${poll.choices - 1}`);
    if (!poll.answers.has(voter)) {
      if (poll.answers.size >= MOST_VOTERS) return invalid(`voter: there are ${MOST_VOTERS} already`);
      const verdict = poll.limit.admit(address);
      if (verdict !== 'admitted') return overLimit[verdict];
    }
    poll.answers.set(voter, choice as number);
    this.save(id);
    return undefined;
  }

  /** The number of votes for each choice, or undefined if the poll doesn't exist. */
  counts(id: string): readonly number[] | undefined {
    const poll = this.polls.get(id);
    return poll && countsOf(poll.choices, poll.answers);
  }
}

/** Whether the request answers a poll, which is the only write that a viewer may make. */
export const isAnswer = (method = 'GET', url = ''): boolean =>
  method === 'PUT' && /^\/kubeglass\/v1\/polls\/[\w-]+\/answers\/[\w-]+$/.test(url);

/** A student has one vote. Nobody else can use this voter ID, because it has a colon. */
export const voterOf = (student: string): string => `student:${student}`;

/**
 * `PUT /ID {choices, ...}` starts or changes a poll, `PUT /ID/answers/VOTER {choice}` votes, and `GET /ID` returns the
 * counts. `DELETE /` clears the votes on a class's slides. In a class, only members vote, and only the teacher gets the
 * counts of an open vote.
 */
export function pollRoutes(polls = new Polls(), isClass = false): Hono<Env> {
  const app = new Hono<Env>();
  const named = (c: Context, name: string): string | undefined => {
    const value = c.req.param(name) ?? '';
    return ID.test(value) ? value : undefined;
  };
  app.delete('/', (c) => (polls.clearSlides(), c.json({})));
  app.put('/:poll', async (c) => {
    const [id, { choices, ...rest }] = [named(c, 'poll'), await bodyOf(c)];
    if (id === undefined) return c.json({ error: 'poll: must be up to 64 letters, digits, - and _' }, 400);
    if (!Number.isInteger(choices) || (choices as number) < 2 || (choices as number) > MOST_CHOICES)
      return c.json({ error: `choices: must be a number from 2 to ${MOST_CHOICES}` }, 400);
    const change = parsePollChange(rest);
    if (!change.ok) return c.json({ error: problemText(change.refusal) }, 400);
    polls.open(id, choices as number);
    polls.change(id, change.value);
    return c.json(polls.view(id));
  });
  app.put('/:poll/answers/:voter', async (c) => {
    const [id, voter] = [named(c, 'poll'), named(c, 'voter')];
    if (id === undefined || voter === undefined)
      return c.json({ error: 'voter: must be up to 64 letters, digits, - and _' }, 400);
    // Read first: the socket forgets its address when the client disconnects.
    const address = c.env.incoming.socket.remoteAddress ?? '';
    const sender = senderOf(c);
    const { choice, round } = await bodyOf(c);
    if (isClass && polls.isRevealed(id)) return c.json({ error: 'poll: its results have been revealed' }, 403);
    if (round === 1 && polls.counts(id) && polls.view(id).round === 2)
      return c.json({ error: 'round: that vote is over' }, 403);
    const rejection =
      sender.role === 'student'
        ? polls.answer(id, voterOf(sender.id), choice, sender.id)
        : polls.answer(id, voter, choice, address);
    if (rejection?.status === 429) c.header('retry-after', '1');
    return rejection ? c.json({ error: rejection.error }, rejection.status) : c.json({});
  });
  app.get('/:poll', (c) => {
    const id = c.req.param('poll');
    const counts = polls.counts(id);
    if (!counts) return c.json({ error: 'poll: it has ended or was never started' }, 404);
    if (!isClass) return c.json(polls.view(id));
    const sender = senderOf(c);
    const view = polls.view(id, sender.role === 'student' ? voterOf(sender.id) : undefined);
    const showsCounts = sender.role === 'teacher' || view.closed === true || polls.isRevealed(id);
    return c.json({
      answers: counts.reduce((sum, count) => sum + count),
      ...view,
      ...(!showsCounts && { counts: undefined, firstCounts: undefined }),
    });
  });
  return app;
}

async function bodyOf(c: Context): Promise<Readonly<Record<string, unknown>>> {
  const body: unknown = await c.req.json().catch(() => undefined);
  return typeof body === 'object' && body !== null ? (body as Record<string, unknown>) : {};
}
