import { codeFolding, foldedRanges, foldEffect, foldState, unfoldCode, unfoldEffect } from '@codemirror/language';
import { EditorState, Prec, Transaction, type Extension } from '@codemirror/state';
import { Decoration, EditorView, keymap, WidgetType } from '@codemirror/view';
import { blocksOwnedAbove, type Fold, movesAfter } from './folded-blocks.ts';

function foldsIn(state: EditorState): Fold[] {
  const folds: Fold[] = [];
  foldedRanges(state).between(0, state.doc.length, (from, to) => void folds.push({ from, to }));
  return folds;
}

/** Behind a fold, typing would change a hidden line. The cursor goes to the end of the visible text instead. */
const cursorInSight = EditorState.transactionFilter.of((change) => {
  const { selection, startState, docChanged } = change;
  if (docChanged || !selection) return change;
  const { main } = selection;
  // A triple click also selects the line break.
  const isBehind = ({ from, to }: Fold): boolean =>
    main.empty ? main.to === to : [to, to + 1].includes(main.to) && startState.doc.lineAt(main.from).to === from;
  const fold = foldsIn(startState).find(isBehind);
  return fold ? [change, { selection: { anchor: Math.min(main.from, fold.from), head: fold.from } }] : change;
});

/** Hidden lines in a selection are indented only together with their parent. */
const indentsVisible = EditorState.changeFilter.of((edit) => {
  if (!edit.isUserEvent('input.indent') && !edit.isUserEvent('delete.dedent')) return true;
  const { doc, selection } = edit.startState;
  return blocksOwnedAbove(doc, foldsIn(edit.startState), selection.main.from).flatMap(({ from, to }) => [from, to]);
});

const foldsKeepMeaning = EditorState.transactionFilter.of((edit) => {
  const moves = edit.docChanged && !edit.annotation(Transaction.remote) && movesAfter(edit, foldsIn(edit.state));
  if (!moves) return edit;
  const { changes, folds } = moves;
  const stale = foldsIn(edit.startState.update({ changes: edit.changes.compose(changes), filter: false }).state);
  const effects = [...stale.map((fold) => unfoldEffect.of(fold)), ...folds.map((fold) => foldEffect.of(fold))];
  return [edit, { changes, effects, sequential: true }];
});

/** A button that stands in for hidden lines, indented like the first of them. */
class FoldRow extends WidgetType {
  private readonly text: string;

  constructor(text: string) {
    super();
    this.text = text;
  }

  override eq({ text }: FoldRow): boolean {
    return text === this.text;
  }

  toDOM(view: EditorView): HTMLElement {
    const row = Object.assign(document.createElement('button'), { className: 'editor__fold', textContent: this.text });
    row.onclick = () => {
      const fold = foldsIn(view.state).find(({ to }) => to === view.posAtDOM(row))!;
      view.dispatch({ effects: unfoldEffect.of(fold), selection: { anchor: fold.from + 1 } });
      view.focus();
    };
    return row;
  }
}

/**
 * Folds ranges of each text that a `YamlEditor` is given. A range starts at the end of a visible line. Its row, a
 * search or the right arrow key unfolds it.
 */
export const foldRanges = (rangesOf: (text: string) => Fold[], labelOf: (lines: number) => string): Extension => [
  codeFolding({ placeholderDOM: () => document.createElement('span') }),
  EditorView.decorations.compute([foldState], (state) => {
    const rows = foldsIn(state).map(({ from, to }) => {
      const hidden = state.sliceDoc(from, to).split('\n').slice(1);
      const widget = new FoldRow(/^ */.exec(hidden[0] ?? '')![0] + labelOf(hidden.length));
      return Decoration.widget({ widget, block: true, side: 2 }).range(to);
    });
    return Decoration.set(rows, true);
  }),
  cursorInSight,
  indentsVisible,
  foldsKeepMeaning,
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
