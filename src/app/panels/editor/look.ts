import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { styleNonce } from '../../ui/style-nonce.ts';
import { maskedText } from './masked-text.ts';

const theme = EditorView.theme({
  '&': { height: '100%', fontSize: 'var(--type-small)', backgroundColor: 'transparent', color: 'var(--ink)' },
  '&.cm-focused': { outline: '1px solid var(--accent)', outlineOffset: '-1px' },
  '.cm-scroller': { fontFamily: 'var(--font-mono)', lineHeight: '1.5' },
  '.cm-gutters': { backgroundColor: 'transparent', color: 'var(--ink-faint)', border: 'none' },
  '.cm-activeLine, .cm-activeLineGutter': { backgroundColor: 'color-mix(in srgb, var(--well) 60%, transparent)' },
  '.cm-cursor': { borderLeftColor: 'var(--accent)' },
  '.cm-selectionBackground, &.cm-focused .cm-selectionBackground': { backgroundColor: 'var(--accent-soft) !important' },
  '.cm-tooltip': {
    backgroundColor: 'var(--card)',
    color: 'var(--ink)',
    border: '1px solid var(--edge)',
    borderRadius: 'var(--radius-small)',
  },
  '.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--font-mono)', maxHeight: '14em' },
  '.cm-tooltip-autocomplete > ul > li[aria-selected]': {
    backgroundColor: 'var(--accent-soft)',
    color: 'var(--accent)',
  },
  '.cm-completionDetail': { color: 'var(--ink-soft)' },
  '.cm-completionInfo': { maxWidth: '360px', fontFamily: 'var(--font-sans)', lineHeight: 'var(--leading)' },
  '.cm-changedLine, .cm-inlineChangedLine': { backgroundColor: 'var(--wait-soft) !important' },
  '.cm-changedText': { background: 'color-mix(in srgb, var(--wait-fill) 35%, transparent) !important' },
  '.cm-collapsedLines': { background: 'var(--well)', color: 'var(--ink-soft)' },
  '.editor__fold': {
    display: 'block',
    width: '100%',
    padding: '0 6px',
    border: 'none',
    background: 'none',
    color: 'var(--ink-faint)',
    font: 'inherit',
    textAlign: 'left',
    whiteSpace: 'pre',
    cursor: 'pointer',
    '&:hover, &:focus-visible': { background: 'var(--well)', color: 'var(--ink)', outlineOffset: '-2px' },
  },
  '.cm-diagnostic-error': { borderLeftColor: 'var(--bad)' },
  '.cm-panels': { backgroundColor: 'var(--chrome)', color: 'var(--ink)' },
});

const colours = HighlightStyle.define([
  { tag: [tags.propertyName, tags.definition(tags.propertyName)], color: 'var(--accent)' },
  { tag: [tags.string, tags.content], color: 'var(--ink)' },
  { tag: [tags.number, tags.bool, tags.null], color: 'var(--message-watch)' },
  { tag: tags.comment, color: 'var(--ink-faint)', fontStyle: 'italic' },
  { tag: [tags.separator, tags.punctuation, tags.meta], color: 'var(--ink-soft)' },
]);

/** The editor theme. It uses our design tokens in both themes and sets the CSP nonce on its styles. */
export const look = [theme, syntaxHighlighting(colours), EditorView.cspNonce.of(styleNonce), maskedText];
