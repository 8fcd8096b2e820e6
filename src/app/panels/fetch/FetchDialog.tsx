import { useEffect, useRef, useState } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { Button } from '../../ui/index.ts';
import { type FetchResult, fetchText } from './fetch-text.ts';
import './fetch.css';

/** A fetch from an allowed host shows its progress only after this time, so that a quick one doesn't flash. */
const QUIET_MS = 500;

/** The origins that the user has allowed for the terminal. They aren't stored, so a reload forgets them. */
const allowedOrigins = new Set<string>();

export interface FetchDialogProps {
  readonly url: string;
  /** Who wants the file. Only a line that the user has just `typed` skips the question for an allowed host. */
  readonly source: 'typed' | 'session' | 'link';
  /** Called once. Unmounting the dialog instead cancels the fetch. */
  readonly onDone: (result: FetchResult) => void;
}

/** Asks before contacting a host, then fetches the file and shows the progress. Esc and Ctrl+C cancel. */
export function FetchDialog({ url, source, onDone }: FetchDialogProps) {
  const { t } = useTexts('fetch');
  const [, origin = '', host = ''] = /^(\w+:\/\/([^/?]+))/.exec(url) ?? [];
  const [isAllowed, setAllowed] = useState(source === 'typed' && allowedOrigins.has(origin));
  const [isOpen, setOpen] = useState(!isAllowed);
  const [isDone, setDone] = useState(false);
  const [bytes, setBytes] = useState(0);
  const [opener] = useState(document.activeElement);
  const cancelButton = useRef<HTMLDivElement>(null);
  const finish = (result: FetchResult): void => {
    setDone(true);
    onDone(result);
  };
  const latest = useRef(finish);
  useEffect(() => void (latest.current = finish));
  useEffect(() => {
    if (!isAllowed || isDone) return undefined;
    const request = new AbortController();
    const { signal } = request;
    const timer = setTimeout(() => setOpen(true), QUIET_MS);
    // Starting in a microtask lets an effect that is cleaned up at once make no request.
    void Promise.resolve().then(async () => {
      const result = signal.aborted ? undefined : await fetchText(url, { signal, onProgress: setBytes });
      if (result && !signal.aborted) latest.current(result);
    });
    return () => (clearTimeout(timer), request.abort());
  }, [isAllowed, isDone, url]);
  const isShown = isOpen && !isDone;
  useEffect(() => (isShown ? () => restoreFocus(opener) : undefined), [isShown, opener]);
  const cancel = (): void => finish({ problem: 'declined' });
  const allow = (): void => {
    if (source !== 'link') allowedOrigins.add(origin);
    setAllowed(true);
    cancelButton.current?.querySelector('button')?.focus();
  };
  return (
    <Dialog
      open={isShown}
      onClose={cancel}
      className="fetch-dialog"
      title={t(isAllowed ? 'fetching' : 'question', { host })}
      text={t(`source.${source}`)}
    >
      <code className="fetch-dialog__url">{url}</code>
      <p className="dialog__text" role="status">
        {isAllowed ? t('received', { size: Math.ceil(bytes / 1_024) }) : t(source === 'link' ? 'privacy' : 'terms')}
      </p>
      {isAllowed && <progress aria-label={t('fetching', { host })} />}
      <div
        className="dialog__buttons"
        ref={cancelButton}
        role="presentation"
        onKeyDown={({ ctrlKey, key }) => ctrlKey && key === 'c' && cancel()}
      >
        <Button onClick={cancel}>{t('cancel')}</Button>
        {!isAllowed && (
          <Button look="primary" onClick={allow}>
            {t('allow')}
          </Button>
        )}
      </div>
    </Dialog>
  );
}

/** Waits until the dialog has released the focus, and leaves it alone if something else has taken it. */
function restoreFocus(element: Element | null): void {
  setTimeout(() => {
    if (document.activeElement === document.body && element instanceof HTMLElement) element.focus();
  });
}
