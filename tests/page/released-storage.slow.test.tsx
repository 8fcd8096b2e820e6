import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { store } from '../../src/app/state/index.ts';
import { says } from '../../src/features/lesson/tests/lesson-page.ts';
import { type Database, fillStorage } from '../browser/storage.ts';
import { openApp } from '../harness/app.tsx';
import { find, press, shows } from '../harness/app/find.ts';
import { samplesOf } from '../released/artefacts.ts';

const { jsonOf } = samplesOf('f19bb757');

test('a browser that release f19bb757 left has its homework, sessions, slides, progress and draft', async () => {
  const stored = jsonOf<{ indexedDB: Database; localStorage: Record<string, string> }>('browser-storage.json');
  const app = await openApp({
    hash: jsonOf<{ homework: string }>('links.json').homework,
    first: true,
    before: () => fillStorage({ database: stored.indexedDB, local: stored.localStorage }),
  });
  await find('button', /^Continue as Cy/);
  expect(screen.getAllByRole('button', { name: /^Continue as/ })).toHaveLength(3);
  await press(`Continue as Bo "B" O'Neil`);
  await says('Who made the pod?');
  await press('Hand in');
  await shows(`Bo "B" O'Neil: 1 of 2 tasks solved`);
  await app.user.keyboard('{Escape}');

  const { session } = store();
  const ids = stored.indexedDB.stores['sessions']!.map(([id]) => id);
  expect((await app.finish(session.saved.list())).map(({ id }) => id)).toEqual(expect.arrayContaining(ids));
  expect(await app.finish(session.saved.peek(ids[0]!))).toMatchObject({
    bookmarks: [{ name: 'Five <b>nodes</b> 다섯', notes: 'Say <i>why</i> 왜' }, { name: '누가 먼저?' }],
  });

  await app.user.click(await find('tab', 'Learn'));
  expect(await screen.findAllByText(/^Completed/)).toHaveLength(1);
  await press('Write a lesson');
  await shows('The <b>library</b> is closed', await screen.findByRole('dialog'));
});
