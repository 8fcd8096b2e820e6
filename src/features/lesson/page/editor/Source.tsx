import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { useTexts } from '../../../../app/i18n/index.ts';
import { YamlEditor, type EditorProblem } from '../../../../app/panels/editor/YamlEditor.tsx';
import { joinImages, splitImages } from '../../logic/format/images.ts';
import { drafts, type FileName } from './drafts.ts';
import { lessonLanguage } from './lesson-language.ts';

interface Cursor {
  readonly file: FileName;
  /** Counted from 1. */
  readonly line: number;
  /** Changes when something other than the editor moves the cursor. */
  readonly jumps: number;
}

/** Outlives the dialog, so that the author returns to the same step after playing. */
export const cursor = createStore<Cursor>()(() => ({ file: 'source', line: 1, jumps: 0 }));

export const jumpTo = (file: FileName, line: number): void =>
  cursor.setState(({ jumps }) => ({ file, line, jumps: jumps + 1 }));

const style = HighlightStyle.define([
  { tag: [tags.heading, tags.strong], fontWeight: '700' },
  { tag: tags.emphasis, fontStyle: 'italic' },
  { tag: tags.link, textDecoration: 'underline' },
]);

const extensions = [
  EditorView.lineWrapping,
  syntaxHighlighting(style),
  EditorView.updateListener.of(({ selectionSet, transactions, state }) => {
    if (selectionSet || transactions.some((transaction) => transaction.isUserEvent('input')))
      cursor.setState({ line: state.doc.lineAt(state.selection.main.head).number });
  }),
];

/** Matches the text of the front matter, and of each `yaml` or `step` block. */
const YAML_PARTS = /(?<=(?<![^])---\n)[^]*?(?=^---)|(?<=^ *(```+|~~~+)(?:yaml|step)\b.*\n)[^]*?(?=^ *\1)/gm;

interface SourceProps {
  readonly file: FileName;
  readonly problems: readonly EditorProblem[];
  readonly onSubmit: () => void;
  /** The editor takes the focus if the cursor's `jumps` differs from this. */
  readonly quietAt: number | undefined;
}

/** The Markdown editor for one of a lesson's files. It hides the lines with the data of the images. */
export function Source({ file, problems, onSubmit, quietAt }: SourceProps) {
  const { t } = useTexts('lessonEditor');
  const box = useRef<HTMLDivElement>(null);
  const { text } = splitImages(useStore(drafts[file].state, (state) => state.text));
  const jumps = useStore(cursor, (state) => state.jumps);
  useEffect(() => {
    const view = EditorView.findFromDOM(box.current!)!;
    const { doc } = view.state;
    const anchor = doc.line(Math.min(cursor.getState().line, doc.lines)).from;
    view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) });
    if (jumps !== quietAt) view.focus();
  }, [jumps, quietAt]);
  return (
    <div ref={box} className="lesson-editor__source">
      <YamlEditor
        label={t(`tabs.${file}`)}
        text={text}
        problems={problems}
        onChange={(next) => drafts[file].edit(joinImages(next, splitImages(drafts[file].text).images))}
        onSubmit={onSubmit}
        language={lessonLanguage}
        yamlParts={YAML_PARTS}
        extensions={extensions}
      />
    </div>
  );
}
