// Keeps folded YAML under the key that it belongs to, whatever is typed around it.
import { ChangeSet, type Line, type Text, type Transaction } from '@codemirror/state';

/** From the end of the line before the hidden ones to the end of the last. */
export interface Fold {
  readonly from: number;
  readonly to: number;
}

/** One hidden field or list item, with all that it contains. */
interface Block extends Fold {
  readonly depth: number;
}

const isBlank = ({ text }: Line): boolean => /^\s*(#|$)/.test(text);

/** An item's dash is deeper than its list's key, and less deep than the item's other fields. */
export const depthOf = ({ text }: { readonly text: string }): number =>
  text.startsWith('---') ? -1 : text.search(/\S|$/) + (/^\s*-( |$)/.test(text) ? 1 : 0);

/** The lines with content that start after `from`, up to `to`. */
function linesIn(doc: Text, from: number, to: number): Line[] {
  const first = doc.lineAt(from).number + 1;
  const length = doc.lineAt(to).number - first + 1;
  return Array.from({ length }, (_, at) => doc.line(first + at)).filter((line) => !isBlank(line));
}

function blocksIn(doc: Text, { from, to }: Fold): Block[] {
  const starts: Line[] = [];
  for (const line of linesIn(doc, from, to))
    if (starts.length === 0 || depthOf(line) <= depthOf(starts.at(-1)!)) starts.push(line);
  return starts.map((line, at) => ({
    from: at === 0 ? from : line.from - 1,
    to: (starts[at + 1]?.from ?? to + 1) - 1,
    depth: depthOf(line),
  }));
}

/** Where a block has to be after an edit. Undefined if its parent was deleted or indented, so that it has no place. */
function placeOf(block: Block, fold: Fold, { startState, changes, newDoc }: Transaction): number | undefined {
  const { depth } = block;
  const wasAt = changes.invertedDesc.mapPos(block.from + 1);
  const oldParent =
    linesIn(startState.doc, 0, wasAt).findLast((line) => depthOf(line) < depth) ?? startState.doc.line(1);
  const parent = newDoc.lineAt(changes.mapPos(oldParent.from + oldParent.text.search(/\S|$/) + 1));
  if (isBlank(parent) || depthOf(parent) !== depthOf(oldParent)) return undefined;
  const captor = linesIn(newDoc, parent.to, block.from).find((line) => depthOf(line) < depth);
  if (captor) return captor.from - 1;
  // Deeper lines after the block would become part of it.
  const after = linesIn(newDoc, fold.to, newDoc.length);
  const end = after.findIndex((line) => depthOf(line) <= depth);
  return after[(end < 0 ? after.length : end) - 1]?.to ?? block.from;
}

function joined(folds: readonly Fold[]): Fold[] {
  const all: Fold[] = [];
  for (const { from, to } of folds.toSorted((one, other) => one.from - other.from))
    all.push({ from: all.at(-1)?.to === from ? all.pop()!.from : from, to });
  return all;
}

/**
 * The changes that move hidden lines out of an edit's way, and what is folded after them. `folds` are positions in the
 * edited text. Undefined if nothing has to change.
 */
export function movesAfter(
  edit: Transaction,
  folds: readonly Fold[],
): { changes: ChangeSet; folds: Fold[] } | undefined {
  const doc = edit.newDoc;
  const blocks = folds.flatMap((fold) =>
    blocksIn(doc, fold).map((block) => ({ ...block, at: placeOf(block, fold, edit) })),
  );
  if (blocks.every(({ at, from }) => at === from)) return undefined;
  const moved = blocks.flatMap(({ at, from, to }) => (at === undefined || at === from ? [] : { at, from, to }));
  const changes = ChangeSet.of(
    moved.flatMap(({ at, from, to }) => [
      { from, to },
      { from: at, insert: doc.sliceString(from, to) },
    ]),
    doc.length,
  );
  const lengthOf = (some: readonly Fold[]): number => some.reduce((sum, { from, to }) => sum + to - from, 0);
  const hidden = blocks.flatMap(({ at, from, to }) => {
    if (at === undefined) return [];
    const inserted = moved.filter((one) => one.at < at || (one.at === at && (at === from || one.from < from)));
    const start = at + lengthOf(inserted) - lengthOf(moved.filter((one) => one.to <= at));
    return { from: start, to: start + to - from };
  });
  return { changes, folds: joined(hidden) };
}

/** The hidden blocks whose parent is above the line at an offset. */
export const blocksOwnedAbove = (doc: Text, folds: readonly Fold[], offset: number): Fold[] =>
  folds
    .flatMap((fold) => blocksIn(doc, fold))
    .filter(({ from, depth }) =>
      [doc.lineAt(offset), ...linesIn(doc, offset, from)].every((line) => isBlank(line) || depthOf(line) >= depth),
    );
