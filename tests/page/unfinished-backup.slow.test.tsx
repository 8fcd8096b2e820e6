import { act } from '@testing-library/react';
import { expect, test } from 'vitest';
import { privateDataIn } from '../../src/app/export/private-data.ts';
import { keepEdit, unsavedEdit } from '../../src/app/panels/terminal/unsaved-edits.ts';
import { openRail } from '../../src/app/shell/column/panes.ts';
import { createBackup, restoreBackup } from '../../src/app/shell/sessions/backup-file.ts';
import { navigate } from '../../src/app/state/index.ts';
import { memorySessions } from '../../src/app/state/session/index.ts';
import { says } from '../../src/features/lesson/tests/lesson-page.ts';
import { openApp } from '../harness/app.tsx';
import { press, shows } from '../harness/app/find.ts';
import { inLesson, linkTo, web } from '../../src/features/lesson/tests/returning-visitor.ts';

test('a backup continues a lesson from a link in a clean browser, with the text in its editor', async () => {
  const app = await inLesson();
  keepEdit('goal', 'replicas: 3');
  const backup = await createBackup(memorySessions());
  localStorage.clear();
  await app.revisit('#start=one', 'new tab');
  await app.finish(restoreBackup(backup, memorySessions()));
  act(() => openRail('learn'));
  await press('Continue “Web”');
  await says('Second');
  expect(unsavedEdit('goal')).toBe('replicas: 3');
});

test('a lesson that is open at its start during a restore continues after the reload', async () => {
  const app = await inLesson();
  const backup = await createBackup(memorySessions());
  localStorage.clear();
  await app.revisit(linkTo(web), 'new tab');
  await says('First');
  await app.advanceBy(2_000);
  await app.finish(restoreBackup(backup, memorySessions()));
  await app.revisit('', 'same tab');
  await says('Second');
});

test('different work in the same lesson or editor is listed under Other versions', async () => {
  const app = await inLesson();
  keepEdit('goal', 'old');
  const backup = await createBackup(memorySessions());
  const key = 'kubeglass.unfinished:own:web';
  backup.items[key] = JSON.stringify({ ...JSON.parse(backup.items[key]!), revision: 'another' });
  keepEdit('goal', 'newer');
  expect(await app.finish(restoreBackup(backup, memorySessions()))).toMatchObject({ differs: 2 });
  act(() => navigate({ dialog: 'sessions' }));
  await shows(/Unsaved text in editors.*3 characters.*5 characters/);
  await shows(/WebStep 2 · \d+ command/);
});

test("a Secret in a goal's editor is found in the backup", async () => {
  const app = await openApp();
  keepEdit('goal', JSON.stringify({ text: 'apiVersion: v1\nkind: Secret\nstringData: {password: example}' }));
  const { items } = await createBackup(memorySessions());
  expect(await app.finish(privateDataIn(Object.values(items)))).toMatchObject({ secrets: [] });
});
