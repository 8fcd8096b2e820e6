export const objectTarget = (key: string) => ({ kind: 'object', key }) as const;

/** A text as one line, cut to a length that is cheap to measure. */
export const oneLine = (text: string): string =>
  text.trim().slice(0, 80).replaceAll(/\s+/g, ' ') + (text.trim().length > 80 ? '…' : '');

/** A Secret's value as UTF-8 text. Invalid base64 is returned as it is. */
export function decode(base64: string): string {
  try {
    return new TextDecoder().decode(Uint8Array.from(atob(base64), (letter) => letter.codePointAt(0)!));
  } catch {
    return base64;
  }
}
