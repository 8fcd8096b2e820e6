import { Decoration, type DecorationSet, type EditorView, ViewPlugin, WidgetType } from '@codemirror/view';
import { labelMask } from '../../kit/names/label-mask.ts';

class Replacement extends WidgetType {
  private readonly text: string;

  constructor(text: string) {
    super();
    this.text = text;
  }

  override eq(other: Replacement): boolean {
    return other.text === this.text;
  }

  toDOM(): HTMLElement {
    return Object.assign(document.createElement('span'), { textContent: this.text });
  }
}

function replacements({ state, viewport: { from, to } }: EditorView): DecorationSet {
  const { text: mask } = labelMask.getState();
  if (!mask) return Decoration.none;
  const ranges = [...state.sliceDoc(from, to).matchAll(mask.pattern)].map(({ 0: found, index }) =>
    Decoration.replace({ widget: new Replacement(mask.replace(found)) }).range(
      from + index,
      from + index + found.length,
    ),
  );
  return Decoration.set(ranges);
}

/** Draws the editor's text through the page's mask. The text itself stays as it is. */
export const maskedText = ViewPlugin.define(
  (view) => ({
    shown: replacements(view),
    update(): void {
      this.shown = replacements(view);
    },
    destroy: labelMask.subscribe(() => view.dispatch()),
  }),
  { decorations: ({ shown }) => shown },
);
