import { screen, waitFor } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { navigate, store } from '../../src/app/state/index.ts';
import { openApp, phone, type App, type AppOptions } from '../harness/app.tsx';
import { find, press, shows } from '../harness/app/find.ts';
import { breakStorage } from '../harness/app/storage.ts';

const hasWork = (): boolean => JSON.stringify(store().session.file).includes('create ns mine');

async function withWork(options?: AppOptions): Promise<App> {
  const app = await openApp(options);
  await app.command({ type: 'kubectl', line: 'create ns mine' });
  await app.wait(2_500);
  return app;
}

test.each([{}, { size: phone }])(
  'a returning user is told that their work is unread, and can try again (%o)',
  async (options) => {
    const app = await withWork(options);
    const repair = breakStorage(true);
    await app.revisit('', 'new tab');
    await app.wait(1_000);
    expect(document.body).toHaveTextContent("Your saved work couldn't be read");
    await press('Try again');
    await shows("Your saved work couldn't be read");
    repair();
    await press('Try again');
    await waitFor(() => expect([hasWork(), store().playback.getState().ready]).toEqual([true, true]));
  },
);

test("a fresh cluster doesn't take the place of unread work", async () => {
  const app = await withWork();
  const repair = breakStorage(true);
  await app.revisit('', 'new tab');
  await app.wait(1_000);
  repair();
  screen.queryByRole('button', { name: 'Start fresh' })?.click();
  await app.wait(3_000);
  expect([hasWork(), store().playback.getState().ready]).toEqual([false, true]);
  await app.revisit('', 'same tab');
  expect(hasWork()).toBe(true);
});

test('a first visit starts without storage', async () => {
  await openApp({ first: true, hash: '', before: () => breakStorage() });
  await find('button', 'Power off node-2');
});

test("Sessions says when it's loading, and when it can't be read", async () => {
  await withWork();
  const { saved } = store().session;
  let answer = (): void => {};
  const list = await saved.list();
  vi.spyOn(saved, 'list').mockReturnValueOnce(new Promise((resolve) => (answer = () => resolve(list))));
  navigate({ dialog: 'sessions' });
  const dialog = await find('dialog', 'Sessions');
  expect(dialog).toHaveTextContent('Loading your sessions');
  expect(dialog).not.toHaveTextContent('No saved sessions');
  answer();
  await shows('open now', dialog);
  await press('Close', dialog);

  const repair = breakStorage();
  navigate({ dialog: 'sessions' });
  await shows("couldn't read your saved sessions (Internal error), so some may be missing here");
  repair();
  await press('Try again');
  await waitFor(() => expect(document.body).not.toHaveTextContent(/some may be missing|Loading your sessions/));
});

test("a saved session that can't be read says so, and opens on another try", async () => {
  const app = await withWork();
  await app.reload('#start=shop');
  const mine = (await app.finish(store().session.saved.list())).find(({ commands }) => commands === 1)!;
  const repair = breakStorage(true);
  await app.finish(store().session.startSaved(mine.id));
  await shows("couldn't read your saved sessions (Internal error). Nothing was deleted.");
  repair();
  await press('Try again');
  await waitFor(() => expect(hasWork()).toBe(true));
});
