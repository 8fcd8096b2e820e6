import diffSequences from '@jest/diff-sequences';

export interface LineEdit {
  readonly sign: ' ' | '-' | '+';
  readonly text: string;
}

const CONTEXT = 3;

/** The lines of both lists, with as few removals and additions as possible. A removal comes before its addition. */
export function lineEdits(before: readonly string[], after: readonly string[]): LineEdit[] {
  const edits: LineEdit[] = [];
  let [i, j] = [0, 0];
  const addCommon = (count: number, beforeAt: number, afterAt: number): void => {
    while (i < beforeAt) edits.push({ sign: '-', text: before[i++]! });
    while (j < afterAt) edits.push({ sign: '+', text: after[j++]! });
    for (; j < afterAt + count; j++) edits.push({ sign: ' ', text: before[i++]! });
  };
  diffSequences(before.length, after.length, (a, b) => before[a] === after[b], addCommon);
  addCommon(0, before.length, after.length);
  return edits;
}

/** `diff -u` of two texts: its hunks, without the file names; empty when they are equal. */
export function unifiedHunks(before: string, after: string): string {
  const edits = lineEdits(linesOf(before), linesOf(after));
  const isShown = (at: number): boolean =>
    at < edits.length && edits.slice(Math.max(0, at - CONTEXT), at + CONTEXT + 1).some(({ sign }) => sign !== ' ');
  let [out, shift] = ['', { '-': 0, '+': 0 }];
  for (let start = 0, end = 0; start < edits.length; start = ++end) {
    while (isShown(end)) end++;
    if (end === start) continue;
    const hunk = edits.slice(start, end);
    const [added, removed] = ['+', '-'].map((wanted) => hunk.filter(({ sign }) => sign === wanted).length);
    const [from, to] = [
      range(start - shift['+'], hunk.length - added),
      range(start - shift['-'], hunk.length - removed),
    ];
    out += `@@ -${from} +${to} @@\n${hunk.map(({ sign, text }) => `${sign}${text}\n`).join('')}`;
    shift = { '-': shift['-'] + removed, '+': shift['+'] + added };
  }
  return out;
}

const linesOf = (text: string): string[] => (text === '' ? [] : text.replace(/\n$/, '').split('\n'));
/** `skipped` is the number of lines before the hunk. */
const range = (skipped: number, count: number): string =>
  count === 1 ? String(skipped + 1) : `${skipped + Math.sign(count)},${count}`;
