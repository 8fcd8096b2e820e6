// Sentences nest, and only the finished block shows whether a value is in a code span. Until then, private-use characters
// stand in for the punctuation in users' text.
const STAND_INS = 0xf0000;
const STAND_IN = /[\u{f0021}-\u{f007e}]/gu;
/** This punctuation can start inline markup, an autolink or a block. An underscore inside a word can't. */
const MARKUP = /[\\`*[\]<>&|~#$@]|(?<![a-z\d])_|_(?![a-z\d])|:(?=\/\/)|(?<=www)\.|^[-+]|(?<=^\d+)[.)](?!\S)/gi;

/** Marks users' text, so that `escaped` keeps it on one line and shows it literally. Marking it twice changes nothing. */
export const literal = (text: string): string =>
  text
    .replace(/[\s\p{Cc}\p{Bidi_Control}]+/gu, ' ')
    .trim()
    .replace(MARKUP, (sign) => String.fromCodePoint(STAND_INS + sign.charCodeAt(0)));

const restored = (text: string, prefix: string): string =>
  text.replace(STAND_IN, (standIn) => prefix + String.fromCodePoint(standIn.codePointAt(0)! - STAND_INS));

/** Returns a run of backticks that is longer than any in the code. */
const delimiterFor = (code: string, shortest: string): string =>
  (code.match(/`+/g) ?? []).reduce((longest, run) => (run.length < longest.length ? longest : `${run}\``), shortest);

function codeSpan(code: string): string {
  const ticks = delimiterFor(code, '`');
  return [ticks, code || ' ', ticks].join(ticks.length > 1 ? ' ' : '');
}

export function fenced(language: string, code: string): string[] {
  const fence = delimiterFor(code, '```');
  return code ? [`${fence}${language}\n${code}\n${fence}`] : [];
}

/** Finishes a block of Markdown by escaping what `literal` marked in it. */
export function escaped(block: string): string {
  if (block.startsWith('```')) return block;
  const parts = block.split('`');
  return parts.map((part, index) => (index % 2 ? codeSpan(restored(part, '')) : restored(part, '\\'))).join('');
}
