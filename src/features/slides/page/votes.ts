// The audience's answers to the slides' questions. Whoever runs a poll reports them here.
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';

interface Question {
  readonly text: string;
  readonly choices: readonly string[];
}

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

/** The ID of the poll that has counted answers to a question. */
export const pollIdOf = (question: Question): string | undefined => polls.getState()[keyOf(question)]?.id;

/** Returns the votes for each choice, or undefined if they aren't being counted. */
export const useCounts = (question: Question): readonly number[] | undefined =>
  useStore(polls, (state) => state[keyOf(question)]?.counts);
