/** One character for each UTF-8 byte, which is what Go's strings count. A lone surrogate becomes `?`. */
export const byteString = (text: string): string =>
  text.replace(/[^\0-\x7f]+/g, (run) =>
    encodeURIComponent(run.replace(/\p{Cs}/gu, '?')).replace(/%(..)/g, (_, hex: string) =>
      String.fromCharCode(parseInt(hex, 16)),
    ),
  );

/** The length of a text in UTF-8 bytes. */
export function utf8Length(text: string): number {
  let bytes = text.length;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    // Each half of a surrogate pair accounts for two of the pair's four bytes.
    if (code > 0x7ff) bytes += code >= 0xd800 && code < 0xe000 ? 1 : 2;
    else if (code > 0x7f) bytes += 1;
  }
  return bytes;
}

/** Whether each character could be one byte. */
export const fitsBytes = (content: string): boolean => !/[\u0100-\uffff]/.test(content);

/** Whether a string seems to hold one byte in each character, because it has control characters that text doesn't. */
export const looksBinary = (content: string): boolean =>
  /[^\t-\r\x1b -\x7e\xa0-\xff]/.test(content) && fitsBytes(content);
