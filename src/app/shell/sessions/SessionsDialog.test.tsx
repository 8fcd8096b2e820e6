import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { shop, type SessionFile } from '../../../protocol/index.ts';
import { contributions } from '../../feature-api/index.ts';
import { memorySessions } from '../../state/session/index.ts';
import { SessionsDialog } from './SessionsDialog.tsx';
import { builtInLesson } from '../../../../tests/harness/lessons.ts';

const podDies = builtInLesson('pod-dies');

const after = (session: SessionFile, line: string): SessionFile => ({
  ...session,
  commands: [...session.commands, { atUs: 60_000_000, command: { type: 'kubectl', line } }],
});

test('sessions on the same kind of cluster can be told apart', async () => {
  const saved = memorySessions();
  await openStore({ saved });
  const slides = ['<b>Welcome</b>', 'Pods'].map((name) => ({ atUs: 1, name }));
  const imported = [
    { type: 'stand-in', images: ['acme/web:1'] },
    { type: 'import', manifest: '[]' },
  ] as const;
  for (const session of [
    after(shop, 'get nodes'),
    after(after(shop, 'scale deployment shop --replicas=6'), 'get pods -o wide'),
    after(podDies.session, 'get pods'),
    { ...shop, bookmarks: slides },
    { ...shop, commands: imported.map((command) => ({ atUs: 0, command })) },
  ]) {
    saved.leave();
    await saved.save(session);
  }
  await saved.backUp(after(shop, 'get services'));
  saved.leave(undefined, { kind: 'lesson', commands: shop.commands.length, title: 'My own' });
  await saved.save(after(shop, 'get jobs'));
  saved.leave();
  // The page downloads these together with the dialog.
  await Promise.all(contributions('describeSession').map((module) => module.load()));
  render(<SessionsDialog onClose={() => undefined} />);
  const rowWith = async (text: string) => (await screen.findByText(text)).closest('li');
  expect(await rowWith('kubectl get nodes')).toHaveTextContent(/^kubectl get nodesA small shop · /);
  expect(await rowWith('Scaled shop to 6')).toHaveTextContent(/^Scaled shop to 6A small shop · /);
  expect(screen.getByRole('button', { name: 'Open: A small shop, Scaled shop to 6' })).toBeVisible();
  expect(await rowWith('kubectl get pods')).toHaveTextContent(`Lesson: ${podDies.text.title}`);
  expect(await rowWith('Imported an app')).not.toHaveTextContent('stand-in');
  expect(await rowWith('kubectl get jobs')).toHaveTextContent('Lesson: My own');
  expect(await rowWith('2 slides, starting with “<b>Welcome</b>”')).toHaveTextContent('A small shop');
  expect(await rowWith('kubectl get services')).toHaveTextContent('A small shop (backup)');
});

test('a session in which nothing was done is listed only while it is open', async () => {
  const saved = memorySessions();
  await openStore({ saved });
  saved.leave();
  await saved.save(shop);
  const untouched = saved.present;
  saved.leave(undefined, { kind: 'lesson', commands: podDies.session.commands.length });
  await saved.save(podDies.session);
  render(<SessionsDialog onClose={() => undefined} />);
  expect(await screen.findAllByRole('listitem')).toEqual([screen.getByRole('listitem', { current: true })]);
  expect((await saved.list()).map(({ id }) => id)).toContain(untouched);
});
