import { undo } from '@codemirror/commands';
import { EditorView } from '@codemirror/view';
import { act, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { store } from '../../../app/state/index.ts';
import { packText } from '../../../protocol/text/packed-text.ts';
import { activePlayer } from '../page/player/active-player.ts';
import { lesson, lessonShows, pressInLesson, says } from './lesson-page.ts';

const sourceWith = (manifest: string, literals = '') => `---
kubeglass: 1
id: color
title: Color
scenario: {nodes: 1, running: []}
startAtMs: 8000
---
## Colors
The key is \`sky\`.

This has no code.
## Make it blue
\`\`\`yaml step
setup: kubectl create cm color --from-literal=sky=red ${literals}
wait: [{get: cm/color}]
${manifest}
check: [{get: cm/color, jsonpath: '{.data.sky}', equals: blue, label: It is blue}]
\`\`\`
## Well done
`;

async function openGoal(manifest = 'manifest: {objects: [cm/color]}', literals = '') {
  const app = await openApp({ hash: `#md=${packText(sourceWith(manifest, literals))}` });
  await says('Colors');
  await pressInLesson('Next');
  await lessonShows(manifest ? 'sky: red' : 'It is blue');
  return app;
}

const textbox = () => screen.getByRole('textbox', { name: 'Goal manifest' });
const editor = () => EditorView.findFromDOM(textbox())!;
const sky = (): unknown => store().world.object('configmaps/default/color')?.object['data']?.sky;

function type(color: string): void {
  const { index, 0: old } = /(?<=sky: )\w+/.exec(editor().state.doc.toString())!;
  act(() => editor().dispatch({ changes: { from: index, to: index + old.length, insert: color } }));
}

async function applyWrongColor(): Promise<void> {
  type('green');
  await pressInLesson('Apply');
  await lessonShows('configured');
}

const rewindElsewhere = (): Promise<void> => activePlayer.getState().player!.rewindTo(1);

test.each([
  ['the editor', async () => within(lesson()).getByRole('button', { name: 'Rewind' }).click()],
  ['elsewhere', rewindElsewhere],
])('a rewind from %s keeps the text, Reset discards it, and undo brings it back', async (_, rewind) => {
  await openGoal();
  await applyWrongColor();
  void rewind();
  await waitFor(() => expect(sky()).toBe('red'));
  await within(lesson()).findByRole('button', { name: 'Apply' });
  expect(textbox()).toHaveTextContent('sky: green');
  await pressInLesson('Reset');
  await lessonShows('sky: red');
  expect(textbox()).toHaveFocus();
  act(() => void undo(editor()));
  await lessonShows('sky: green');
});

test("a correction that isn't applied yet survives a rewind, and isn't called a conflict", async () => {
  await openGoal();
  await applyWrongColor();
  type('blue');
  const { branch } = store().playback.getState();
  void rewindElsewhere();
  await waitFor(() => expect([store().playback.getState().branch === branch, sky()]).toEqual([false, 'red']));
  await pressInLesson('Apply');
  await says('Solved');
});

test.each([
  ['green', 'configured'],
  ['blue', 'Solved'],
])('Undo takes back an Apply of %s, and keeps its text', async (color, result) => {
  const app = await openGoal();
  await app.advanceBy(5_000);
  await app.command({ type: 'play' });
  type(color);
  await pressInLesson('Apply');
  await lessonShows(result);
  await app.wait(3_000);
  fireEvent.click(screen.getByRole('button', { name: 'Undo' }));
  await waitFor(() => expect(sky()).toBe('red'));
  await app.wait(3_000);
  expect(textbox()).toHaveTextContent(`sky: ${color}`);
});

test('an Apply during a rewind takes effect when the rewind has ended', async () => {
  await openGoal();
  await applyWrongColor();
  type('blue');
  act(() => {
    void rewindElsewhere();
    within(lesson()).getByRole('button', { name: 'Apply' }).click();
  });
  await says('Solved');
  expect(store().session.file.commands.filter(({ command }) => command.type === 'apply')).toHaveLength(1);
});

test('a refused Apply just after Rewind shows its error, and keeps the earlier edits', async () => {
  const app = await openGoal();
  await applyWrongColor();
  const at = editor().state.doc.toString().indexOf('sky: ');
  act(() => editor().dispatch({ changes: { from: at, insert: 'a key: b\n  ' } }));
  act(() => {
    void rewindElsewhere();
    within(lesson()).getByRole('button', { name: 'Apply' }).click();
  });
  await waitFor(() => expect(sky()).toBe('red'));
  await lessonShows('Apply failed');
  await app.wait(1_000);
  expect(textbox()).toHaveTextContent('sky: green');
  expect(lesson()).not.toHaveTextContent('outside this editor');
});

test('a field under the mouse is explained below the editor', async () => {
  await openGoal();
  fireEvent.mouseMove(within(textbox()).getByText('apiVersion'));
  await lessonShows('apiVersion: the API group and version');
  fireEvent.mouseLeave(textbox());
  await lessonShows('Edit and apply the manifest');
});

test('a fold is a button that says how many lines it hides, and shows them', async () => {
  const literals = Array.from({ length: 20 }, (_, at) => `--from-literal=z${at}=a`).join(' ');
  await openGoal('manifest: {objects: [cm/color], fields: [sky]}', literals);
  expect(textbox()).not.toHaveTextContent('z0: a');
  await pressInLesson(/20 hidden lines/);
  expect(textbox()).toHaveTextContent('z0: a');
});

test.each([undefined, ''])(
  "the previous step's inline code is one click away, with the manifest %j",
  async (manifest) => {
    const app = await openGoal(manifest);
    await app.user.click(within(lesson()).getByText('Earlier code'));
    expect(screen.getByText('Step 1: Colors').parentElement).toHaveTextContent(/Step 1: ColorsThe key is sky\.$/);
    expect(screen.getByText('Step 1: Colors')).toBeVisible();
  },
);

test('a misspelled kind gets its correction', async () => {
  await openGoal();
  const from = editor().state.doc.toString().indexOf('ConfigMap');
  act(() => editor().dispatch({ changes: { from, to: from + 'ConfigMap'.length, insert: 'configmap' } }));
  await pressInLesson('Apply');
  await lessonShows('did you mean "kind: ConfigMap"?');
});
