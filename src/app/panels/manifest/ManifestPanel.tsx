import {
  type DragEvent,
  type RefObject,
  useCallback,
  useDeferredValue,
  useEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { useStore } from 'zustand';
import { excessOf } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { holdsFiles, sourcesOf } from '../../ui/dropped-files.ts';
import { Button } from '../../ui/index.ts';
import { EarlierDrafts } from '../editor/EarlierDrafts.tsx';
import { VersionNotes } from '../versions/VersionNotes.tsx';
import { YamlEditor } from '../editor/YamlEditor.tsx';
import { assist } from '../editor/assist.ts';
import { Compare } from './Compare.tsx';
import { draft, wantsFocus } from './draft.ts';
import { readDropped } from '../files/dropped.ts';
import { Gallery } from './Gallery.tsx';
import { Outcome } from './Outcome.tsx';
import { useManifest } from '../editor/useManifest.ts';
import { claimFiles } from '../files/claim-files.ts';
import './manifest.css';

/** Returns the ref for the element around the editor. */
function useRequestedFocus(): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  const isWanted = useStore(wantsFocus);
  useEffect(() => {
    if (isWanted) ref.current!.querySelector<HTMLElement>('[role=textbox]')?.focus();
    wantsFocus.setState(false);
  }, [isWanted]);
  return ref;
}

/**
 * A YAML editor that applies its text with kubectl and shows the output. Errors are marked on their lines, both before
 * and after applying.
 */
export function ManifestPanel() {
  const { t } = useTexts('panels');
  const { t: tNotices } = useTexts('notices');
  const text = useStore(draft.state, (state) => state.text);
  const manifests = useDeferredValue(useMemo(() => [text], [text]));
  const [comparing, setComparing] = useState(false);
  const { outcome, problems, answeredProblems, warnings, slip, busy, run, refuse } = useManifest(text);
  const editor = useRequestedFocus();
  const apply = (): void => void run({ type: 'apply', manifest: draft.text });
  const endComparing = useCallback(() => setComparing(false), []);
  const drop = async (event: DragEvent): Promise<void> => {
    if (!holdsFiles(event.dataTransfer)) return;
    event.preventDefault();
    event.stopPropagation();
    const sources = sourcesOf(event.dataTransfer);
    if (await claimFiles(sources)) return;
    const dropped = await readDropped(sources);
    if ('refusal' in dropped) return refuse(dropped.refusal);
    const reason = excessOf(dropped.manifest);
    if (reason) refuse(tNotices(`excess.${reason}`));
    else draft.replace(dropped.manifest, 'file');
  };
  return (
    <div
      className="manifest"
      onDragOver={(event) => event.preventDefault()}
      onDropCapture={(event) => void drop(event)}
    >
      <div className="card manifest__editor" ref={editor}>
        <YamlEditor
          label={t('manifest.label')}
          text={text}
          problems={problems.filter(({ line }) => line !== undefined)}
          onChange={(next) => draft.edit(next)}
          onSubmit={apply}
          extensions={assist}
        />
      </div>
      <div className="manifest__side">
        <div className="manifest__actions">
          <Button look="primary" disabled={busy} onClick={apply}>
            {t('manifest.apply')}
          </Button>
          <Button disabled={busy} onClick={() => void run({ type: 'apply', manifest: draft.text, dryRun: 'server' })}>
            {t('manifest.dryRun')}
          </Button>
          <Button onClick={() => setComparing(true)}>{t('manifest.compare')}</Button>
          <Button
            look="danger"
            disabled={busy}
            onClick={() => void run({ type: 'delete-manifest', manifest: draft.text })}
          >
            {t('manifest.delete')}
          </Button>
        </div>
        <div className="manifest__actions">
          <Gallery text={text} onPick={(picked) => draft.replace(picked, 'example')} />
          <EarlierDrafts draft={draft} />
        </div>
        <VersionNotes manifests={manifests} />
        <Outcome busy={busy} outcome={outcome} problems={answeredProblems} warnings={warnings} slip={slip} />
      </div>
      {comparing && <Compare manifest={text} onClose={endComparing} />}
    </div>
  );
}
