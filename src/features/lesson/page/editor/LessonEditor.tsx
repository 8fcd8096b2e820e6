import { closeSearchPanel } from '@codemirror/search';
import { EditorView } from '@codemirror/view';
import { useDeferredValue, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { Dialog } from '../../../../app/ui/Dialog.tsx';
import { Button, Icon, IconButton, Tabs } from '../../../../app/ui/index.ts';
import { CopyLink, Download, StartActions } from './Actions.tsx';
import { draftFiles, drafts, type FileName } from './drafts.ts';
import { inFile, isError, reviewFiles } from './findings.ts';
import { play, register } from './open.ts';
import { markAsPlayed } from './played.ts';
import { Preview } from './Preview.tsx';
import { marksOf, Problems } from './Problems.tsx';
import { readFiles } from './reading.ts';
import { cursor, jumpTo, Source } from './Source.tsx';
import { templateOf } from './template.ts';
import { usePlay } from './usePlay.ts';
import { splitImages } from '../../logic/format/images.ts';
import { contributions } from '../../../../app/feature-api/index.ts';
import './lesson-editor.css';

/** How long typing must pause before the lesson is played. */
const PLAY_DELAY_MS = 700;

function playDraft(open = play): void {
  const files = draftFiles();
  const { lesson, problems } = readFiles(files);
  if (problems[0]) return jumpTo(problems[0].file, problems[0].line);
  const key = register(lesson!, files);
  markAsPlayed(key);
  open(key);
}

/** In the text, where Tab indents, Escape closes the search or moves on to the next control. The dialog stays open. */
function leaveText(event: KeyboardEvent): void {
  const editor = (event.target as Element).closest<HTMLElement>('.cm-editor');
  if (!editor) return;
  event.preventDefault();
  if (closeSearchPanel(EditorView.findFromDOM(editor)!)) return;
  document.querySelector<HTMLElement>('.lesson-problems button, .lesson-editor__foot button')?.focus();
}

/** The drafts, and the results of reading and playing them. They may lag behind fast typing. */
function useReading() {
  const { t } = useTexts('lessonEditor');
  const language = useLanguage();
  // Before the first render, so that the editor is never empty.
  useState(() => drafts.source.isWork || drafts.source.replace(templateOf(t, language), 'example'));
  const source = useStore(drafts.source.state, (state) => state.text);
  const translation = useStore(drafts.translation.state, (state) => state.text);
  const files = useDeferredValue(useMemo(() => ({ source, translation }), [source, translation]));
  const reading = useMemo(() => readFiles(files), [files]);
  const reviewed = useMemo(() => reviewFiles(files, reading, language), [files, reading, language]);
  const isPlayable = !reviewed.some((finding) => finding.file === 'source' && isError(finding));
  const played = usePlay(isPlayable ? splitImages(files.source).text : undefined, { delayMs: PLAY_DELAY_MS });
  const findings = useMemo(
    () => [...inFile('source', played.state === 'played' ? played.findings : []), ...reviewed],
    [played, reviewed],
  );
  return { files, reading, findings, played };
}

interface LessonEditorProps {
  /** On a narrow screen, the preview is a tab instead of a column. */
  readonly narrow: boolean;
  readonly onClose: () => void;
}

/** Edits a lesson and its translation, with their problems and a preview of the step at the cursor. */
export function LessonEditor({ narrow, onClose }: LessonEditorProps) {
  const { t } = useTexts('lessonEditor');
  const language = useLanguage();
  const { files, reading, findings, played } = useReading();
  const { file, line, jumps } = useStore(cursor);
  const [message, setMessage] = useState('');
  // A jump to a line leaves the preview.
  const [previewAt, setPreviewAt] = useState<number>();
  // The text doesn't take the focus from the tabs, or open a phone's keyboard unasked.
  const [quietAt, setQuietAt] = useState(narrow ? jumps : undefined);
  const showsPreview = narrow && previewAt === jumps;
  const marks = useMemo(
    () =>
      marksOf(
        files[file],
        findings.filter((finding) => finding.file === file),
        language,
      ),
    [files, file, findings, language],
  );
  const tabs = (['source', 'translation', 'preview'] as const)
    .filter((id) => narrow || id !== 'preview')
    .map((id) => ({ id, label: t(`tabs.${id}`) }));
  const selectTab = (id: string): void => {
    setQuietAt(jumps);
    setPreviewAt(id === 'preview' ? jumps : undefined);
    if (id !== 'preview' && id !== file) cursor.setState({ file: id as FileName, line: 1 });
  };
  const preview = <Preview file={file} text={files[file]} reading={reading} line={line} />;
  const isInvalid = reading.problems.length > 0;
  return (
    <Dialog open onClose={onClose} onEscape={leaveText} title={t('title')} className="lesson-editor">
      <StartActions file={file} onMessage={setMessage} />
      <IconButton label={t('close')} className="lesson-editor__close" onClick={onClose}>
        <Icon name="close" />
      </IconButton>
      <Tabs tabs={tabs} value={showsPreview ? 'preview' : file} onChange={selectTab} label={t('title')}>
        {showsPreview ? (
          preview
        ) : (
          <Source file={file} problems={marks} onSubmit={() => playDraft()} quietAt={quietAt} />
        )}
      </Tabs>
      {!narrow && preview}
      <Problems
        findings={findings}
        play={played}
        steps={reading.lesson?.steps.length ?? 1}
        onSelect={(finding) => jumpTo(finding.file, finding.line)}
      />
      <p className="lesson-editor__message" role="status">
        {message}
      </p>
      <div className="lesson-editor__foot">
        <Download file={file} />
        <CopyLink version={files} disabled={isInvalid} onMessage={setMessage} />
        {contributions('lessonEditorAction').map(({ label, run }) => (
          <Button key={label()} disabled={isInvalid} onClick={() => run({ files: draftFiles(), play: playDraft })}>
            {label()}
          </Button>
        ))}
        <Button look="primary" disabled={isInvalid} onClick={() => playDraft()}>
          <Icon name="play" size={12} />
          {t('play')}
        </Button>
      </div>
    </Dialog>
  );
}
