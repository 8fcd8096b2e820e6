// The audience's answers to the slides' questions. Whoever runs a poll reports them here.
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { translate, type Language } from '../../../app/i18n/index.ts';
import type { Store } from '../../../app/state/index.ts';
import type { PollChange, PollView } from '../../../protocol/host/class.ts';
import { audienceSlide, isPrediction, type SlideQuestion } from '../../../protocol/teaching/slide-audience.ts';

export interface Poll extends PollView {
  /** The number of students, in a class. */
  readonly size: number | undefined;
  /** The server didn't answer the last request. */
  readonly isOffline?: boolean;
  /** Takes effect here at once, and then on the server. */
  readonly change: (phase: PollChange) => void;
}

/** Keyed by question. */
const polls = createStore<Readonly<Record<string, Poll>>>()(() => ({}));
const keyOf = ({ at, name, choices }: SlideQuestion): string => JSON.stringify([at, name, ...choices]);

export const reportPoll = (question: SlideQuestion, poll: Poll): void => polls.setState({ [keyOf(question)]: poll });

/** A question's poll, or undefined if its answers aren't being counted. */
export const pollOf = (question: SlideQuestion): Poll | undefined => polls.getState()[keyOf(question)];

export const usePoll = (question: SlideQuestion | undefined): Poll | undefined =>
  useStore(polls, (state) => question && state[keyOf(question)]);

export const totalOf = (counts: readonly number[] = []): number => counts.reduce((sum, count) => sum + count, 0);

/** The counts of each vote that someone took part in, oldest first. */
export const roundsOf = ({ firstCounts = [], counts = [] }: PollView = {}): (readonly number[])[] =>
  [firstCounts, counts].filter((round) => totalOf(round) > 0);

/** Such as "18 of 30 answered". */
export function turnoutText(poll: Poll, language: Language): string {
  const { counts, size, closed } = poll;
  if (poll.isOffline) return translate('slides', language)('vote.offline');
  // The bars leave out a second vote in which nobody took part.
  const answers = totalOf(closed ? roundsOf(poll).at(-1) : counts);
  // The answer of a student who was removed still counts.
  if (size) return translate('slides', language)('vote.answered', { answers, size: Math.max(size, answers) });
  return translate('guide', language)('votes', { count: answers });
}

/** The poll of the current slide, until its answer is revealed. */
export function askedPoll({ deck }: Store): Poll | undefined {
  const { at, shown, open } = deck.state.getState();
  const question = audienceSlide(deck.slides, at, open)?.question;
  return shown && question && (!open || isPrediction(deck.slides, at)) ? pollOf(question) : undefined;
}

/** Closes an open vote that has answers, which shows how they are split. Returns whether that used up a press of Next. */
export function showSplitFirst(store: Store): boolean {
  const poll = askedPoll(store);
  if (!poll || poll.closed || totalOf(poll.counts) === 0) return false;
  const { slides, state } = store.deck;
  const { at } = state.getState();
  // Without a correct choice, revealing the slide shows the same.
  if (slides[at]!.right === undefined && !isPrediction(slides, at)) return false;
  poll.change({ closed: true });
  return true;
}

/** What the presenter can do next with a poll. */
export const nextStepOf = ({ closed, round }: Poll): 'show' | 'again' | 'reopen' =>
  !closed ? 'show' : round ? 'reopen' : 'again';

/** Takes that step, if anyone has voted. */
export function stepPoll(poll: Poll | undefined): void {
  if (poll && roundsOf(poll).length > 0) poll.change(poll.closed ? { closed: false, round: 2 } : { closed: true });
}
