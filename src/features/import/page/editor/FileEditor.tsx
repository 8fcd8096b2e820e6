import { isolateHistory } from '@codemirror/commands';
import { EditorState, type Extension, StateEffect, StateField, Transaction } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, placeholder, type ViewUpdate } from '@codemirror/view';
import { useEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../../../app/i18n/index.ts';
import { assist } from '../../../../app/panels/editor/assist.ts';
import { YamlEditor } from '../../../../app/panels/editor/YamlEditor.tsx';
import { takeLetters } from '../../../../app/ui/early-letters.ts';
import { lineStart } from '../../../../yaml/index.ts';
import { type ImportFile, isRendered } from '../../logic/types.ts';
import { editFile } from './files.ts';
import { followCursor, link } from './link.ts';
import { runFiles } from './run.ts';
import { unwrapFile } from './unwrap-file.ts';

export interface LineMark {
  readonly line: number;
  readonly lastLine?: number;
  readonly look: 'bad' | 'wait' | 'ok' | 'selected';
  /** The value to underline, and where it starts. Default: the whole line. */
  readonly column?: number | undefined;
  readonly value?: string | undefined;
  readonly message?: string;
}

const setMarks = StateEffect.define<readonly LineMark[]>();

const markedLines = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(before, { effects, changes, newDoc }) {
    const marks = effects.find((effect) => effect.is(setMarks))?.value;
    const ranges = marks?.flatMap(({ line, lastLine = line, look }) =>
      Array.from({ length: Math.min(lastLine, newDoc.lines) - line + 1 }, (_, index) =>
        Decoration.line({ class: `own-yaml__line--${look}` }).range(newDoc.line(line + index).from),
      ),
    );
    return ranges ? Decoration.set(ranges, true) : before.map(changes);
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** Whether the user has pasted a whole file or object. A few pasted lines are an edit like any other. */
function hasPastedFile({ transactions, changes, startState }: ViewUpdate): boolean {
  if (!transactions.some((one) => one.isUserEvent('input'))) return false;
  let isWhole = false;
  changes.iterChanges((from, to, _fromAfter, _toAfter, inserted) => {
    const text = inserted.toString().trim();
    const isPaste = text.includes('\n') || transactions.some((one) => one.isUserEvent('input.paste'));
    isWhole ||= isPaste && (to - from === startState.doc.length || /^kind:[^]*^metadata:/m.test(text));
  });
  return isWhole;
}

/** Unwrapping is an undo step of its own, so that Ctrl+Z brings back what was pasted. */
function runPasted(path: string, view: EditorView): void {
  const annotations = isolateHistory.of('full');
  unwrapFile(path, (insert) => view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert }, annotations }));
  runFiles({ without: [], chosenStandIns: [] });
}

function extensionsFor(path: string, hint: string): Extension {
  const listener = EditorView.updateListener.of((update) => {
    const { state, selectionSet, docChanged, transactions } = update;
    // The files get the new text from a later listener.
    if (hasPastedFile(update)) queueMicrotask(() => runPasted(path, update.view));
    else if (selectionSet && !docChanged && !transactions.some((one) => one.annotation(Transaction.remote)))
      followCursor(path, state.doc.lineAt(state.selection.main.head).number);
  });
  return [assist, markedLines, listener, placeholder(hint), EditorState.readOnly.of(isRendered(path))];
}

const problemsIn = (text: string, marks: readonly LineMark[]) =>
  marks.flatMap(({ line, look, message, column, value = '' }) => {
    const start = lineStart(text, line);
    const [row = '', indent = ''] = /^( *).*/.exec(text.slice(start)) ?? [];
    const [from, to] = column ? [column - 1, column - 1 + value.length] : [indent.length, row.length];
    return message ? { from: start + from, to: start + to, message, isWarning: look === 'wait' } : [];
  });

interface FileEditorProps {
  readonly file: ImportFile;
  /** A `LineMark[]` as JSON, so that the same marks don't update the editor. */
  readonly marks: string;
  readonly isHidden: boolean;
}

/** One tab's editor. It stays mounted while another tab is open, to keep its undo history. */
export function FileEditor({ file: { path, text }, marks: json, isHidden }: FileEditorProps) {
  const { t } = useTexts('ownYaml');
  const box = useRef<HTMLDivElement>(null);
  const hint = t('paste');
  const extensions = useMemo(() => extensionsFor(path, hint), [path, hint]);
  const marks = useMemo(() => JSON.parse(json) as LineMark[], [json]);
  const problems = useMemo(() => problemsIn(text, marks), [text, marks]);
  const wanted = useStore(link, (state) => state.wanted);
  const isEmpty = text === '';
  useEffect(
    () => EditorView.findFromDOM(box.current!)?.dispatch({ effects: setMarks.of(marks) }),
    [marks, text, extensions],
  );
  useEffect(() => {
    // On a phone, the keyboard would cover the examples.
    if (!isEmpty || matchMedia('(pointer: coarse)').matches) return;
    const view = EditorView.findFromDOM(box.current!);
    view?.focus();
    view?.dispatch(view.state.replaceSelection(takeLetters()));
  }, [isEmpty]);
  useEffect(() => {
    const view = EditorView.findFromDOM(box.current!);
    if (!view || wanted?.path !== path || isHidden) return;
    const { from, text: row } = view.state.doc.line(Math.min(wanted.line, view.state.doc.lines));
    const effects = EditorView.scrollIntoView(from, { y: wanted.how === 'top' ? 'start' : 'center' });
    link.setState({ wanted: undefined });
    view.dispatch({ effects, ...(wanted.how === 'edit' && { selection: { anchor: from + row.search(/\S|$/) } }) });
    if (wanted.how === 'edit') view.focus();
  }, [wanted, path, isHidden]);
  return (
    <div ref={box} className="own-yaml__file" hidden={isHidden} onFocus={() => link.setState({ front: 'editor' })}>
      <YamlEditor
        label={t('label')}
        text={text}
        problems={problems}
        extensions={extensions}
        onChange={(next) => editFile(path, next)}
        onSubmit={() => runFiles()}
      />
    </div>
  );
}
