import { createStore } from 'zustand/vanilla';
import { typeAhead } from './early-letters.ts';

/** The way back to the search in which the user last chose a result. */
export const askedQuestion = createStore<{ readonly reopen?: () => void }>()(() => ({}));

/** `open` shows the search field again, which then has this text. */
export const noteQuestion = (text: string, open: () => void): void =>
  askedQuestion.setState({ reopen: () => (typeAhead(text), open()) });
