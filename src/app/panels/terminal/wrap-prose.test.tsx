import { Terminal } from '@xterm/xterm';
import { expect, test } from 'vitest';
import { SOFT_BREAK, wrapProse } from './wrap-prose.ts';

test.each([
  ['between words', 'Error: exceeded quota\nok', 'Error: |exceeded |quota\nok'],
  ['a word that is longer than a row', 'abcdefghijkl', 'abcdefghij|kl'],
  ['without counting colors', '\u001b[31mnot found\u001b[0m', '\u001b[31mnot found\u001b[0m'],
  ['Korean at two columns a character', '파드가 없습니다', '파드가 |없습니다'],
  ['no row of a table', 'NAME   READY   STATUS', 'NAME   READY   STATUS'],
])('wraps %s', (_, text, expected) => {
  expect(wrapProse(text, 10).replaceAll(SOFT_BREAK, '|')).toBe(expected);
});

test('the rows are one line to xterm, with nothing added, so a wrapped command can be copied', async () => {
  const terminal = new Terminal({ cols: 40, rows: 2 });
  await new Promise<void>((resolve) => terminal.write(wrapProse('kubeadm join --token abc', 12), resolve));
  const rows = [0, 1, 2].map((y) => terminal.buffer.active.getLine(y)!);
  expect(rows.map((row) => row.translateToString(true))).toEqual(['kubeadm ', 'join ', '--token abc']);
  expect(rows.map((row) => row.isWrapped)).toEqual([false, true, true]);
});
