/** The width of a character of 12 px monospace text, in pixels. */
export const MONO_WIDTH = 7.2;

/** The widths of Inter's semibold letters in ems, measured in Chromium. Each group has that of its widest letter. */
const LETTER_WIDTHS: readonly (readonly [string, number])[] = [
  [' ijl', 0.265],
  ["I!,.:;·'t", 0.355],
  ['|()[]/fr', 0.405],
  ['1{}-_', 0.475],
  ['?sLakxz7JcFevy', 0.59],
  ['5Ehnou2bdpqg', 0.625],
  ['KYDXAVCUGHNOQ', 0.76],
  ['wm', 0.9],
  ['MW%@…', 1],
];

const OTHER_WIDTH = 0.66;

/** In pixels, at 12 px. CJK characters and emoji are square. */
function letterWidth(letter: string, bold: boolean, mono: boolean): number {
  if (letter >= '\u1100' && letter !== '…') return 12;
  if (mono) return MONO_WIDTH;
  return (LETTER_WIDTHS.find(([letters]) => letters.includes(letter))?.[1] ?? OTHER_WIDTH) * (bold ? 12 : 11.6);
}

/** A text's width in pixels, at most a few percent too large, for layouts that run without a font to measure with. */
export const textWidth = (text: string, { size = 12, bold = true, mono = false } = {}): number =>
  [...text].reduce((sum, letter) => sum + letterWidth(letter, bold, mono), 0) * (size / 12);
