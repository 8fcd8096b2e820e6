import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { bytesOfBase64, decodeBase64, encodeBase64 } from './base64.ts';
import {
  bytesOfContent,
  contentOf,
  contentOfStored,
  joinBytes,
  readableText,
  splitBytes,
  storedText,
} from './binary.ts';

const text = fc.oneof(fc.string({ unit: 'binary' }), fc.constantFrom('\ufeff', '\ufffd', '💩', 'é\0'));
const data = fc
  .array(
    fc.oneof(
      fc.uint8Array(),
      text.map((one) => Buffer.from(one)),
    ),
    { maxLength: 3 },
  )
  .map((parts) => Buffer.concat(parts));
const options = { seed: 1, numRuns: 500 };
const hex = (content: string): string => Buffer.from(bytesOfContent(content)).toString('hex');

test('content keeps every byte, in a file, in base64 and in a command', async () => {
  const property = fc.property(data, (bytes) => {
    const content = contentOf(bytes);
    expect(hex(content)).toBe(bytes.toString('hex'));
    expect(readableText(content)).toBe(bytes.toString());
    expect(encodeBase64(content)).toBe(bytes.toString('base64'));
    expect(decodeBase64(bytes.toString('base64url'))).toBe(content);
    expect(contentOfStored(JSON.parse(JSON.stringify(storedText(content))))).toBe(content);
  });
  await fc.assert(property, options);
});

test('content can be cut at any byte and concatenated again', async () => {
  const property = fc.property(data, fc.nat(20), (bytes, at) => {
    const [head, tail] = [contentOf(bytes.subarray(0, at)), contentOf(bytes.subarray(at))];
    expect(joinBytes(splitBytes(contentOf(bytes)).slice(0, at))).toBe(head);
    expect(joinBytes(head + tail)).toBe(contentOf(bytes));
  });
  await fc.assert(property, options);
});

test.each([
  ['\x1f\x8b\x08\xe9', '1f8b08e9'],
  ['café', '636166c3a9'],
  ['\0한', '00ed959c'],
  ['\0\xc3\xa9', '00c383c2a9'],
])('the stored file %j has the bytes %s', (stored, bytes) => expect(hex(contentOfStored(stored))).toBe(bytes));

test('base64 may have line breaks and unused bits', () => {
  expect([...bytesOfBase64('QU\nJ=')]).toEqual([0x41, 0x42]);
});
