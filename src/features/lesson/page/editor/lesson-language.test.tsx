import { ensureSyntaxTree } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import { EditorView, runScopeHandlers } from '@codemirror/view';
import { expect, onTestFinished, test } from 'vitest';
import { lessonLanguage } from './lesson-language.ts';

test.each([
  ['step', true],
  ['yaml', true],
  ['yaml title', true],
  ['sh', false],
])('a block marked "%s" is parsed as YAML: %s', (info, isYaml) => {
  const doc = `---\nid: a\n---\n\n\`\`\`${info}\nname: web\n\`\`\`\n`;
  const tree = ensureSyntaxTree(EditorState.create({ doc, extensions: lessonLanguage }), doc.length, 10_000)!;
  expect(tree.resolveInner(doc.indexOf('name'), 1).parent?.name === 'Key').toBe(isYaml);
});

test('Enter continues a list', () => {
  const doc = '---\nid: a\n---\n\n- one';
  const view = new EditorView({ doc, selection: { anchor: doc.length }, extensions: lessonLanguage });
  onTestFinished(() => view.destroy());
  ensureSyntaxTree(view.state, doc.length, 10_000);
  view.dispatch({});
  runScopeHandlers(view, new KeyboardEvent('keydown', { key: 'Enter' }), 'editor');
  expect(view.state.doc.toString()).toBe(`${doc}\n- `);
});
