import { expect, test } from 'vitest';
import { fileText } from './file-text.ts';

const text = 'kind: Pod\nmetadata: {annotations: {who: 안녕 👋}}\n';

/** Encodes the text as UTF-16 with a byte order mark, as Notepad and PowerShell do. */
function utf16(bigEndian: boolean): Blob {
  const view = new DataView(new ArrayBuffer(2 * (text.length + 1)));
  [...Array(text.length + 1).keys()].forEach((i) =>
    view.setUint16(2 * i, i === 0 ? 0xfeff : text.charCodeAt(i - 1), !bigEndian),
  );
  return new Blob([view]);
}

test.each([
  ['UTF-8', new Blob([text])],
  ['UTF-8 with a byte-order mark', new Blob(['\uFEFF', text])],
  ['UTF-16, the small end first', utf16(false)],
  ['UTF-16, the big end first', utf16(true)],
])('%s is read as what it says', async (_, file) => {
  expect(await fileText(file)).toEqual({ text });
});

test('of a file in another code page the line is told where that shows', async () => {
  const korean = new Uint8Array([0xbe, 0xc8, 0xb3, 0xe7]);
  expect(await fileText(new Blob(['kind: Pod\n# ', korean, '\n']))).toEqual({ line: 2 });
});
