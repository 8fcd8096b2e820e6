import { autocompletion } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab, undoDepth } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { lintGutter, setDiagnostics } from '@codemirror/lint';
import { search, searchKeymap } from '@codemirror/search';
import { type ChangeSet, type ChangeSpec, EditorState, type Extension, Prec, Transaction } from '@codemirror/state';
import { EditorView, highlightActiveLine, keymap, lineNumbers, showPanel } from '@codemirror/view';
import { useEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { excessOf, MAX_COMMAND_LENGTH } from '../../../protocol/index.ts';
import { store } from '../../state/index.ts';
import { useBreakpoint } from '../../ui/useBreakpoint.ts';
import { EditorKeys } from './EditorKeys.tsx';
import { look } from './look.ts';
import { useRepeatedKeys } from './useRepeatedKeys.ts';

/** A validation message and the text range it applies to. */
export interface EditorProblem {
  readonly from: number;
  readonly to: number;
  readonly message: string;
  readonly isWarning?: boolean | undefined;
}

export interface YamlEditorProps {
  readonly label: string;
  readonly text: string;
  readonly problems?: readonly EditorProblem[];
  readonly onChange: (text: string) => void;
  /** Ctrl+Enter or ⌘+Enter. */
  readonly onSubmit: () => void;
  readonly autoFocus?: boolean;
  /** Extra CodeMirror extensions. They must not change while the editor is mounted. */
  readonly extensions?: Extension;
  /** Replaces YAML, for a format that contains it. */
  readonly language?: Extension;
  /** Matches the whole lines that are YAML, where repeated keys are marked. Default: all of them. Null: none. */
  readonly yamlParts?: RegExp | null | undefined;
}

const NONE: readonly EditorProblem[] = [];
const WHOLE_TEXT = /[^]+/g;

/**
 * Checks pasted or dropped text before the editor gets it. Deeply nested brackets would freeze the page for seconds.
 */
function refuseExcess(transfer: DataTransfer | null, event: Event, view: EditorView): boolean {
  const text = transfer?.getData('text/plain') ?? '';
  const reason = view.state.doc.length + text.length > MAX_COMMAND_LENGTH ? 'long' : excessOf(text);
  if (!reason) return false;
  event.preventDefault();
  store().tell({ tone: 'error', key: `excess.${reason}`, params: {} });
  return true;
}

const withoutExcess = Prec.highest(
  EditorView.domEventHandlers({
    paste: (event, view) => refuseExcess(event.clipboardData, event, view),
    drop: (event, view) => refuseExcess(event.dataTransfer, event, view),
  }),
);

const keys = keymap.of([...defaultKeymap, ...historyKeymap, ...searchKeymap, indentWithTab]);
const features = [
  lineNumbers(),
  history(),
  indentOnInput(),
  bracketMatching(),
  highlightActiveLine(),
  lintGutter(),
  search({ top: true }),
  EditorState.tabSize.of(2),
  withoutExcess,
];

const named = (label: string): Extension =>
  EditorView.contentAttributes.of({ 'aria-label': label, role: 'textbox', 'aria-multiline': 'true', tabindex: '0' });

/** Applies `changes` to `text`. Joining all lines again on every keystroke would create megabytes of garbage. */
function changedBy(text: string, changes: ChangeSet): string {
  let [made, at] = ['', 0];
  changes.iterChanges((from, to, _fromAfter, _toAfter, inserted) => {
    made += text.slice(at, from) + inserted.toString();
    at = to;
  });
  return made + text.slice(at);
}

/** Replaces only the part that differs, so that a cursor elsewhere stays in place. */
function changeTo(before: string, after: string): ChangeSpec {
  const most = Math.min(before.length, after.length);
  let [from, tail] = [0, 0];
  while (from < most && before[from] === after[from]) from++;
  // The editor would read half of a CR LF as a line of its own.
  if (!after.includes('\r')) while (from + tail < most && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  return { from, to: before.length - tail, insert: after.slice(from, after.length - tail) };
}

/** A YAML editor. Tab indents; Escape, then Tab, leaves it, as CodeMirror does for the keyboard. */
export function YamlEditor({
  label,
  text,
  problems = NONE,
  onChange,
  onSubmit,
  autoFocus = false,
  extensions,
  language,
  yamlParts = WHOLE_TEXT,
}: YamlEditorProps) {
  const place = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  /** The editor's current text, cached so that comparing it doesn't require joining all lines. */
  const held = useRef('');
  const [doc, setDoc] = useState(() => EditorState.create().doc);
  const repeats = useRepeatedKeys(doc, yamlParts) ?? NONE;
  const isTouch = useBreakpoint('touch');
  const [keyRow] = useState(() => (isTouch ? document.createElement('div') : null));
  const calls = useRef({ onChange, onSubmit });
  useEffect(() => {
    calls.current = { onChange, onSubmit };
  });
  useEffect(() => {
    const submit = Prec.highest(keymap.of([{ key: 'Mod-Enter', run: () => (calls.current.onSubmit(), true) }]));
    const changed = EditorView.updateListener.of((update) => {
      if (update.docChanged) setDoc(update.state.doc);
      if (update.docChanged) calls.current.onChange((held.current = changedBy(held.current, update.changes)));
    });
    const own = [language ?? yaml(), named(label), showPanel.of(keyRow && (() => ({ dom: keyRow })))];
    held.current = '';
    view.current = new EditorView({
      parent: place.current!,
      extensions: [submit, keys, extensions ?? autocompletion(), features, own, look, changed],
    });
    if (autoFocus) view.current.focus();
    return () => view.current?.destroy();
  }, [label, extensions, language, autoFocus, keyRow]);
  useEffect(() => {
    const editor = view.current;
    if (!editor || held.current === text) return;
    // Undo must not remove the text that the editor opened with.
    const isUndoable = Transaction.addToHistory.of(held.current !== '' || undoDepth(editor.state) > 0);
    editor.dispatch({ changes: changeTo(held.current, text), annotations: [isUndoable, Transaction.remote.of(true)] });
  }, [text, label, extensions, language]);
  useEffect(() => {
    const editor = view.current;
    if (!editor) return;
    const length = editor.state.doc.length;
    const lineOf = ({ from }: EditorProblem): number => editor.state.doc.lineAt(Math.min(from, length)).number;
    const unmarked = repeats.filter((one) => !problems.some((own) => lineOf(own) === lineOf(one)));
    const shown = [...problems, ...unmarked].map(({ from, to, message, isWarning }) => ({
      from: Math.min(from, length),
      to: Math.min(Math.max(from, to), length),
      severity: isWarning ? ('warning' as const) : ('error' as const),
      message,
    }));
    editor.dispatch(setDiagnostics(editor.state, shown));
  }, [problems, repeats, label, extensions, language]);
  return (
    <div className="editor" ref={place}>
      {keyRow && createPortal(<EditorKeys view={view} />, keyRow)}
    </div>
  );
}
