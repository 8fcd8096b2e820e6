import { act, screen, within } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openApp, type App } from '../../../../tests/harness/app.tsx';
import { click, find, press, region, shows } from '../../../../tests/harness/app/find.ts';
import { createBackup, restoreBackup } from '../../../app/shell/sessions/backup-file.ts';
import { memorySessions } from '../../../app/state/session/index.ts';
import { lessonLink } from '../page/editor/link.ts';
import { shownRun } from '../page/graded/shown.ts';
import type { Attempt } from '../page/graded/stored-attempt.ts';
import example from './graded-example.md?raw';
import { finish, taskShows } from './graded-page.ts';

const source = example.replace('graded:\n', 'graded:\n  exam: true\n  passPercent: 10\n');
const hash = lessonLink({ source, translation: '' });

const scores = (): Promise<HTMLElement> => find('table', /^Your scores/);

async function afterAttempt(): Promise<App> {
  const app = await openApp({ hash });
  await press('Start');
  await press('3. Who replaces a pod?');
  await click('radio', 'The ReplicaSet controller');
  await finish();
  await shows('10% · 1 of 10 points');
  return app;
}

function changeInAnotherTab(changes: Partial<Attempt>): void {
  const { key, now } = shownRun.getState()!;
  localStorage.setItem(`kubeglass.graded:${key}`, JSON.stringify({ ...now, ...changes }));
}

test('finished attempts are listed with their scores, and can be backed up, reviewed and deleted', async () => {
  const app = await afterAttempt();
  const older = await createBackup(memorySessions());
  await press('Start a new attempt');
  await shows('10% · 1 of 10 Passed', await scores());
  await press('Start');
  await finish();
  await shows(/this attempt.0% · 0 of 10 Not passed.*10% · 1 of 10 Passed/, await scores());
  expect(await app.finish(restoreBackup(older, memorySessions()))).toMatchObject({ restored: 0, differs: 0 });

  const backup = await createBackup(memorySessions());
  localStorage.clear();
  await app.finish(restoreBackup(backup, memorySessions()));
  await app.revisit(hash, 'new tab');
  await app.user.click(within(await scores()).getAllByRole('button')[0]!);
  await shows(/Result of an earlier attempt.*10% · 1 of 10 points/);
  await press('3. Who replaces a pod?');
  await region('Task review');
  screen.getByText('Back to the result').click();
  await press('Go to the latest attempt');
  await press(/^Delete:/);
  await press('Delete', await screen.findByRole('dialog'));
  expect(document.body).not.toHaveTextContent('Your scores');
  await shows('0% · 0 of 10 points');
});

test("a new attempt replaces neither one that can't be kept nor another tab's", async () => {
  await afterAttempt();
  const setItem = vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new DOMException('The quota has been exceeded.', 'QuotaExceededError');
  });
  onTestFinished(() => setItem.mockRestore());
  await press('Start a new attempt');
  await shows('too full to keep this attempt');
  setItem.mockRestore();

  changeInAnotherTab({ seedName: 'other', finishedAtMs: undefined });
  await press('Start a new attempt');
  await press('Continue with the saved work');
  await region('Task');
  expect(shownRun.getState()!.now.seedName).toBe('other');
});

test('a tab says that another one has changed the attempt before the user works in it', async () => {
  await openApp({ hash });
  await press('Start');
  await taskShows('Create a Deployment');
  const { now, tasks } = shownRun.getState()!;
  changeInAnotherTab({ seconds: 99 });
  act(() => void dispatchEvent(new StorageEvent('storage')));
  expect(screen.queryByRole('dialog')).toBeNull();

  changeInAnotherTab({ changes: now.changes + 1, current: tasks[1]!.step.id });
  act(() => void dispatchEvent(new StorageEvent('storage')));
  await shows('This tab shows an earlier version of your work.');
  await press('Continue with the saved work');
  await shows("doesn't answer");
});
