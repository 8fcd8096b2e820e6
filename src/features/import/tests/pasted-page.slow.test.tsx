import { undo } from '@codemirror/commands';
import { EditorView } from '@codemirror/view';
import { waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { find, press, shows } from '../../../../tests/harness/app/find.ts';
import { offer } from '../../../../tests/harness/app/offers.ts';
import { openFiles } from '../page/editor/open-files.ts';
import { deployment } from './manifests.ts';

const editor = (): EditorView => EditorView.findFromDOM(document.querySelector('.own-yaml__file:not([hidden])')!)!;
const text = (): string => editor().state.doc.toString();
const leadsWith = (headline: string): Promise<unknown> =>
  waitFor(() => expect(document.querySelector('.yaml-verdict[aria-busy=false] h2')).toHaveTextContent(headline));

async function open(): Promise<void> {
  await openApp();
  await offer('Try your own YAML');
  await find('textbox', 'Your YAML');
}

test("pasted text is unwrapped on the same lines, and the editor's undo brings it back", async () => {
  const pasted = `Try this:\n~~~yaml\n${deployment()}~~~`;
  await open();
  editor().dispatch({ changes: { from: 0, insert: pasted }, userEvent: 'input.paste' });
  await shows('Removed the Markdown code fences from app.yaml');
  await leadsWith('Your pod is Ready.');
  expect(text()).toBe(`\n---\n${deployment()}`);
  undo(editor());
  expect(text()).toBe(pasted);
});

test('an opened file is unwrapped, and after Undo the verdict names the wrapping', async () => {
  const saved = `kubectl apply -f - <<EOF\n${deployment()}EOF\n`;
  await open();
  await openFiles([new File([saved], 'web.yaml')]);
  await shows('Removed the shell commands around the YAML in web.yaml.');
  await leadsWith('Your pod is Ready.');
  await press('Undo', document.querySelector<HTMLElement>('.notices')!);
  await shows(/This line is a shell command/);
  expect(text()).toBe(saved);
});
