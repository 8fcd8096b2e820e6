import { createStore } from 'zustand/vanilla';

/** The way back to the search in which the user last chose a result, and the text that the next search starts with. */
export const askedQuestion = createStore<{ readonly reopen?: () => void; readonly text?: string }>()(() => ({}));

/** `open` shows the search field again, which gets its text from `takeQuestion`. */
export const noteQuestion = (text: string, open: () => void): void =>
  askedQuestion.setState({ reopen: () => (askedQuestion.setState({ text }), open()) });

export function takeQuestion(): string {
  const { text = '' } = askedQuestion.getState();
  askedQuestion.setState({ text: '' });
  return text;
}
