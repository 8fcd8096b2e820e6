import { yaml } from '@codemirror/lang-yaml';
import { getIndentation, IndentContext } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import { expect, test } from 'vitest';
import { indentation } from './indentation.ts';

test.each([
  ['spec:', 2],
  ['args:\n- |\n  while true; do\n      date', 6],
])('Enter after %j indents by %i', (doc, spaces) => {
  const state = EditorState.create({ doc, extensions: [yaml(), indentation] });
  expect(getIndentation(new IndentContext(state, { simulateBreak: doc.length }), doc.length)).toBe(spaces);
});
