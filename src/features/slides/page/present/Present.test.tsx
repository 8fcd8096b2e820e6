import { act, render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { vi, expect, onTestFinished, test } from 'vitest';
import { openStore } from '../../../../../tests/harness/component.ts';
import { loadTexts } from '../../../../app/i18n/index.ts';
import { store, navigate, pageState } from '../../../../app/state/index.ts';
import { Present } from './Present.tsx';
import { enterLesson } from '../../../lesson/page/open/activity.ts';
import { playerOf } from '../deck-player.ts';
import { Overview } from './Overview.tsx';

function setFullScreen(element: Element | null): void {
  Object.defineProperty(document, 'fullscreenElement', { value: element, configurable: true });
  document.dispatchEvent(new Event('fullscreenchange'));
}

test('opening the notes before full screen has begun does not stop the presentation', async () => {
  await openStore();
  navigate({ presenting: true });
  onTestFinished(() => navigate({ presenting: false }));
  render(<Present panes={['guide']} />);
  await userEvent.click(screen.getByRole('button', { name: 'Notes in a second window' }));
  setFullScreen(document.documentElement);
  // The new window ends full screen.
  setFullScreen(null);
  expect(pageState.getState().presenting).toBe(true);

  // The next time, it was Escape.
  setFullScreen(document.documentElement);
  setFullScreen(null);
  expect(pageState.getState().presenting).toBe(false);
});

test('the lecture is offered until there is something else to present', async () => {
  await openStore();
  await loadTexts();
  render(<Present panes={['guide']} />);
  const offer = await screen.findByRole('button', { name: 'Present the lecture' });
  act(() => enterLesson('pod-dies'));
  expect(offer).not.toBeInTheDocument();
});

async function presentDeck() {
  await openStore();
  await loadTexts();
  const slides = Array.from({ length: 12 }, (_, at) => ({ atUs: 0, name: `Topic ${at + 1}` }));
  const question = { atUs: 0, name: 'Does `web` fit?', choices: ['Yes', 'No'], right: 1, predict: 'fit' };
  store().deck.put([question, { atUs: 0, name: 'It stays Pending', reveal: 'fit' }, ...slides.slice(2)]);
  store().deck.state.setState({ at: 0, shown: true });
  return vi.spyOn(playerOf(store()), 'jumpTo').mockResolvedValue();
}

test.each([
  ['11{Enter}', [10]],
  ['19{Backspace}{Backspace}4{Enter}', [3]],
  ['99{Enter}0{Enter}', [11, 0]],
  ['5{Escape}{Enter}', []],
  ['{End}{Home}', [11, 0]],
])('the keys %s jump to the slides at %j', async (keys, indexes) => {
  const jumpTo = await presentDeck();
  render(<Present panes={['guide']} />);
  await userEvent.keyboard(keys);
  expect(jumpTo.mock.calls.flat()).toEqual(indexes);
});

test('the overview jumps to a slide, and does not project the answer to a prediction', async () => {
  const jumpTo = await presentDeck();
  render(<Overview />);
  expect(screen.getByRole('button', { name: '1 Does web fit? Question' })).toHaveFocus();
  expect(screen.getByRole('button', { name: '2 Answer to slide 1' })).toBeVisible();
  await userEvent.keyboard('{ArrowDown}{ArrowDown}{Enter}');
  expect(jumpTo.mock.calls).toEqual([[2]]);
});

test('the QR code closes when the presenter goes on', async () => {
  await presentDeck();
  render(<Present panes={['guide']} />);
  await userEvent.keyboard('q');
  expect(pageState.getState().dialog).toBe('classCode');
  act(() => store().deck.state.setState({ at: 1 }));
  expect(pageState.getState().dialog).toBeNull();
});
