const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const UNREADABLE = '\ufffd';

/**
 * Decodes a `!!binary` scalar, replacing each byte that isn't valid UTF-8 with U+FFFD. Returns undefined for invalid
 * base64.
 */
export function binaryText(encoded: string): string | undefined {
  const digits = encoded.replace(/[\r\n]/g, '');
  if (digits.length % 4 !== 0 || !/^[A-Za-z0-9+/]*={0,2}$/.test(digits)) return undefined;
  let [bits, count, percent] = [0, 0, ''];
  for (const digit of digits.replace(/=+$/, '')) {
    bits = ((bits << 6) | ALPHABET.indexOf(digit)) & 0xffff;
    count += 6;
    if (count < 8) continue;
    count -= 8;
    percent += `%${((bits >> count) & 0xff).toString(16).padStart(2, '0')}`;
  }
  return fromPercent(percent);
}

/** Decodes percent-encoded UTF-8 such as `%c3%a9`, with a replacement character for each invalid byte. */
function fromPercent(text: string): string {
  return text.replace(/(%[0-7].)+|%[cd].%[89ab].|%e.(%[89ab].){2}|%f[0-4](%[89ab].){3}|%../g, (part) => {
    try {
      return decodeURIComponent(part);
    } catch {
      return UNREADABLE.repeat(part.length / 3);
    }
  });
}
