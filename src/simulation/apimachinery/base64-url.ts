const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';

/** Encodes a string's UTF-8 bytes as base64url without padding. Source: Go's encoding/base64, RawURLEncoding. */
export function encodeBase64Url(text: string): string {
  const bytes = unescape8(encodeURIComponent(text));
  let result = '';
  for (let i = 0; i < bytes.length; i += 3) {
    const [a, b, c] = [bytes[i], bytes[i + 1] ?? 0, bytes[i + 2] ?? 0];
    const four =
      ALPHABET[a >> 2] + ALPHABET[((a & 3) << 4) | (b >> 4)] + ALPHABET[((b & 15) << 2) | (c >> 6)] + ALPHABET[c & 63];
    result += four.slice(0, Math.min(4, bytes.length - i + 1));
  }
  return result;
}

/** Returns the decoded text, or the offset of the first illegal character. */
export function decodeBase64Url(text: string): string | { readonly illegalAt: number } {
  const bytes: number[] = [];
  let [bits, count] = [0, 0];
  for (let i = 0; i < text.length; i++) {
    const value = ALPHABET.indexOf(text[i]);
    if (value < 0) return { illegalAt: i };
    bits = (bits << 6) | value;
    count += 6;
    if (count < 8) continue;
    count -= 8;
    bytes.push((bits >> count) & 0xff);
  }
  if (text.length % 4 === 1) return { illegalAt: text.length };
  try {
    return decodeURIComponent(bytes.map((byte) => `%${byte.toString(16).padStart(2, '0')}`).join(''));
  } catch {
    return bytes.map((byte) => String.fromCharCode(byte)).join('');
  }
}

/** Converts percent-encoded text such as '%C3%A9' to bytes. */
function unescape8(escaped: string): number[] {
  const bytes: number[] = [];
  for (let i = 0; i < escaped.length; i++) {
    if (escaped[i] !== '%') bytes.push(escaped.charCodeAt(i));
    else {
      bytes.push(Number.parseInt(escaped.slice(i + 1, i + 3), 16));
      i += 2;
    }
  }
  return bytes;
}
