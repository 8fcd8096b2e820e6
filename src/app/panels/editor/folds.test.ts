import { indentLess } from '@codemirror/commands';
import { foldedRanges } from '@codemirror/language';
import { EditorState, Transaction } from '@codemirror/state';
import { expect, test } from 'vitest';
import { foldRanges } from './folds.ts';

const shown = 'kind: Pod\nspec:\n  containers:\n  - name: a\n    probe:\n      port: 80';
const [inContainer, inSpec] = ['\n    resources:\n      cpu: 1\n    tty: true', '\n  priority: 5'];
const hidden = inContainer + inSpec;

const opened = () =>
  EditorState.create({ extensions: foldRanges((text) => [{ from: shown.length, to: text.length }], String) }).update({
    changes: { from: 0, insert: shown + hidden },
    selection: { anchor: shown.length },
    annotations: Transaction.remote.of(true),
  }).state;

const typed = (parts: Iterable<string>) =>
  [...parts].reduce((state, part) => state.update(state.replaceSelection(part)).state, opened());

function read(state: EditorState) {
  let [visible, at] = ['', 0];
  foldedRanges(state).between(0, state.doc.length, (from, to) => {
    [visible, at] = [visible + state.sliceDoc(at, from), to];
  });
  return { visible: visible + state.sliceDoc(at), whole: state.doc.toString() };
}

test.each([
  ['\n  affinity:\n    zone: a', `${inContainer}\n  affinity:\n    zone: a${inSpec}`],
  ['\n  - name: b', `${inContainer}\n  - name: b${inSpec}`],
  ['\n      path: /', `\n      path: /${hidden}`],
  ['\n    stdin: true\nstatus:\n  phase: x', `\n    stdin: true${hidden}\nstatus:\n  phase: x`],
])('folded lines keep their parents when %j is typed or pasted', (text, whole) => {
  const expected = { visible: shown + text, whole: shown + whole };
  expect([read(typed(text)), read(typed([text]))]).toEqual([expected, expected]);
});

test("a line that is indented later doesn't join a folded field", () => {
  const state = typed('\npath: /');
  const indented = state.update({ changes: { from: state.doc.toString().indexOf('path'), insert: '      ' } }).state;
  expect(read(indented)).toEqual(read(typed('\n      path: /')));
});

test('lines unfold when their parent is deleted', () => {
  const from = shown.indexOf('\n  - name');
  const { state } = opened().update({ changes: { from, to: shown.indexOf('\n    probe') } });
  expect(read(state).visible).toContain('resources');
});

test("selecting a line doesn't select the lines that are folded behind it", () => {
  const { state } = opened().update({ selection: { anchor: shown.length - 2, head: shown.length + hidden.length } });
  expect(state.selection.main.to).toBe(shown.length);
});

test('Shift+Tab on a pasted block leaves the folded lines behind it alone', () => {
  let state = typed(['\n    affinity:\n      zone: a']);
  state = state.update({ selection: { anchor: shown.length + 1, head: state.doc.length } }).state;
  indentLess({ state, dispatch: (change) => (state = change.state) });
  expect(read(state)).toEqual(read(typed('\n  affinity:\n    zone: a')));
});
