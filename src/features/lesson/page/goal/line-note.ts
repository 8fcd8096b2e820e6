import { foldedRanges, unfoldEffect } from '@codemirror/language';
import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView, WidgetType, type DecorationSet } from '@codemirror/view';

class Note extends WidgetType {
  private readonly text: string;

  constructor(text: string) {
    super();
    this.text = text;
  }

  toDOM(): HTMLElement {
    // Screen readers get the same sentence from the alert below the editor.
    const note = Object.assign(document.createElement('div'), { className: 'goal-manifest__note', ariaHidden: 'true' });
    const code = (textContent: string): HTMLElement => Object.assign(document.createElement('code'), { textContent });
    note.append(...this.text.split('`').map((part, at) => (at % 2 === 1 ? code(part) : part)));
    return note;
  }
}

const setNote = StateEffect.define<DecorationSet>();

/** Lets an editor show one sentence under one of its lines. */
export const lineNote = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (note, { effects, changes }) => effects.find((one) => one.is(setNote))?.value ?? note.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});

/** Shows `text` under the line at an offset, which it unfolds and scrolls to. An empty text removes the note. */
export function showNote(view: EditorView, offset: number, text: string): void {
  if (text === '') return view.dispatch({ effects: setNote.of(Decoration.none) });
  const at = Math.min(offset, view.state.doc.length);
  foldedRanges(view.state).between(at, at, (from, to) => {
    if (from < at) view.dispatch({ effects: unfoldEffect.of({ from, to }) });
  });
  const note = Decoration.widget({ widget: new Note(text), block: true, side: 1 }).range(view.lineBlockAt(at).to);
  view.dispatch({ effects: setNote.of(Decoration.set(note)) });
  view.requestMeasure({
    read: () => ({ line: view.lineBlockAt(Math.min(at, view.state.doc.length)), height: view.scrollDOM.clientHeight }),
    write: ({ line, height }) => {
      const { scrollDOM, defaultLineHeight } = view;
      scrollDOM.scrollTop = Math.min(line.top, Math.max(scrollDOM.scrollTop, line.bottom + defaultLineHeight - height));
    },
  });
}
