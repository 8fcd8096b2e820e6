import { EditorView } from '@codemirror/view';
import { fireEvent, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp, type App } from '../harness/app.tsx';
import { click, find, isRemoved, press, shows } from '../harness/app/find.ts';

async function openManifest(): Promise<{ app: App; editor: HTMLElement }> {
  const app = await openApp();
  await app.command({ type: 'speed', speed: 20 });
  await click('tab', 'Manifest');
  return { app, editor: await find('textbox', 'Manifest') };
}

function write(editor: HTMLElement, insert: string): void {
  const view = EditorView.findFromDOM(editor)!;
  view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert } });
}

async function pick(example: string | RegExp, list = 'Examples'): Promise<void> {
  await click('combobox', list);
  await click('option', example);
}

test('a refused manifest is reported with its line and changes nothing', async () => {
  const { app, editor } = await openManifest();
  write(
    editor,
    'apiVersion: v1\nkind: Pod\nmetadata:\n  name: Bad_Name\nspec:\n  containers:\n  - name: web\n    image: nginx\n',
  );
  await press('Apply');
  const alert = await screen.findByRole('alert');
  expect(alert).toHaveTextContent('Bad_Name');
  expect(alert).toHaveTextContent(/line 4/);
  expect(await app.command({ type: 'kubectl', line: 'get pods -o name' })).toMatchObject({ exitCode: 0, stdout: '' });
});

test('a kind in lowercase is reported at its own line', async () => {
  const { editor } = await openManifest();
  write(editor, 'apiVersion: v1\nkind: pod\nmetadata: {name: a}\nspec: {containers: [{name: a, image: nginx}]}\n');
  await press('Apply');
  expect(await screen.findByRole('alert')).toHaveTextContent(/no kind "pod" is registered.*line 2/);
});

test('a near miss gets its correction before and after it is applied', async () => {
  const { editor } = await openManifest();
  const pod = 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\nspec:\n  containers:\n  - name: a\n    image: nginx\n';
  for (const [right, wrong, suggestion] of [
    ['kind: Pod', 'kind: pod', 'Line 2: did you mean "kind: Pod"?'],
    ['apiVersion: v1', 'apiVersion: V1', 'Line 1: did you mean "apiVersion: v1"?'],
    ['kind: Pod', 'kind: Deploymnet', 'Line 2: did you mean "kind: Deployment"?'],
    ['kind: Pod', 'kind: Deployment', 'Line 1: did you mean "apiVersion: apps/v1"?'],
    ['apiVersion', 'apiversion', 'Line 1: did you mean "apiVersion"?'],
    ['name: a', 'name:a', 'Line 4: did you mean "name: a"?'],
    ['image', 'imgae', 'Line 8: did you mean "image"?'],
  ] as const) {
    write(editor, pod.replace(right, wrong));
    await shows(suggestion);
  }
  await press('Apply');
  await shows('did you mean "image"?', await screen.findByRole('alert'));
});

test('problems are listed before anything is applied, and a valid manifest passes a dry run', async () => {
  await openManifest();
  await pick('Broken: a field that does not exist');
  await shows('unknown field "spec.replica"');
  await screen.findByText(/^line 9/);
  await pick('Broken: a selector that does not match');
  await shows(/selector.*does not match template.*labels/);
  const heading = screen.getByText(/Before you apply/);
  await pick('Deployment and Service');
  await isRemoved(heading);
  await press('Dry run');
  await shows('deployment.apps/web created (server dry run)');
  await shows('service/web created (server dry run)');
});

test('dropped YAML files become one manifest', async () => {
  const { editor } = await openManifest();
  const files = [
    new File(['apiVersion: v1\nkind: Namespace\nmetadata: {name: blue}\n'], 'a.yaml'),
    new File(['apiVersion: v1\nkind: Namespace\nmetadata: {name: red}\n'], 'b.yml'),
    new File(['no manifest'], 'notes.txt'),
  ];
  fireEvent.drop(editor, { dataTransfer: { files, types: ['Files'], getData: () => '' } });
  await shows('# b.yml', editor);
  await press('Apply');
  await shows('namespace/blue created');
  await shows('namespace/red created');
});

test('a manifest that an example replaced comes back from Drafts after a reload', async () => {
  const { app, editor } = await openManifest();
  write(editor, '# my draft');
  await pick('Deployment and Service');
  await shows('kind: Service', editor);
  await app.reload();
  await pick(/^# my draft/, 'Drafts');
  await shows('# my draft', await find('textbox', 'Manifest'));
  expect(screen.queryByRole('combobox', { name: 'Drafts' })).toBeNull();
});
