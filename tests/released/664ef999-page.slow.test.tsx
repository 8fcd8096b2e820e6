import { act, waitFor } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openRail } from '../../src/app/shell/column/panes.ts';
import { type Backup, readBackup, restoreBackup } from '../../src/app/shell/sessions/backup-file.ts';
import { store } from '../../src/app/state/index.ts';
import { shareLink } from '../../src/app/state/session/share-link.ts';
import { draft } from '../../src/app/panels/manifest/draft.ts';
import { lessonShows, says } from '../../src/features/lesson/tests/lesson-page.ts';
import type { SessionFile } from '../../src/protocol/index.ts';
import { type App, openApp } from '../harness/app.tsx';
import { find, press, shows } from '../harness/app/find.ts';
import { samplesOf } from './artefacts.ts';

const { textOf, jsonOf } = samplesOf('664ef999');
const links = jsonOf<Readonly<Record<'lab' | 'app' | 'homework', string>>>('links.json');
const backup = readBackup(textOf('backup.json')) as Backup;

const openLink = (link: string): Promise<App> => openApp({ hash: link.replace('https://HOST/', '') });

async function afterRestore(): Promise<App> {
  const app = await openApp();
  const counts = await app.finish(restoreBackup(backup, store().session.saved));
  expect(counts).toEqual({ restored: 11, present: 0, differs: 0, failed: 0 });
  return app;
}

test("the lab's link opens its cluster and offers a replay", async () => {
  await openLink(links.lab);
  await waitFor(() => expect(store().session.file.topology.name).toBe('Week 1'));
  await shows('Play from the start');
});

test("the app's link opens its cluster in the App view", async () => {
  await openLink(links.app);
  await waitFor(() => expect(store().session.file.topology.name).toBe('Imported cluster'));
  expect(store().view.getState()).toMatchObject({ name: 'app' });
});

test("the homework's link opens the homework", async () => {
  await openLink(links.homework);
  await shows('Week 6');
});

test('the backup restores the draft, and the unfinished lesson with the unsaved text of its goal', async () => {
  const app = await afterRestore();
  await app.revisit('#start=one', 'new tab');
  expect(draft.state.getState().text).toBe('# my draft 초안');
  act(() => openRail('learn'));
  await press('Continue “Replace a pod in time”');
  await says('Add an API');
  await lessonShows('# unsaved thought 메모');
});

test("the backup's session opens vi again with its unsaved text", async () => {
  const app = await afterRestore();
  const { session } = backup.sessions.find((entry) => (entry as { name: string }).name === 'One node') as {
    session: SessionFile;
  };
  await app.revisit((await shareLink(session))!, 'new tab');
  await app.user.keyboard('`');
  await shows('not saved yet', await find('dialog', 'Edit todo.txt'));
});

test('the backup restores both exam attempts', async () => {
  await afterRestore();
  // The second attempt's time has run out by then.
  vi.setSystemTime('2027-01-02');
  onTestFinished(() => void vi.useRealTimers());
  location.hash = '#exam=ckad';
  await shows(/0 of 100.*4 of 100/, await find('table', /^Your scores/));
});
