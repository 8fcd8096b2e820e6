import { expect, test } from 'vitest';
import { bytesOfContent } from '../../../../simulation/cluster/api.ts';
import { inputDecoder } from './input.ts';

function decode(bytes: Buffer, size: number): string {
  const heard: (string | null)[] = [];
  const take = inputDecoder((data) => heard.push(data));
  for (let at = 0; at < bytes.length; at += size) take(bytes.subarray(at, at + size));
  take(null);
  expect(heard.pop()).toBeNull();
  return heard.join('');
}

test.each([1, 2, 3, 5, 1_000])('input in chunks of %d bytes keeps its text and its bytes', (size) => {
  expect(decode(Buffer.from('é한글 😀!'), size)).toBe('é한글 😀!');
  const binary = Buffer.from([...Array(256).keys(), 0xc3, 0x41, 0xf0, 0x9f]);
  expect(Buffer.from(bytesOfContent(decode(binary, size)))).toEqual(binary);
});
