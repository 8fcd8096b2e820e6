import { waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { type Backup, readBackup, restoreBackup } from '../../src/app/shell/sessions/backup-file.ts';
import { store } from '../../src/app/state/index.ts';
import { openApp } from '../harness/app.tsx';
import { click, find, region } from '../harness/app/find.ts';
import { samplesOf } from './artefacts.ts';

const { textOf, jsonOf } = samplesOf('1a75718f');

test("the deck's link opens at its first slide, with that slide's cluster", async () => {
  await openApp({ hash: jsonOf<{ plain: string }>('deck/links.json').plain.replace('https://HOST/', '') });
  await region(/^Slide 1 of 21/);
  await waitFor(() => expect(store().session.file.topology.name).toBe('Week 3'));
});

test('the backup restores its sessions, the drafts with their comments, and the progress', async () => {
  const app = await openApp();
  const backup = readBackup(textOf('backup.json')) as Backup;
  expect(await app.finish(restoreBackup(backup, store().session.saved))).toMatchObject({ differs: 0, failed: 0 });
  const names = (await store().session.saved.list()).map(({ name }) => name);
  expect(names).toEqual(expect.arrayContaining(backup.sessions.map((entry) => (entry as { name: string }).name)));
  expect(localStorage.getItem('kubeglass.own-yaml')).toContain('# my comment 메모');
  expect(JSON.parse(localStorage.getItem('kubeglass.lessons')!)).toMatchObject({
    finished: { 'etcd-remembers': { right: 1, of: 1 }, 'recall:scale-up': { right: 2, of: 7 } },
    review: { 'recall:scale-up': { missed: true } },
  });
});

test("the browser's storage keeps the teacher's place in the running order", async () => {
  const app = await openApp();
  for (const [key, text] of Object.entries(jsonOf<Record<string, string>>('local-storage.json')))
    localStorage.setItem(key, text);
  await app.revisit('#start=one', 'new tab');
  await click('tab', 'Teach');
  const order = within(await find('list', 'Running order'));
  expect(order.getByRole('listitem', { current: 'step' })).toHaveTextContent(/Lecture.*Slide 5 of 45/);
});
