import { fromBase64, toBase64 } from '@exodus/bytes/base64.js';
import { bytesOfContent, contentOf } from './binary.ts';

export const encodeBase64 = (content: string): string => toBase64(bytesOfContent(content));

/** Decodes base64 or base64url, and skips other characters. Like Go, it ignores the unused bits of the last digit. */
export function bytesOfBase64(text: string): Uint8Array {
  const digits = text.replace(/[^\w+/-]+/g, '').replace(/[-_]/g, (digit) => (digit === '-' ? '+' : '/'));
  return fromBase64(digits + 'AAA'.slice((digits.length + 3) % 4)).subarray(0, Math.floor((digits.length * 3) / 4));
}

export const decodeBase64 = (text: string): string => contentOf(bytesOfBase64(text));

export const pemOf = (label: string, content: string): string =>
  `-----BEGIN ${label}-----\n${encodeBase64(content).replace(/.{1,64}/g, '$&\n')}-----END ${label}-----\n`;
