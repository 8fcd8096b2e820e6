import { useEffect, useRef } from 'react';
import { isImported } from '../../../../app/guide/status/imported.ts';
import { diagnosisCode } from '../../../../app/guide/status/useDiagnosis.ts';
import { useOpenSources } from '../../../../app/feature-api/index.ts';
import { store } from '../../../../app/state/index.ts';
import { isLoaded } from '../../../../app/state/time/waiting.ts';
import { sourcesOf } from '../../../../app/ui/dropped-files.ts';
import { yamlPanel } from '../open.ts';
import { isDump } from '../own-app.ts';
import { FIRST_FILE } from './bundle.ts';
import { isBlank, MAX_SHOWN_LENGTH, ownFiles, saveFiles } from './files.ts';
import { linkToStage } from './link.ts';
import { openFiles } from './open-files.ts';
import { cancelRun, openRun, runner, runState, warmUp } from './run.ts';

const isIn = ({ target }: Event, selector: string): boolean =>
  Boolean((target as Partial<Element>).closest?.(selector));

function take(event: Event, sources: Parameters<typeof openFiles>[0]): void {
  if (sources.length === 0 || event.defaultPrevented) return;
  event.preventDefault();
  event.stopPropagation();
  void openFiles(sources);
}

/** Takes pasted files, a text that the editor can't hold, and a text that is pasted beside the empty editor. */
function onPaste(event: ClipboardEvent): void {
  const isInEditor = isIn(event, '.own-yaml__file');
  if (!isInEditor && isIn(event, 'input, textarea, [contenteditable], .dialog')) return;
  const text = event.clipboardData?.getData('text/plain') ?? '';
  const isTaken = isInEditor
    ? text.length > MAX_SHOWN_LENGTH || isDump(text)
    : text.trim() !== '' && isBlank(ownFiles.getState());
  const files = [...(event.clipboardData?.files ?? [])].filter(({ type }) => !type.startsWith('image/'));
  take(event, files.length === 0 && isTaken ? [new File([text], FIRST_FILE)] : files);
}

const onDrop = (event: DragEvent): void =>
  take(event, event.dataTransfer && isIn(event, '.own-yaml') ? sourcesOf(event.dataTransfer) : []);

/** Closes the editor when the user opens a cluster that its files didn't start. */
function closeWithCluster(): () => void {
  const { playback, session } = store();
  let place = isLoaded(store()) ? session.saved.present : undefined;
  return playback.subscribe(() => {
    if (!isLoaded(store()) || place === session.saved.present) return;
    // A run is recorded just after its cluster has opened.
    const isOwn = openRun() ?? (runState.getState().attempt && isImported());
    if (place !== undefined && !isOwn) yamlPanel.setState(undefined);
    place = session.saved.present;
  });
}

/** What lasts for as long as the editor is shown: its worker, its listeners and its link to the stage. */
export function useEditorSession(): void {
  useEffect(() => {
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    addEventListener('paste', onPaste, options);
    addEventListener('drop', onDrop, options);
    addEventListener('pagehide', saveFiles, options);
    if (!runState.getState().attempt) warmUp();
    diagnosisCode.prefetch();
    const stops = [linkToStage(), closeWithCluster(), saveFiles, () => listening.abort()];
    return () => {
      for (const stop of stops) stop();
      const { attempt } = runState.getState();
      const isStarting = attempt !== undefined && !attempt.failure;
      if (isStarting && yamlPanel.getState() === 'open') return;
      if (isStarting) cancelRun();
      runner.close();
    };
  }, []);
  const sources = useOpenSources();
  const before = useRef(sources);
  useEffect(() => {
    if (sources.some((source) => !before.current.includes(source))) yamlPanel.setState('behind');
    before.current = sources;
  });
}
