import { forEachDiagnostic } from '@codemirror/lint';
import { EditorView } from '@codemirror/view';
import { act, cleanup, render } from '@testing-library/react';
import { afterEach, expect, test, vi } from 'vitest';
import { YamlEditor, type YamlEditorProps } from './YamlEditor.tsx';

afterEach(() => (cleanup(), vi.useRealTimers()));

function open(text: string, props: Partial<YamlEditorProps> = {}): EditorView {
  const { container } = render(
    <YamlEditor label="YAML" text={text} onChange={vi.fn()} onSubmit={vi.fn()} {...props} />,
  );
  return EditorView.findFromDOM(container)!;
}

function marksOf({ state }: EditorView): string[] {
  const marks: string[] = [];
  forEachDiagnostic(state, ({ severity }, from, to) =>
    marks.push(`${state.doc.lineAt(from).number} ${state.sliceDoc(from, to)} ${severity}`),
  );
  return marks;
}

test('both lines of a repeated key are marked while the user types', () => {
  const view = open('a: 1\n---\nb: 1\n');
  expect(marksOf(view)).toEqual([]);
  act(() => view.dispatch({ changes: { from: view.state.doc.length, insert: '"b": 2' } }));
  expect(marksOf(view)).toEqual(['3 b warning', '4 "b" warning']);
  act(() => view.dispatch({ changes: { from: view.state.doc.length - 4, insert: 'c' } }));
  expect(marksOf(view)).toEqual([]);
});

test("a line with the caller's mark gets no second one", () => {
  const view = open('a: 1\na: 2', { problems: [{ from: 5, to: 9, message: 'Twice' }] });
  expect(marksOf(view)).toEqual(['1 a warning', '2 a: 2 error']);
});

test('only the parts that are YAML are marked', () => {
  expect(marksOf(open('a: 1\na: 2', { yamlParts: null }))).toEqual([]);
  const view = open('a: 1\na: 2\n<\nb: 1\nb: 2\n>', { yamlParts: /(?<=<\n)[^>]+/g });
  expect(marksOf(view)).toEqual(['4 b warning', '5 b warning']);
});

test('a long text is parsed only after a pause', () => {
  vi.useFakeTimers();
  const view = open(`a: ${'x'.repeat(30_000)}\na: 2`);
  expect(marksOf(view)).toEqual([]);
  act(() => void vi.advanceTimersByTime(500));
  expect(marksOf(view)).toEqual(['1 a warning', '2 a warning']);
});
