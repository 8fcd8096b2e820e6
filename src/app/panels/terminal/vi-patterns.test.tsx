import { EditorView } from '@codemirror/view';
import { getCM, Vim } from '@replit/codemirror-vim';
import { fireEvent } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { viKeys } from './vi.ts';

// jsdom has no layout, and the block cursor asks for it.
Range.prototype.getClientRects = () => [] as unknown as DOMRectList;

function openEditor(doc: string) {
  const onCommand = vi.fn();
  const view = new EditorView({
    doc,
    parent: document.body,
    extensions: viKeys({ onCommand, onMode: vi.fn(), promptLabel: '' }),
  });
  onTestFinished(() => view.destroy());
  /** Presses the first key, and enters the rest at its prompt. Returns the cursor's offset. */
  const type = (line: string, key = { key: 'Enter', keyCode: 13 }): number => {
    Vim.handleKey(getCM(view)!, line[0]!, 'user');
    const input = view.dom.querySelector('input');
    if (input) fireEvent.keyDown(input, { ...key, target: { value: line.slice(1) } });
    return view.state.selection.main.head;
  };
  return { view, type, onCommand };
}

// The results are from `vim -Nu NONE`.
test.each([
  ['s/\\(\\w\\+\\): \\(.*\\)/\\2: \\10/', 'a: b', 'b: a0'],
  ['s/a\\|c/[&&]/g', 'abc', '[aa]b[cc]'],
  ['s/a\\{2}/x/', 'aaa', 'xa'],
  ['s/a.\\{-}c/x/', 'abcbc', 'xbc'],
  ['s/\\<web\\>/x/g', 'web webs', 'x webs'],
  ['s/\\v(a|b)+<|c{2}/x/', 'ab cc', 'ab x'],
  ['s/(a+|{b})?/x/', '(a+|{b})?', 'x'],
  ['s/, /\\r/g', 'a, b, c', 'a\nb\nc'],
  ['s#/etc/a#/srv/b#', '/etc/a', '/srv/b'],
  ['s/\\/a/\\/b\\&$1/g', '/a/a', '/b&$1/b&$1'],
  ['s/pod/x/g', 'Pod pod', 'Pod x'],
  ['s/pod\\c/x/g', 'Pod pod', 'x x'],
  ['s/pod/x/gi', 'Pod pod', 'x x'],
  ['s/\\(a\\)\\=b/<\\1>/', 'b', '<>'],
  ['s/$(A)^/x/', '$(A)^', 'x'],
  ['s/a: \\zs\\d\\+\\zeMi/2/', 'a: 10Mi', 'a: 2Mi'],
  ['s/\\(a\\w\\) \\(.*\\)/\\u\\1 \\U\\2\\Ex/', 'ab cd', 'Ab CDx'],
  ['%s/\\s\\+$', 'a \n\nb ', 'a\n\nb'],
  ['%s/^/  /', 'a\nb', '  a\n  b'],
  ['%s/[^/]*$/x/', 'a/b\nc', 'a/x\nx'],
  ['s/[[:digit:].]\\+/x/', 'v1.2', 'vx'],
  ['s/\\Va.*/x/', 'ab a.*', 'ab x'],
  ['s/\\[a]\\-/x/', '[a]-', 'x'],
  ['g/uid\\|time/d', 'uid\ntime\nTime', 'Time'],
  ['v/a\\+/d', 'b\naa', 'aa'],
  ['g/a\\+/s//(&)/', 'aa\nb', '(aa)\nb'],
  ['g#A\\c#s/\\d/&0/', 'a1\nb1', 'a10\nb1'],
])(':%s changes %j as Vim does', (command, before, after) => {
  const { view, type } = openEditor(before);
  type(`:${command}`);
  expect(view.state.doc.toString()).toBe(after);
});

test('searches go both ways, and a canceled one keeps the pattern', () => {
  const { view, type } = openEditor('- f(x) aa b aa');
  expect(['/a\\{2}', 'n', '?f(', '/b\\|z'].map((line) => type(line))).toEqual([7, 12, 2, 10]);
  type('/f', { key: 'Escape', keyCode: 27 });
  expect([type('0'), type('n')]).toEqual([0, 10]);
  type('/z+');
  expect(view.dom.querySelector('.cm-vim-message')!.textContent).toBe('No match found');
});

test('the history has what was typed', () => {
  const { view, type } = openEditor('a');
  type(':s/a\\+/&/');
  type(':', { key: 'ArrowUp', keyCode: 38 });
  expect(view.dom.querySelector('input')!.value).toBe('s/a\\+/&/');
});

test.each([':s/\\(a/b/', '/a\\@='])('%s is reported and changes nothing', (line) => {
  const { view, type, onCommand } = openEditor('a');
  type(line);
  expect([view.state.doc.toString(), onCommand.mock.calls]).toEqual(['a', [['invalid-pattern']]]);
});
