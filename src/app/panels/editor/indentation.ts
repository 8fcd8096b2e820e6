import { ensureSyntaxTree, indentService } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';

/** The editor itself parses for only 20 ms at a time, so on a busy computer its tree can end before the cursor. */
const PARSE_LIMIT_MS = 1_000;

/** Indents the line after a key without a value, and a script's new line like the one before. */
export const indentation: Extension = indentService.of((context, position) => {
  if (context.simulatedBreak !== position) return undefined;
  if (
    ensureSyntaxTree(context.state, position, PARSE_LIMIT_MS)?.resolveInner(position, -1).name === 'BlockLiteralContent'
  )
    return context.lineIndent(position, -1);
  const lead = /^([ -]*)[\w./-]+: *$/.exec(context.lineAt(position, -1).text)?.[1];
  return lead === undefined ? undefined : lead.length + context.unit;
});

/** Indents all lines of a pasted example like its first one. */
export const indentedPaste: Extension = EditorView.clipboardInputFilter.of((text, { doc, selection }) => {
  const { from } = selection.main;
  const lead = doc.sliceString(doc.lineAt(from).from, from);
  // Lines that were copied from the manifest itself already have their indentation.
  const isOutdented = /^\S/.test(text) && !doc.toString().includes(text);
  return isOutdented && lead.trim() === '' ? text.replace(/\n(?=.)/g, `\n${lead}`) : text;
});
