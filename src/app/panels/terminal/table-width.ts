/** Matches a table row. Columns are separated by two or more spaces, unlike words in prose. */
const ROW = /\S {2,}\S.* {2,}\S/;
/** An event, or another row that ends with a sentence. Its end matters most, so it wraps like prose. */
const MESSAGE = / {2}(Normal|Warning) {2}|( \S+){5}$/;
/** Output meant for reading is never wider than this. */
const MOST_COLUMNS = 400;
const COLOURS = /\u001b\[[\d;]*m/g;

/** Returns the width of the widest table in the text in columns, or 0 if there is none. Table rows must not wrap. */
export function tableWidth(text: string): number {
  let width = 0;
  for (const line of text.split('\n')) {
    const shown = line.replace(COLOURS, '').trimEnd();
    if (shown.length > width && ROW.test(shown) && !MESSAGE.test(shown)) width = shown.length;
  }
  return Math.min(MOST_COLUMNS, width);
}
