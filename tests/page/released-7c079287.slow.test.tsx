import { waitFor } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type Backup, readBackup, restoreBackup } from '../../src/app/shell/sessions/backup-file.ts';
import { store } from '../../src/app/state/index.ts';
import { findAttempt } from '../../src/features/lesson/page/graded/stored-attempt.ts';
import { taskShows } from '../../src/features/lesson/tests/graded-page.ts';
import { openApp } from '../harness/app.tsx';
import { shows } from '../harness/app/find.ts';
import { samplesOf } from '../released/artefacts.ts';

const { textOf, jsonOf } = samplesOf('7c079287');

test.each(Object.entries(jsonOf<Record<string, string>>('links.json')))(
  "the %s's link opens its view",
  async (_, link) => {
    await openApp({ hash: link.replace('https://HOST/', '') });
    await waitFor(() => expect(store().playback.getState().seed).toBe('released-7c079287'));
    expect(store().view.getState()).toEqual({ name: 'storage', subject: 'pvc/data' });
  },
);

test('the backup restores its three sessions, its progress and its exam attempt', async () => {
  const app = await openApp();
  const restored = restoreBackup(readBackup(textOf('backup.json')) as Backup, store().session.saved);
  expect(await app.finish(restored)).toMatchObject({ restored: 5, failed: 0 });
  // The exam's time has run out by then.
  vi.setSystemTime('2027-01-01');
  onTestFinished(() => void vi.useRealTimers());
  location.hash = '#exam=ckad';
  await shows('6 of 100');
});

test('an attempt that still has time continues under its own rules, without an offer to update them', async () => {
  const app = await openApp();
  await app.finish(restoreBackup(readBackup(textOf('backup.json')) as Backup, store().session.saved));
  vi.setSystemTime(findAttempt('exam-ckad')!.startedAtMs!);
  location.hash = '#exam=ckad';
  await taskShows('checkout');
  expect(store().session.file.revision).toBe(4);
  expect(document.body).not.toHaveTextContent('Update a copy');
});
