import { act, render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, onTestFinished, test } from 'vitest';
import { openStore } from '../../../../../tests/harness/component.ts';
import { loadTexts } from '../../../../app/i18n/index.ts';
import { navigate, pageState } from '../../../../app/state/index.ts';
import { Present } from './Present.tsx';
import { enterLesson } from '../../../lesson/page/activity.ts';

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
  const offer = screen.getByRole('button', { name: 'Open the 45-minute lecture' });
  act(() => enterLesson('pod-dies'));
  expect(offer).not.toBeInTheDocument();
});
