import { fireEvent, render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { afterEach, expect, test, vi } from 'vitest';
import { useStore } from 'zustand';
import { openStore } from '../harness/component.ts';
import { folderEntry } from '../harness/folder-entry.ts';
import { navigate, pageState } from '../../src/app/state/index.ts';
import { useFileDrop } from '../../src/app/shell/useFileDrop.ts';
import { FilesDialog } from '../../src/app/shell/files/FilesDialog.tsx';
import { ownFiles } from '../../src/features/import/page/editor/files.ts';
import { yamlPanel } from '../../src/features/import/page/open.ts';
import { enterLesson } from '../../src/features/lesson/page/open/activity.ts';
import { terminalDialogTexts } from '../../src/app/i18n/index.ts';
import { usePageDrop } from '../../src/app/shell/files/usePageDrop.ts';

vi.setConfig({ testTimeout: 60_000 });

const manifest = 'apiVersion: v1\nkind: Namespace\nmetadata: {name: blue}\n';

function Page() {
  usePageDrop();
  const { handlers } = useFileDrop();
  const dialog = useStore(pageState, (state) => state.dialog);
  return (
    <>
      <main {...handlers} />
      <section aria-label="Terminal" className="shells" />
      {dialog === 'files' && <FilesDialog />}
    </>
  );
}

afterEach(() => navigate({ dialog: null }));

async function openPage() {
  const tab = await openStore();
  await terminalDialogTexts.load();
  render(<Page />);
  const read = async (name: string) =>
    (await tab.store.session.ask({ about: 'files' })).files.find(({ path }) => path === `/home/you/${name}`)?.text;
  return { ...tab, read };
}

const drop = (role: string, files: File[], folder?: FileSystemEntry) =>
  fireEvent.drop(screen.getByRole(role), {
    dataTransfer: { types: ['Files'], files, items: folder ? [{ webkitGetAsEntry: () => folder }] : [] },
  });

test('in a lesson, a folder dropped on the stage is copied by one command, and applied only on request', async () => {
  const { store, read } = await openPage();
  enterLesson('pods');
  const before = store.session.file.commands.length;
  const tree = { '.git': {}, 'ch 1': { "it's.yaml": manifest }, 'big.txt': 'x'.repeat(1_000_001) };
  drop('main', [], folderEntry('course', tree));
  await screen.findByText(/Copied 1 file .* Nothing was applied/);
  expect(screen.getByRole('list', { name: 'Skipped (2)' })).toHaveTextContent('course/big.txt: larger than 1 MB');
  expect(await read("course/ch 1/it's.yaml")).toBe(manifest);
  expect(store.session.file.commands.slice(before).map(({ command }) => command.type)).toEqual(['write-files']);
  await userEvent.click(screen.getByRole('button', { name: 'Apply this file' }));
  expect(store.session.file.commands.at(-1)!.command).toMatchObject({
    input: `kubectl apply -f ~/'course/ch 1/it'\\''s.yaml'\n`,
  });
});

test('a file dropped on the terminal is copied, and Undo brings back what it overwrote', async () => {
  const { store, read, until } = await openPage();
  await store.act({ type: 'write-files', files: [{ path: 'notes.md', text: 'mine' }] });
  drop('region', [new File(['theirs'], 'notes.md')]);
  expect(await screen.findByRole('list', { name: 'Overwritten (1)' })).toHaveTextContent('notes.md');
  expect(await read('notes.md')).toBe('theirs');
  await userEvent.click(screen.getByRole('button', { name: 'Undo' }));
  await until(() => store.playback.getState().undone.length > 0);
  await screen.findByText(/The copy was undone/);
  expect(await read('notes.md')).toBe('mine');
});

test('in a lesson, several files dropped on the stage are copied, and can be imported from there', async () => {
  await openPage();
  enterLesson('pods');
  drop('main', [new File([manifest], 'a.yaml'), new File([manifest], 'b.yaml')]);
  expect(await screen.findByRole('list', { name: 'New (2)' })).toHaveTextContent('a.yamlb.yaml');
  await userEvent.click(await screen.findByRole('button', { name: 'Import as an app' }));
  await expect.poll(() => ownFiles.getState().files).toMatchObject([{ path: 'a.yaml' }, { path: 'b.yaml' }]);
  expect([pageState.getState().dialog, yamlPanel.getState()]).toEqual([null, 'open']);
});
