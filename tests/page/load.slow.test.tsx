import { act, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { store } from '../../src/app/state/index.ts';
import { openApp } from '../harness/app.tsx';
import { captionShows, find, press } from '../harness/app/find.ts';

test('the load slider shows its effect while paused, stays at 0, and undoes a gesture in one step', async () => {
  const app = await openApp({ first: true, hash: '' });
  await app.command({ type: 'pause' });
  const users = await find('group', 'Users');
  const slider = await find('slider', 'Load', users);
  slider.focus();
  await app.user.keyboard('{ArrowRight}{End}');
  await captionShows("Three pods can't keep up.");
  expect(document.querySelector('.pod--busy')!.getAttribute('aria-description')).toMatch(
    /600m limit \(1000m is one CPU\), \d+ requests are waiting/,
  );
  await waitFor(() => expect(store().playback.getState().sliding).toBe(false));
  await press('Undo');
  await waitFor(() => expect(slider).toHaveAttribute('aria-valuenow', '12'));
  slider.focus();
  await app.user.keyboard('{Home}');
  await captionShows('You stopped the requests to shop.');
  expect(slider).toHaveFocus();
  act(() => store().playback.setState({ isLocked: true }));
  expect(within(users).queryByRole('slider', { name: 'Load' })).toBeNull();
});
