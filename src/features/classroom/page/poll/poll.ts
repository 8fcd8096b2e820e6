import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Question } from './question-link.ts';
import { isCounted } from '../../../../app/ui/page-address.ts';

const COUNT_MS = 1_000;
const RETRY_MS = 1_000;
const PATH = 'kubeglass/v1/polls';

interface Poll {
  readonly id: string;
  /** The number of votes for each choice so far. */
  readonly counts: readonly number[];
}

/** Keyed by question. */
const polls = createStore<Readonly<Record<string, Poll>>>()(() => ({}));
const keyOf = ({ text, choices }: Question): string => JSON.stringify([text, ...choices]);

/** Sets what `useCounts` returns for a question. */
export const showCounts = (question: Question, id: string, counts: readonly number[]): void =>
  polls.setState({ [keyOf(question)]: { id, counts } });

export const randomId = (): string =>
  [...crypto.getRandomValues(new Uint8Array(12))].map((byte) => byte.toString(16).padStart(2, '0')).join('');

async function ask(path: string, body?: object): Promise<{ readonly counts?: readonly number[] } | undefined> {
  const request = body && { method: 'PUT', body: JSON.stringify(body) };
  const response = await fetch(`${PATH}/${path}`, request).catch(() => undefined);
  return response?.ok ? ((await response.json()) as { counts?: readonly number[] }) : undefined;
}

/**
 * Starts a poll on the server and fetches its counts while `isAsked` is true. Resolves to the poll ID, or to undefined
 * on a static host or for a read-only viewer.
 */
export async function beginPoll(question: Question, isAsked: () => boolean): Promise<string | undefined> {
  if (!isCounted()) return undefined;
  const key = keyOf(question);
  const id = polls.getState()[key]?.id ?? randomId();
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

/** Returns the votes for each choice, or undefined if they aren't being counted. */
export const useCounts = (question: Question): readonly number[] | undefined =>
  useStore(polls, (state) => state[keyOf(question)]?.counts);

/**
 * Sends a voter's answer and resolves to whether it was counted. While the server is rate limiting, which happens to a
 * large class behind one address, it retries until `signal` is aborted.
 */
export async function sendAnswer(poll: string, voter: string, choice: number, signal: AbortSignal): Promise<boolean> {
  const request = { method: 'PUT', body: JSON.stringify({ choice }), signal };
  while (!signal.aborted) {
    const response = await fetch(`${PATH}/${poll}/answers/${voter}`, request).catch(() => undefined);
    if (response?.status !== 429) return response?.ok === true;
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS * (1 + Math.random())));
  }
  return false;
}
