import { fireEvent, waitFor } from '@testing-library/react';
import { expect } from 'vitest';
import type { App } from '../app.tsx';

/** xterm reads the deprecated `keyCode`, which user-event doesn't set. */
const KEY_CODES: Readonly<Record<string, number>> = { Backspace: 8, Tab: 9, Enter: 13, Escape: 27, ArrowUp: 38 };
const ANY_CHARACTER = 48;

const input = (): HTMLElement => document.querySelector('.xterm textarea')!;

/** The rows that the terminal shows. */
export const terminalText = (): string =>
  [...document.querySelectorAll('.xterm-rows > div')]
    .map((row) => row.textContent.replaceAll('\u00a0', ' '))
    .join('\n');

export const terminalShows = (text: RegExp): Promise<void> => waitFor(() => expect(terminalText()).toMatch(text));

/** Waits until nothing runs and the line is empty. */
export const prompted = (): Promise<void> => terminalShows(/\$ ?\s*$/);

/** Presses a key in the terminal. */
export function pressKey(key: string, ctrlKey = false): void {
  const keyCode = KEY_CODES[key] ?? (ctrlKey ? key.toUpperCase().charCodeAt(0) : ANY_CHARACTER);
  // As in a browser, a key that nothing handled goes on to `keypress`. xterm reads capital letters there.
  const isUnhandled = fireEvent.keyDown(input(), { key, ctrlKey, keyCode });
  if (isUnhandled && key.length === 1 && !ctrlKey) fireEvent.keyPress(input(), { key, charCode: key.charCodeAt(0) });
  fireEvent.keyUp(input(), { key, ctrlKey, keyCode });
}

/** Types without waiting for the terminal. A newline presses Enter. */
export async function typeKeys(text: string): Promise<void> {
  for (const key of text) {
    pressKey(key === '\n' ? 'Enter' : key);
    // Each key is a task of its own, so promises settle before the next one.
    if (key === '\n') await new Promise((resolve) => setImmediate(resolve));
  }
}

/** Opens the terminal with its shortcut, and runs the clock at 20×. */
export async function openTerminal(app: App): Promise<void> {
  await app.command({ type: 'speed', speed: 20 });
  await app.user.keyboard('`');
  await prompted();
}
