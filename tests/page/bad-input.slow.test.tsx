import { EditorView } from '@codemirror/view';
import { act, fireEvent, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../harness/app.tsx';
import { download } from '../harness/app/download.ts';
import { click, find, press, region, shows } from '../harness/app/find.ts';
import { alertWith } from '../harness/app/select.ts';

const configMap = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`;

async function openEditor(): Promise<HTMLElement> {
  await click('tab', 'Manifest');
  return find('textbox', 'Manifest');
}

/** Saves the file that an alert offers, and returns its text. */
const downloadFrom = async (text: string): Promise<string> =>
  download('Download', (await alertWith(text)).closest<HTMLElement>('.notice')!);

test.each(['#s=garbage', '#s=', '#s=!!!'])(
  'a damaged share link (%s) is reported and can be downloaded, and a new cluster runs',
  async (hash) => {
    const app = await openApp({ hash });
    expect(await downloadFrom('This link is incomplete. Copy it again')).toBe(hash);
    const { nowMs, nodes } = await app.state();
    expect(nodes).toBe(4);
    await app.wait(200);
    expect((await app.state()).nowMs).toBeGreaterThan(nowMs);
  },
);

const damageSavedSessions = (): Promise<void> =>
  new Promise((resolve) => {
    const opening = indexedDB.open('kubeglass');
    opening.onsuccess = () => {
      const writing = opening.result.transaction('sessions', 'readwrite');
      const sessions = writing.objectStore('sessions');
      const keys = sessions.getAllKeys();
      keys.onsuccess = () =>
        keys.result.forEach((key) => sessions.put({ version: 1, seed: '1', commands: 'all of them' }, key));
      writing.oncomplete = () => (opening.result.close(), resolve());
    };
  });

test('a damaged saved session is reported and can be downloaded, and a new cluster starts', async () => {
  const app = await openApp();
  await app.command({ type: 'pause' });
  await app.wait(2_500);
  app.close();
  // Otherwise the backup in localStorage would be used.
  localStorage.clear();
  await damageSavedSessions();
  await app.load('');
  expect(await downloadFrom('The saved session could not be read')).toContain('all of them');
  expect((await app.state()).nodes).toBe(4);
});

test.each([
  [
    'invalid YAML is reported with its line and column',
    'apiVersion: v1\nkind: Pod\nmetadata: {name: web\nspec:\n  containers: []\n',
    /line \d+, column \d+/,
  ],
  [
    "an unknown field is refused with kube-apiserver's message",
    'apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec:\n  containers: [{name: web, image: nginx, imagee: nginx}]\n',
    'strict decoding error: unknown field "spec.containers[0].imagee"',
  ],
])('%s, and nothing is created', async (_, insert, message) => {
  const app = await openApp();
  await app.command({ type: 'speed', speed: 60 });
  const view = EditorView.findFromDOM(await openEditor())!;
  act(() => view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert } }));
  const panels = await region('Panels');
  await press('Apply', panels);
  expect(await find('alert', '', panels)).toHaveTextContent(message);
  expect(await app.command({ type: 'kubectl', line: 'get pods -o name' })).toMatchObject({ exitCode: 0, stdout: '' });
});

/** Each line expands to ten times the one before. */
const aliasBomb = [
  `${configMap('bomb')}a0: &a0 [x, x, x, x, x, x, x, x, x, x]`,
  ...Array.from({ length: 12 }, (_, i) => `a${i + 1}: &a${i + 1} [${`*a${i}, `.repeat(9)}*a${i}]`),
].join('\n');
const fiveMegabytes = `${configMap('many')}base: &base {a: b}\nall: [${'*base, '.repeat(750_000)}*base]\n`;

test.each([
  ['exponentially expanding aliases', aliasBomb],
  ['5 MB of aliases', fiveMegabytes],
])('%s are refused, and the page keeps working', async (_, manifest) => {
  const app = await openApp();
  await app.command({ type: 'speed', speed: 10 });
  const result = await app
    .command({ type: 'apply', manifest })
    .catch((error: Error) => ({ exitCode: 1, stderr: error.message }));
  expect(result?.exitCode).not.toBe(0);
  expect(result?.stderr).not.toBe('');
  const after = await app.command({ type: 'kubectl', line: 'create configmap small --from-literal=a=b' });
  expect(after?.stdout).toContain('configmap/small created');
});

test('text that is too long or too deeply nested is refused by the editor, the terminal and the script API', async () => {
  const app = await openApp();
  const paste = (target: Element, text: string) => fireEvent.paste(target, { clipboardData: { getData: () => text } });
  const editor = await openEditor();
  const before = editor.textContent;
  paste(editor, '['.repeat(50_000));
  await alertWith('nested more than 1,000 deep');
  paste(editor, 'key: value\n'.repeat(1_000_000));
  await alertWith('longer than 8 million characters');
  expect(editor.textContent).toBe(before);
  await click('tab', 'Terminal');
  paste(await find('textbox', 'Terminal'), 'echo\n'.repeat(1_000_000));
  await alertWith('too long for the terminal');
  await app.command({ type: 'speed', speed: 10 });
  const deep = `${configMap('deep')}data: ${'['.repeat(50_000)}`;
  await expect(app.command({ type: 'apply', manifest: deep })).rejects.toThrow('nested too deep');
  expect(await app.command({ type: 'apply', manifest: configMap('small') })).toMatchObject({ exitCode: 0 });
});

test('a command that is given while the clock is paused offers to resume it', async () => {
  const app = await openApp();
  await app.command({ type: 'speed', speed: 10 });
  await press('Pause');
  await openEditor();
  await press('Apply');
  await shows("The clock is paused, so the API server can't respond yet.");
  await app.user.click(screen.getByRole('button', { name: 'Resume' }));
  await shows('deployment.apps/nginx-deployment created');
});
