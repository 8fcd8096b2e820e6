import { render, screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, onTestFinished, test, vi } from 'vitest';
import { find } from '../../../../tests/harness/app/find.ts';
import { openStore } from '../../../../tests/harness/component.ts';
import { ShareDialog } from '../page/ShareDialog.tsx';

vi.setConfig({ testTimeout: 60_000 });

async function openDialog(): Promise<HTMLElement> {
  render(<ShareDialog onClose={() => {}} />);
  const copy = await find('button', 'Copy the link');
  await waitFor(() => expect(copy).toHaveFocus(), { timeout: 30_000 });
  return screen.getByRole('dialog');
}

test('the first view has only the link and Copy, which has the focus and reports a failure', async () => {
  await openStore();
  const dialog = await openDialog();
  expect(dialog).toHaveAccessibleDescription('The link opens your cluster as it is now; nothing is uploaded.');
  const controls = [...dialog.querySelectorAll('input, textarea, button, [role=img]')];
  expect(controls.map((one) => one.getAttribute('aria-label') ?? one.textContent)).toEqual([
    'Share',
    'Copy the link',
    'Close',
  ]);

  const user = userEvent.setup();
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(navigator.clipboard, 'writeText').mockRejectedValueOnce(new Error('Not allowed'));
  vi.spyOn(window, 'prompt').mockReturnValue(null);
  await user.keyboard('{Enter}');
  expect(await screen.findByRole('alert')).toHaveTextContent('Select it and copy it yourself.');
  await user.keyboard('{Enter}');
  await find('button', 'Copied');
  expect(screen.queryByRole('alert')).toBeNull();
});

test('the sentence names the slide that the link opens, and a choice keeps the focus', async () => {
  const { store } = await openStore();
  store.deck.put([1, 2].map((atUs) => ({ atUs, name: `Slide ${atUs}` })));
  store.deck.state.setState({ at: 1, shown: true });
  const dialog = await openDialog();
  expect(dialog).toHaveAccessibleDescription(/your first slide/);
  const present = screen.getByRole('radio', { name: 'the present' });
  await userEvent.click(present);
  await expect.poll(() => screen.getByRole<HTMLInputElement>('textbox').value).toContain('#slide=2&');
  expect(dialog).toHaveAccessibleDescription(/the current slide/);
  expect(present).toHaveFocus();
});
