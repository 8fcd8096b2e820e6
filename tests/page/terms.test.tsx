import { act, screen, waitFor } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { openApp } from '../harness/app.tsx';
import { captionShows, find, isRemoved, press } from '../harness/app/find.ts';

const selected = (): Element | null => document.querySelector('.account__steps [aria-pressed=true]');

test('a term in a step explains itself on hover, focus and click, without selecting the step', async () => {
  const app = await openApp({ first: true, hash: '' });
  await press('Power off node-2');
  await find('button', 'Node controller', await find('list', 'What happened'));
  await find('button', 'heartbeat', screen.getByLabelText('Caption'));
  await app.advanceBy(400_000);
  await captionShows('its pod was replaced');
  const list = await find('list', 'What happened');
  const term = await find('button', 'Taint eviction controller', list);

  const focused = document.activeElement;
  await app.user.hover(term);
  const card = await screen.findByRole('tooltip');
  expect(card).toHaveTextContent('5 minutes by default');
  expect(document.activeElement).toBe(focused);
  await app.user.hover(card);
  await act(() => vi.advanceTimersByTimeAsync(400));
  expect(card).toBeInTheDocument();
  await app.user.keyboard('{Escape}');
  await isRemoved(card);

  await app.user.click(term);
  await app.user.click(await screen.findByRole('tooltip'));
  expect(selected()).toBeNull();

  term.focus();
  await app.user.tab();
  expect(await find('button', 'evicts', list)).toHaveFocus();
  await waitFor(() => expect(screen.getByRole('tooltip')).toHaveTextContent('Terminating a pod'));
});
