import { EditorView } from '@codemirror/view';
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { afterEach, expect, test, vi } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { EditDialog } from './EditDialog.tsx';
import { ViByDefault } from './vi-by-default.ts';
import { terminalDialogTexts } from '../../i18n/index.ts';

vi.setConfig({ testTimeout: 60_000 });
// jsdom has no layout, and the block cursor asks for it.
Range.prototype.getClientRects = () => [] as unknown as DOMRectList;
afterEach(() => localStorage.clear());

/** Runs `vi FILE`, or another editor, and types `kind: Pod` into the editor. */
async function openEditor(file = 'b.yaml', program = 'vi', isExam = false) {
  const { store, until } = await openStore();
  await terminalDialogTexts.load();
  const find = (wanted: string) => store.transcript.getState().records.find(({ kind }) => kind === wanted);
  store.type(`${program} ${file}\n`);
  await until(() => find('editor') !== undefined);
  const record = find('editor')!;
  render(
    <ViByDefault value={isExam}>
      <EditDialog record={record} />
    </ViByDefault>,
  );
  const editor = await screen.findByRole('textbox', { name: 'Text' });
  const view = EditorView.findFromDOM(editor)!;
  view.dispatch({ changes: { from: 0, insert: 'kind: Pod' } });
  return {
    record,
    view,
    closed: () => until(() => find('editor-closed') !== undefined),
    saved: async () =>
      (await store.session.ask({ about: 'files' })).files.find(({ path }) => path === `/home/you/${file}`)?.text,
  };
}

async function enter(command: string): Promise<void> {
  await userEvent.keyboard('{Escape}:');
  fireEvent.keyDown(screen.getByRole('textbox', { name: 'vi command' }), { keyCode: 13, target: { value: command } });
}

test.each([
  ['wq', 'kind: Pod\n'],
  ['x', 'kind: Pod\n'],
  ['q!', undefined],
])('Esc :%s closes the editor and leaves %j in the file', async (command, text) => {
  const { closed, saved } = await openEditor();
  expect(screen.getByRole('dialog', { name: 'Edit b.yaml' })).toBeVisible();
  await enter(command);
  await closed();
  expect(await saved()).toBe(text);
});

test('vi opens in normal mode with a hint, keys edit the text, and ZZ saves it', async () => {
  const { closed, saved } = await openEditor();
  expect(screen.getByRole('status')).toHaveTextContent('NORMAL');
  expect(screen.getByText(/^Press i to type/)).toBeVisible();
  await userEvent.keyboard('yypxi');
  expect(screen.getByRole('status')).toHaveTextContent('INSERT');
  await userEvent.keyboard('{Escape}ZZ');
  await closed();
  expect(await saved()).toBe('kind: Pod\nind: Pod\n');
});

test(':set takes several options, and names the supported ones after an unknown one', async () => {
  const { closed, saved } = await openEditor();
  await enter('set et ts=4 sw=4');
  await userEvent.keyboard('>>');
  await enter('set paste');
  expect(screen.queryByRole('alert')).toBeNull();
  await userEvent.keyboard('o');
  await enter('set spell');
  await screen.findByText(/has only these options/);
  await enter('wq');
  await closed();
  expect(await saved()).toBe('    kind: Pod\n');
});

test('nano opens without vi keys; :q keeps unsaved text, and :q works after :w', async () => {
  const { closed, saved } = await openEditor('b.yaml', 'nano');
  expect(screen.getByRole('switch', { name: 'vi keys' })).not.toBeChecked();
  await userEvent.click(screen.getByRole('switch', { name: 'vi keys' }));
  screen.getByRole('textbox', { name: 'Text' }).focus();
  await enter('q');
  await screen.findByText(/Enter :wq to save and close, or :q!/);
  await enter('w other.yaml');
  await screen.findByText(/Saving under another name/);
  expect(await saved()).toBeUndefined();
  await enter('w');
  await enter('q');
  await closed();
  expect(await saved()).toBe('kind: Pod\n');
});

test.each(['Save and close', 'Discard changes'])('unsaved text returns with its editor, until %s', async (name) => {
  const { record, closed } = await openEditor();
  const reopen = (shown = record): Promise<HTMLElement> => {
    cleanup();
    render(<EditDialog record={shown} />);
    return screen.findByRole('textbox', { name: 'Text' });
  };
  expect(await reopen({ ...record, atUs: record.atUs + 1 })).not.toHaveTextContent('kind: Pod');
  expect(await reopen()).toHaveTextContent('kind: Pod');
  // A new tab has only what all tabs share.
  sessionStorage.clear();
  expect(await reopen()).toHaveTextContent('kind: Pod');
  expect(screen.getByText('Your unsaved changes were restored.')).toBeVisible();
  await userEvent.click(screen.getByRole('button', { name }));
  await closed();
  await expect.poll(() => localStorage.getItem('kubeglass.editors')).toBeNull();
});

test('a failed save keeps the text and says why', async () => {
  const { view } = await openEditor('missing/b.yaml');
  await enter('wq');
  expect(await screen.findByRole('alert')).toHaveTextContent("wasn't saved (No such file or directory)");
  expect(view.state.doc.toString()).toBe('kind: Pod');
});

test('the switch is remembered, and Esc respects it when it is off', async () => {
  const { record } = await openEditor();
  const toggleAndReopen = async (): Promise<void> => {
    await userEvent.click(screen.getByRole('switch', { name: 'vi keys' }));
    cleanup();
    render(<EditDialog record={record} />);
    (await screen.findByRole('textbox', { name: 'Text' })).focus();
  };
  await toggleAndReopen();
  await userEvent.keyboard('{Escape}');
  expect(screen.getByRole('switch', { name: 'vi keys' })).not.toBeChecked();
  await toggleAndReopen();
  expect(screen.getByText('NORMAL')).toHaveRole('status');
});

test.each([
  ['kubectl edit', false, false],
  ['kubectl edit', true, true],
  ['KUBE_EDITOR=vim kubectl edit', false, true],
  ['KUBE_EDITOR=nano kubectl edit', true, false],
])('%s (in an exam: %s) has vi keys: %s, and folds the status', async (program, isExam, hasViKeys) => {
  const { view } = await openEditor('namespace default', program, isExam);
  await userEvent.keyboard('{Escape}');
  expect(screen.getByRole('switch', { name: 'vi keys' })).toHaveProperty('checked', hasViKeys);
  expect(view.contentDOM).toHaveTextContent(/status: ⋯ 1 line$/);
  expect(view.state.doc.toString()).toContain('phase: Active');
});
