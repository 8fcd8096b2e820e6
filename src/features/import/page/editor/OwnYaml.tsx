import { Tabs } from 'radix-ui';
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { compact } from '../../../../app/guide/document/model.ts';
import { useTexts } from '../../../../app/i18n/index.ts';
import { focusGuide } from '../../../../app/shell/column/panes.ts';
import { takeLetters } from '../../../../app/ui/early-letters.ts';
import { Button, copyText, Glyph, Icon, IconButton } from '../../../../app/ui/index.ts';
import { type ImportFile, isRendered } from '../../logic/types.ts';
import { findEntry } from '../../logic/user-files/outline.ts';
import { yamlPanel } from '../open.ts';
import { type PlacedFinding, useVerdict } from '../verdict/useVerdict.ts';
import { YamlVerdict } from '../verdict/YamlVerdict.tsx';
import { FileEditor, type LineMark } from './FileEditor.tsx';
import { isBlank, isShowable, outlineOfAll, ownFiles } from './files.ts';
import { FilesMenu } from './FilesMenu.tsx';
import { link } from './link.ts';
import { runFiles, runState } from './run.ts';
import { useEditorSession } from './useEditorSession.ts';
import { Welcome } from './Welcome.tsx';
import '../import.css';
import './own-yaml.css';

const COPIED_MS = 2_000;

/** The user's files and the verdict on them, in the guide's place. */
export function OwnYaml() {
  const { t } = useTexts('ownYaml');
  useEditorSession();
  const own = useStore(ownFiles);
  const { object, front } = useStore(link);
  const verdict = useVerdict();
  const { files, unsaved } = own;
  const active = files.find(({ path }) => path === own.active) ?? files[0];
  const [visited, setVisited] = useState<readonly string[]>([]);
  if (active && !visited.includes(active.path)) setVisited([...visited, active.path]);
  const selected = object && findEntry(outlineOfAll(verdict.files), object);
  const marksIn = ({ path }: ImportFile): LineMark[] => [
    ...(selected?.path === path
      ? [{ line: selected.line, lastLine: selected.lastLine, look: 'selected' } as const]
      : []),
    ...verdict.marks.filter((mark) => mark.path === path),
  ];
  // Only an empty file takes the focus, and what was typed before it.
  useEffect(() => void takeLetters(), []);
  const notes = compact(
    active && !isShowable(active) && t('notes.tooLarge'),
    active && isRendered(active.path) && t('notes.rendered'),
    files.some(({ isRedacted }) => isRedacted) && t('notes.redacted'),
    unsaved && t(`notes.${unsaved}`),
  );
  return (
    <Tabs.Root
      className="own-yaml"
      data-front={front}
      value={active?.path ?? ''}
      onValueChange={(path) => ownFiles.setState({ active: path })}
    >
      <div className="own-yaml__bar" data-crowded={files.length > 1}>
        <Tabs.List className="tabs__list" aria-label={t('menu.title')} hidden={!active}>
          {files.map((file) => (
            <FileTab
              key={file.path}
              path={file.path}
              files={files}
              isActive={file === active}
              findings={verdict.findings}
            />
          ))}
        </Tabs.List>
        <Tools active={active} isEmpty={isBlank(own)} />
      </div>
      <Tabs.Content value={active?.path ?? ''} className="card own-yaml__text" tabIndex={-1}>
        {files
          .filter((file) => visited.includes(file.path) && isShowable(file))
          .map((file) => (
            <FileEditor key={file.path} file={file} marks={JSON.stringify(marksIn(file))} isHidden={file !== active} />
          ))}
        {notes.length > 0 && <p className="own-yaml__note">{notes.join(' ')}</p>}
      </Tabs.Content>
      {isBlank(own) ? <Welcome /> : <YamlVerdict verdict={verdict} />}
    </Tabs.Root>
  );
}

interface FileTabProps {
  readonly path: string;
  readonly files: readonly ImportFile[];
  readonly isActive: boolean;
  readonly findings: readonly PlacedFinding[];
}

const scrollTo = (tab: HTMLElement | null): void => void tab?.scrollIntoView?.({ block: 'nearest', inline: 'nearest' });

function FileTab({ path, files, isActive, findings }: FileTabProps) {
  const name = path.split('/').at(-1)!;
  const isUnique = !files.some((other) => other.path !== path && `/${other.path}`.endsWith(`/${name}`));
  const problem = findings.find(({ tone, lines }) => tone === 'bad' && lines[0]?.path === path)?.title;
  return (
    <Tabs.Trigger
      ref={isActive ? scrollTo : undefined}
      value={path}
      className="tabs__tab"
      title={path}
      aria-description={problem}
    >
      {problem && <Glyph tone="bad" />}
      {isUnique ? name : path}
    </Tabs.Trigger>
  );
}

function Tools({ active, isEmpty }: { readonly active: ImportFile | undefined; readonly isEmpty: boolean }) {
  const { t } = useTexts('ownYaml');
  const hasRun = useStore(runState, ({ last, attempt }) => Boolean(last ?? attempt));
  const [isCopied, setCopied] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setCopied(false), COPIED_MS);
    return () => clearTimeout(timer);
  }, [isCopied]);
  return (
    <div className="own-yaml__tools">
      <Button look="primary" disabled={isEmpty} title={t('runEffect')} onClick={() => runFiles()}>
        {t(hasRun ? 'runAgain' : 'run')}
      </Button>
      <Button disabled={!active?.text} aria-live="polite" onClick={() => void copyText(active!.text).then(setCopied)}>
        {t(isCopied ? 'copied' : 'copy')}
      </Button>
      <FilesMenu active={active} />
      <IconButton label={t('close')} onClick={() => (yamlPanel.setState(undefined), focusGuide())}>
        <Icon name="close" />
      </IconButton>
    </div>
  );
}
