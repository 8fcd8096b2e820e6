import { expect, test } from 'vitest';
import { cleanText, decodeFile } from './decode-file.ts';

const text = 'kind: Pod\nmetadata: {annotations: {who: 안녕 👋 ½ý}}\n';
const utf8 = (value: string): Buffer => Buffer.from(value);
const utf16 = (value: string): Buffer => Buffer.from(value, 'utf16le');
const KOREAN_ANSI = Uint8Array.of(0xbe, 0xc8, 0xb3, 0xe7);

test.each([
  ['UTF-8', utf8],
  ['UTF-8 with a byte order mark', (value: string) => utf8(`\uFEFF${value}`)],
  ['little-endian UTF-16', (value: string) => utf16(`\uFEFF${value}`)],
  ['big-endian UTF-16', (value: string) => utf16(`\uFEFF${value}`).swap16()],
])('%s is read, also if it really contains U+FFFD or U+FEFF', (_, encode) => {
  for (const value of ['', text, `${text}echo \uFFFD\n\uFEFF`])
    expect(decodeFile(encode(value))).toEqual({ text: value });
});

test.each([
  ['a Korean code page', [utf8('kind: Pod\n# '), KOREAN_ANSI], 'invalidBytes', 2],
  ['invalid bytes after a real U+FFFD', [utf8('\uFFFD\r\n\r# '), KOREAN_ANSI], 'invalidBytes', 3],
  ['a cut-off character that is as long as U+FFFD', [utf8('👋').subarray(0, 3)], 'invalidBytes', 1],
  ['half of a surrogate pair', [utf16('\uFEFFa\n\uD83Db')], 'invalidBytes', 2],
  ['UTF-16 without a mark', [utf16(text)], 'nul', 1],
  ['UTF-16 that was appended to UTF-8', [utf8(text), utf16(text)], 'nul', 3],
  ['two marks', [utf8(`\uFEFF\uFEFF${text}`)], 'extraMark', 1],
  ['two marks in UTF-16', [utf16(`\uFEFF\uFEFF${text}`)], 'extraMark', 1],
  ['the mark of a joined file', [utf8(`\uFEFF---\n${text}`), utf8(`\uFEFF---\n${text}`)], 'extraMark', 4],
])('%s is a problem', (_, parts, cause, line) => {
  expect(decodeFile(Buffer.concat(parts)).problem).toEqual({ cause, line });
});

test("a command's error names the file, the line, the cause and what to do", () => {
  expect(() => cleanText(Buffer.concat([utf8(text), KOREAN_ANSI]), 'app.yaml')).toThrow(
    "app.yaml: Line 3 isn't UTF-8 text. If the file is text, save it as UTF-8. If it's an archive, unpack it.",
  );
});
