import { type Cursor, END, isBlank, isBreak, isGap } from './cursor.ts';

const isNameChar = (char: string | undefined): boolean => char !== undefined && /[0-9A-Za-z_-]/.test(char);
const isUriChar = (char: string | undefined): boolean =>
  char !== undefined && /[0-9A-Za-z_\-;/?:@&=+$.!~*'()%,[\]]/.test(char);

/** Reads the name after `&` or `*`. */
export function anchorName(cursor: Cursor): string {
  const start = cursor.offset;
  cursor.skip();
  const name = nameAt(cursor);
  if (name === '' || !(isGap(cursor.code()) || /[?:,\]}%@`]/.test(cursor.text[cursor.offset]!)))
    cursor.fail('did not find expected alphabetic or numeric character', start);
  return name;
}

function nameAt(cursor: Cursor): string {
  const from = cursor.offset;
  while (isNameChar(cursor.text[cursor.offset])) cursor.skip();
  return cursor.text.slice(from, cursor.offset);
}

interface TagName {
  readonly handle: string;
  readonly text: string;
}

/** `!!int`, `!point`, `!e!point` or `!<tag:yaml.org,2002:int>`. */
export function tagName(cursor: Cursor): TagName {
  const start = cursor.offset;
  const tag = cursor.is('<', 1) ? writtenOut(cursor, start) : shortTag(cursor, start);
  if (!isGap(cursor.code())) cursor.fail('did not find expected whitespace or line break', start);
  return tag;
}

function writtenOut(cursor: Cursor, start: number): TagName {
  cursor.skip(2);
  const text = uri(cursor, start);
  if (!cursor.is('>')) cursor.fail("did not find the expected '>'", start);
  cursor.skip();
  return { handle: '', text };
}

function shortTag(cursor: Cursor, start: number): TagName {
  const [handle = '!'] = /^![0-9A-Za-z_-]*!/.exec(cursor.text.slice(cursor.offset, cursor.offset + 1024)) ?? [];
  cursor.skip(handle.length);
  if (handle === '!' && !isUriChar(cursor.text[cursor.offset])) return { handle: '', text: '!' };
  return { handle, text: uri(cursor, start) };
}

function uri(cursor: Cursor, start: number): string {
  const from = cursor.offset;
  while (isUriChar(cursor.text[cursor.offset])) cursor.skip();
  if (cursor.offset === from) cursor.fail('did not find expected tag URI', start);
  const text = cursor.text.slice(from, cursor.offset);
  try {
    return decodeURIComponent(text);
  } catch {
    return cursor.fail('did not find URI escaped octet', start);
  }
}

/** Reads a directive such as `%YAML 1.1` or `%TAG !e! tag:example.com,2000:` and returns its words. */
export function directive(cursor: Cursor): readonly string[] {
  const start = cursor.offset;
  cursor.skip();
  const name = nameAt(cursor);
  if (name === '') cursor.fail('could not find expected directive name', start);
  if (!isGap(cursor.code())) cursor.fail('found unexpected non-alphabetical character', start);
  if (name !== 'YAML' && name !== 'TAG') cursor.fail('found unknown directive name', start);
  const words = [name];
  for (cursor.skipBlanks(); !isGap(cursor.code()) && !cursor.is('#'); cursor.skipBlanks()) {
    const from = cursor.offset;
    while (!isGap(cursor.code())) cursor.skip();
    words.push(cursor.text.slice(from, cursor.offset));
  }
  checkWords(cursor, words, start);
  while (!isBreak(cursor.code()) && cursor.code() !== END) cursor.skip();
  return words;
}

function checkWords(cursor: Cursor, [name, ...words]: readonly string[], start: number): void {
  if (name === 'YAML' && !/^\d/.test(words[0] ?? '')) cursor.fail('did not find expected version number', start);
  if (name === 'YAML' && !/^\d+\.\d+$/.test(words[0]!))
    cursor.fail("did not find expected digit or '.' character", start);
  if (name === 'TAG' && !/^!([0-9A-Za-z_-]*!)?$/.test(words[0] ?? '')) cursor.fail("did not find expected '!'", start);
  if (name === 'TAG' && ![...(words[1] ?? '')].every(isUriChar))
    cursor.fail('did not find expected whitespace or line break', start);
  if (words.length > (name === 'YAML' ? 1 : 2) || isBlank(cursor.code()))
    cursor.fail('did not find expected comment or line break', start);
}
