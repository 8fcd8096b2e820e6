const escapes = new Map([
  ['<', '\\u003c'],
  ['>', '\\u003e'],
  ['&', '\\u0026'],
  ['\u2028', '\\u2028'],
  ['\u2029', '\\u2029'],
]);

/** Escapes the HTML-sensitive characters in JSON, as Go's encoder does. */
export const goEscaped = (json: string): string => json.replace(/[<>&\u2028\u2029]/g, (rune) => escapes.get(rune)!);
