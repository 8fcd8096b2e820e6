import { useEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { BROWSER, type OutputRecord, type VisitResult } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { isPast, pageState, setPage, store } from '../../state/index.ts';
import { Icon, IconButton } from '../../ui/index.ts';
import { PlayButton } from '../PlayButton.tsx';
import { openInBrowser } from './browse.ts';
import { FollowRequest, ResponseNotes } from './FollowRequest.tsx';
import { isHtml, pageDocument } from './page-document.ts';
import { recordsOf, useVisibleRecords } from './tabs.ts';

const MAX_ADDRESS_LENGTH = 2_000;
/** In CSS pixels. In a lower panel, the address bar and the status leave no room for the page. */
const MIN_HEIGHT = 180;

/** A browser on the terminal's machine. It shows the last page that was opened before the displayed time. */
export function BrowserPane() {
  const { t } = useTexts('terminalTabs');
  const records = recordsOf(useVisibleRecords(), BROWSER);
  const visit = records.findLast(({ kind }) => kind === 'visit');
  // A request is recorded just before the result of its visit.
  const request = visit?.result && records.at(-2)?.request;
  const isStep = useStore(store().highlight, ({ moment }) => moment !== undefined);
  const past = useStore(store().playback, isPast) && !isStep;
  const hasStory = useStore(store().storyPlayer.state, ({ story }) => story !== null);
  const pane = useFullHeightIfLow();
  return (
    <div className="terminal browser" ref={pane}>
      <AddressBar url={visit?.text ?? ''} />
      {past && <p className="terminal__hint">{t('past')}</p>}
      {visit ? <Visit visit={visit} /> : <p className="browser__message">{t('empty')}</p>}
      {request !== undefined && !hasStory && (
        <>
          <FollowRequest request={request} />
          <ResponseNotes request={request} />
        </>
      )}
    </div>
  );
}

/** Gives a low panel, as on a phone, the full height while the browser is shown. */
function useFullHeightIfLow() {
  const pane = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const height = pane.current!.clientHeight;
    if (height === 0 || height >= MIN_HEIGHT || pageState.getState().maximized !== null) return undefined;
    setPage({ maximized: 'drawer' });
    return () => void (pageState.getState().maximized === 'drawer' && setPage({ maximized: null }));
  }, []);
  return pane;
}

function AddressBar({ url }: { readonly url: string }) {
  const { t } = useTexts('terminalTabs');
  const [draft, setDraft] = useState({ url, text: url });
  if (draft.url !== url) setDraft({ url, text: url });
  const isEdited = draft.text !== url || url === '';
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    // On a touch screen, focusing the field would cover the page with the keyboard.
    const isTouch = url !== '' && matchMedia('(pointer: coarse)').matches;
    const isTyping =
      document.activeElement?.matches('input, textarea, [contenteditable]') &&
      !document.activeElement.closest('.shells');
    if (!isTyping)
      form.current?.querySelector<HTMLElement>(isTouch ? 'button' : 'input')?.focus({ preventScroll: true });
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- Only when the tab is shown.
  }, []);
  return (
    <form
      ref={form}
      className="browser__bar"
      onSubmit={(event) => {
        event.preventDefault();
        if (draft.text.trim() === '') return;
        openInBrowser(draft.text);
        if (url === `http://${draft.text.trim()}`) setDraft({ url, text: url });
      }}
    >
      <input
        aria-label={t('address')}
        placeholder="localhost:8080"
        inputMode="url"
        autoCapitalize="off"
        autoComplete="off"
        spellCheck={false}
        maxLength={MAX_ADDRESS_LENGTH}
        value={draft.text}
        onChange={({ target }) => setDraft({ url, text: target.value })}
      />
      <IconButton type="submit" look="plain" label={t(isEdited ? 'go' : 'reload')}>
        {isEdited ? <Icon name="chevronRight" /> : <ReloadIcon />}
      </IconButton>
    </form>
  );
}

function ReloadIcon() {
  return (
    <svg width="16" height="16" fill="none" stroke="currentColor" strokeWidth="1.5" aria-hidden="true">
      <path d="M13 9a5 5 0 1 1-.6-3.5M13 2v4H9" strokeLinecap="round" strokeLinejoin="round" />
    </svg>
  );
}

function Visit({ visit: { text: url, result } }: { readonly visit: OutputRecord }) {
  const { t } = useTexts('terminalTabs');
  if (!result) return <Loading />;
  if (!('error' in result)) return <Page result={result} />;
  const isLocal = result.error === 'refused' && /^https?:\/\/(localhost|127\.)/.test(url);
  return (
    <div className="browser__message" role="alert" tabIndex={0}>
      <strong>{t(`errors.${result.error}`)}</strong>
      <p>{t(`advice.${isLocal ? 'local' : result.error}`)}</p>
    </div>
  );
}

function Loading() {
  const { t } = useTexts('terminalTabs');
  const isPaused = useStore(store().playback, (state) => state.clock.paused && !isPast(state));
  return (
    <div className="browser__message" role="status">
      <p>{t(isPaused ? 'paused' : 'loading')}</p>
      {isPaused && <PlayButton label={t('resume')} />}
    </div>
  );
}

function Page({ result }: { readonly result: Exclude<VisitResult, { error: unknown }> }) {
  const { t } = useTexts('terminalTabs');
  const { status, body, isCut, isUntrusted } = result;
  const html = useMemo(() => (isHtml(body) ? pageDocument(body) : undefined), [body]);
  const notes = [isUntrusted && t('untrusted'), isCut && t('cut'), body === '' && t('noBody'), html && t('static')];
  return (
    <>
      <p className="browser__status" role="status">
        <strong>{status}</strong> {notes.filter(Boolean).join(' ')}
      </p>
      {html === undefined ? (
        <pre className="browser__text" tabIndex={0} role="region" aria-label={t('page')}>
          {body}
        </pre>
      ) : (
        // A new frame for each page, because changing `srcdoc` would add an entry to the real browser's history.
        <iframe key={html} className="browser__frame" title={t('page')} sandbox="" srcDoc={html} />
      )}
    </>
  );
}
