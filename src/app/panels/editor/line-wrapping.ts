import type { Extension } from '@codemirror/state';
import { Decoration, EditorView, MatchDecorator, ViewPlugin, type ViewUpdate } from '@codemirror/view';

const MAX_HANG = 24;

const indents = new MatchDecorator({
  regexp: /^[ -]+/g,
  decorate: (add, from, to) => {
    const hang = Math.min(MAX_HANG, to - from + 2);
    const style = `border-left: ${hang}ch solid transparent; text-indent: -${hang}ch`;
    add(from, from, Decoration.line({ attributes: { style } }));
  },
});

/** Wraps long lines of YAML with a hanging indent, so that their rest doesn't look like a top-level field. */
export const lineWrapping: Extension = [
  EditorView.lineWrapping,
  ViewPlugin.define(
    (view) => ({
      lines: indents.createDeco(view),
      update({ docChanged, viewportChanged }: ViewUpdate): void {
        if (docChanged || viewportChanged) this.lines = indents.createDeco(view);
      },
    }),
    { decorations: ({ lines }) => lines },
  ),
];
