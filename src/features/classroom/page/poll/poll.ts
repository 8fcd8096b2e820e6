import { serverTag } from '../../../../app/ui/server-tags.ts';
import { pollIdOf, showCounts } from '../../../slides/page/votes.ts';
import { POLLS_PATH, randomId } from './answer.ts';
import type { Question } from './question-link.ts';

const COUNT_MS = 1_000;

async function ask(path: string, body?: object): Promise<{ readonly counts?: readonly number[] } | undefined> {
  const request = body && { method: 'PUT', body: JSON.stringify(body) };
  const response = await fetch(`${POLLS_PATH}/${path}`, request).catch(() => undefined);
  return response?.ok ? ((await response.json()) as { counts?: readonly number[] }) : undefined;
}

/**
 * Starts a poll on the server and fetches its counts while `isAsked` is true. Resolves to the poll ID, or to undefined
 * on a static host or for a read-only viewer.
 */
export async function beginPoll(question: Question, isAsked: () => boolean): Promise<string | undefined> {
  if (serverTag('served') === undefined) return undefined;
  const id = pollIdOf(question) ?? randomId();
  const take = (answer: Awaited<ReturnType<typeof ask>>): void =>
    void (answer?.counts && showCounts(question, id, answer.counts));
  const begun = await ask(id, { choices: question.choices.length });
  if (!begun) return undefined;
  take(begun);
  const timer = setInterval(() => {
    // Count once more after the question closes, for the answers of its last second.
    void ask(id).then(take);
    if (!isAsked()) clearInterval(timer);
  }, COUNT_MS);
  return id;
}
