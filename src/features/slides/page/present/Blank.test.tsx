import { act, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { loadTexts } from '../../../../app/i18n/index.ts';
import { commandLines, useKeyBindings } from '../../../../app/ui/index.ts';
import { Blank } from './Blank.tsx';

beforeEach(async () => (await loadTexts(), void vi.useFakeTimers()));
afterEach(() => void vi.useRealTimers());

const isBlank = (): boolean => screen.queryByRole('button', { name: 'Show the presentation again' }) !== null;
const wait = (): void => act(() => void vi.advanceTimersByTime(1_000));

/** Renders a command line that types the characters that reach it. */
function openTerminal() {
  render([<Blank key="blank" />, <textarea key="terminal" />]);
  const field = screen.getByRole('textbox');
  const line = {
    input: '',
    press: (key: string) => void (line.input = key === '\u007f' ? line.input.slice(0, -1) : line.input + key),
  };
  commandLines.set(field, line);
  const type = (...keys: string[]): void =>
    keys.forEach((key) => fireEvent.keyDown(field, { key }) && key.length === 1 && line.press(key));
  return { line, type };
}

test.each(['.', 'b'])('%s blanks the screen, and the next key only shows it again', (key) => {
  const next = vi.fn();
  function Guide() {
    useKeyBindings('guide', { PageDown: next });
    return <Blank />;
  }
  render(<Guide />);
  fireEvent.keyDown(document.body, { key });
  expect(isBlank()).toBe(true);
  fireEvent.keyDown(document.body, { key: 'PageDown' });
  expect(isBlank()).toBe(false);
  expect(next).not.toHaveBeenCalled();
});

test('the blank button works on an empty command line and leaves it empty', () => {
  const { line, type } = openTerminal();
  type('.');
  wait();
  expect([isBlank(), line.input]).toEqual([true, '']);
  type('.');
  wait();
  expect([isBlank(), line.input]).toEqual([false, '']);
});

test('a command that starts with a blank key is typed whole, however slowly', () => {
  const { line, type } = openTerminal();
  type('b', 'a');
  wait();
  type('b');
  wait();
  expect([isBlank(), line.input]).toEqual([false, 'bab']);
  line.input = '';
  type('.');
  wait();
  type('/');
  expect([isBlank(), line.input]).toEqual([false, './']);
});
