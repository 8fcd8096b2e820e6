import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { useTexts } from '../../../app/i18n/index.ts';
import { navigate, pageState, store } from '../../../app/state/index.ts';
import { Dialog } from '../../../app/ui/Dialog.tsx';
import { sourcesOf } from '../../../app/ui/dropped-files.ts';
import { openImport } from './open.ts';
import { Preview } from './Preview.tsx';
import { importText, Start } from './Start.tsx';
import { useRunner } from './useTrial.ts';
import './import.css';

/** Longer text skips the text field, which would be slow to lay it out. */
const MAX_FIELD_LENGTH = 50_000;

/** What the user has typed outlasts the dialog, which Back or Escape closes easily. */
const typedText = createStore<string>()(() => '');

function onDrop(event: DragEvent): void {
  const sources = event.dataTransfer ? sourcesOf(event.dataTransfer) : [];
  if (sources.length === 0) return;
  event.preventDefault();
  openImport(sources);
}

function onPaste(event: ClipboardEvent): void {
  const files = [...(event.clipboardData?.files ?? [])];
  const text = event.clipboardData?.getData('text/plain') ?? '';
  const isInField = (event.target as Partial<Element>).closest?.('input, textarea');
  if (files.length === 0 && (text.trim() === '' || (isInField && text.length <= MAX_FIELD_LENGTH))) return;
  event.preventDefault();
  if (files.length > 0) openImport(files);
  else importText(text);
}

/** Pauses the cluster behind the dialog, which leaves the CPU to the trial. It stays paused if an import replaces it. */
function pauseBehind(): () => void {
  const { session } = store();
  const resume = store().holdTime();
  return () => void (session.wanted.topology === session.file.topology && resume());
}

/** Imports manifests or a dump as a new session. Files can be dropped or pasted anywhere while it's open. */
export function ImportDialog() {
  const { t } = useTexts('importing');
  const runner = useRunner();
  const sources = useStore(pageState, (state) => state.droppedFiles);
  const [shown, setShown] = useState({ sources, key: 0 });
  if (shown.sources !== sources) setShown({ sources, key: shown.key + 1 });
  const text = useStore(typedText);
  const [opener] = useState(document.activeElement);
  useEffect(pauseBehind, []);
  useEffect(() => {
    addEventListener('drop', onDrop);
    addEventListener('paste', onPaste);
    return () => {
      removeEventListener('drop', onDrop);
      removeEventListener('paste', onPaste);
    };
  }, []);
  const close = (): void => {
    navigate({ dialog: null });
    setTimeout(() => opener instanceof HTMLElement && opener.focus());
  };
  return (
    <Dialog
      open
      onClose={close}
      title={t('title')}
      text={sources ? undefined : t('intro')}
      className="import"
      closeLabel={t('close')}
    >
      {sources ? (
        <Preview key={shown.key} runner={runner} sources={sources} onClose={close} />
      ) : (
        <Start text={text} onText={(typed) => typedText.setState(typed, true)} />
      )}
    </Dialog>
  );
}
