import { codeFolding, foldedRanges, foldEffect, unfoldCode, unfoldEffect } from '@codemirror/language';
import { EditorState, Prec, Transaction, type Extension } from '@codemirror/state';
import { keymap } from '@codemirror/view';

interface Range {
  readonly from: number;
  readonly to: number;
}

function foldsIn(state: EditorState): Range[] {
  const folds: Range[] = [];
  foldedRanges(state).between(0, state.doc.length, (from, to) => void folds.push({ from, to }));
  return folds;
}

/** Behind a fold's label, typing would change a hidden line. The cursor goes to the end of the visible text instead. */
const cursorInSight = EditorState.transactionFilter.of((change) => {
  const { selection, startState, docChanged } = change;
  const fold = !docChanged && selection?.main.empty && foldsIn(startState).find(({ to }) => to === selection.main.head);
  if (!fold) return change;
  return [change, { selection: { anchor: fold.from } }];
});

/**
 * Folds ranges of each text that a `YamlEditor` is given. A range starts at the end of a visible line. A click, a
 * search or the right arrow key unfolds it.
 */
export const foldRanges = (rangesOf: (text: string) => Range[], labelOf: (lines: number) => string): Extension => [
  codeFolding({
    preparePlaceholder: ({ doc }, { from, to }) => doc.lineAt(to).number - doc.lineAt(from).number,
    placeholderDOM: (_view, onclick, lines: number) =>
      Object.assign(document.createElement('span'), {
        className: 'editor__fold',
        textContent: labelOf(lines),
        onclick,
      }),
  }),
  cursorInSight,
  Prec.high(
    keymap.of([
      {
        key: 'ArrowRight',
        run: (view) =>
          foldsIn(view.state).some(({ from }) => from === view.state.selection.main.head) && unfoldCode(view),
      },
    ]),
  ),
  EditorState.transactionExtender.of((change) => {
    if (!change.annotation(Transaction.remote)) return null;
    const unfolds = foldsIn(change.state).map((range) => unfoldEffect.of(range));
    return { effects: [...unfolds, ...rangesOf(change.newDoc.toString()).map((range) => foldEffect.of(range))] };
  }),
];
