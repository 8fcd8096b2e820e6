import { act, fireEvent, screen } from '@testing-library/react';
import { afterEach, expect, test, vi } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { loadTexts } from '../../i18n/index.ts';
import { sessionOf } from './sessions.ts';

afterEach(() => void vi.unstubAllGlobals());

async function press(name: string): Promise<void> {
  const button = await screen.findByRole('button', { name });
  await act(async () => fireEvent.click(button));
}

/** Waits for the dialog's code, so that it renders inside `act`. */
async function openLink(link: string) {
  return act(async () => {
    const session = sessionOf(link);
    await vi.dynamicImportSettled();
    return { session };
  });
}

test('a link to another host is fetched only after the user allows it, every time', async () => {
  const { store } = await openStore();
  await Promise.all([loadTexts(), import('./remote-file.tsx')]);
  const file = JSON.stringify({ ...store.session.file, seed: 'monday' });
  const fetch = vi.fn(async () => new Response(file)).mockResolvedValueOnce(new Response('', { status: 404 }));
  vi.stubGlobal('fetch', fetch);
  const link = '#open=https://files.invalid/monday.json';
  const { session: opened } = await openLink(link);
  await press('Allow and fetch');
  await screen.findByText(/files.invalid returned HTTP status 404/);
  await press('Try again');
  await press('Allow and fetch');
  expect((await opened)?.seed).toBe('monday');
  const { session: declined } = await openLink(link);
  await press('Cancel');
  expect(await declined).toBeUndefined();
  expect(fetch).toHaveBeenCalledTimes(2);
});

test('a rate limit says to try later, on this host and on another', async () => {
  const { store } = await openStore();
  await Promise.all([loadTexts(), import('./remote-file.tsx')]);
  vi.stubGlobal('fetch', async () => new Response('', { status: 429 }));
  expect(await (await openLink('#open=monday.json')).session).toBeUndefined();
  expect(store.notices.getState().notices.map(({ key }) => key)).toEqual(['link-file.busy']);
  await openLink('#open=https://files.invalid/monday.json');
  await press('Allow and fetch');
  await screen.findByText(/files.invalid is limiting requests .* Try again in a few minutes/);
  await press('Close');
});
