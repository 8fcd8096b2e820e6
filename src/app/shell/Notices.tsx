import { useEffect, useLayoutEffect, useRef, useState, type RefObject } from 'react';
import { useStore } from 'zustand';
import type { FaultType } from '../../protocol/index.ts';
import { exportFile } from '../export/exports.ts';
import { clockText, formatSpan, useTexts } from '../i18n/index.ts';
import { actionLabel, describeFault } from '../kit/faults/index.ts';
import { store, usersIn, type Notice } from '../state/index.ts';
import { Button, IconButton } from '../ui/Button.tsx';
import { copyText } from '../ui/copy-text.ts';
import { usePageClass } from '../ui/usePageClass.ts';
import { Icon } from '../ui/Icon.tsx';
import { afterResize } from '../ui/watch-size.ts';
import { NoticeText } from './NoticeText.tsx';
import { divergenceText } from './divergence-text.ts';
import { useNoticeEscape } from './useNoticeEscape.ts';
import './notices.css';

const SHOWN_MS = { done: 5_000, info: 8_000, error: 0 } as const;
/** Notices close automatically during a presentation, because the presenter can't easily dismiss them. */
const PRESENTED_MS = 10_000;

interface NoticesProps {
  readonly presenting: boolean;
  /** There is room for two short notices. */
  readonly isRoomy?: boolean;
}

/** The notices that are in view: the newest, and before a confirmation also news that would close unseen. */
function leading(notices: readonly Notice[], isRoomy: boolean): readonly Notice[] {
  const newest = notices.at(-1);
  if (isRoomy && newest?.tone !== 'error') return notices.slice(-2);
  const news = notices.findLast(({ tone, stays }) => tone === 'info' && !stays);
  return newest?.tone === 'done' && news ? [news, newest] : notices.slice(-1);
}

/**
 * Shows notices. Errors are alerts that stay open; the rest are polite and close after a while. During a presentation,
 * only problems are shown, and they close automatically.
 */
export function Notices({ presenting, isRoomy = false }: NoticesProps) {
  const { t } = useTexts('shell');
  const all = useStore(store().notices, (state) => state.notices);
  const notices = presenting ? all.filter(({ tone, plays }) => tone === 'error' || plays).slice(-1) : all;
  const shown = leading(notices, isRoomy);
  const others = notices.length - shown.length;
  const [showsAll, setShowsAll] = useState(false);
  if (showsAll && others === 0) setShowsAll(false);
  useNoticeEscape(notices);
  const ref = useReservedRoom(all);
  return (
    <section ref={ref} className="notices" aria-label={t('notices')}>
      {others > 0 && (
        <button type="button" className="notices__more" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? t('fewerNotices') : t('moreNotices', { number: others })}
        </button>
      )}
      <div className="notices__list" aria-live="polite">
        {notices.map((notice) => (
          <div key={notice.id} data-unsaved={notice.unsaved && ''} hidden={!showsAll && !shown.includes(notice)}>
            <NoticeCard notice={notice} presenting={presenting} />
          </div>
        ))}
      </div>
    </section>
  );
}

/** Tells the column how much room the notices need. Returns the ref for their element. */
function useReservedRoom(notices: readonly Notice[]): RefObject<HTMLElement | null> {
  const ref = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    if (notices.length === 0) return undefined;
    const element = ref.current!;
    const style = element.closest<HTMLElement>('.column')?.style;
    const reserve = (): void => style?.setProperty('--notices-height', `${element.offsetHeight}px`);
    // While a style sheet loads, WebKit may lay out a new notice only when something is measured. If that's first done
    // in a ResizeObserver callback, it reports a loop error.
    reserve();
    return afterResize(element, reserve);
  }, [notices]);
  const hasNotices = notices.length > 0;
  useLayoutEffect(() => {
    const style = ref.current!.closest<HTMLElement>('.column')?.style;
    return hasNotices ? () => void style?.removeProperty('--notices-height') : undefined;
  }, [hasNotices]);
  return ref;
}

/** Moves an element to the top layer, where a dialog doesn't clip it. */
function raise(element: HTMLElement | null): void {
  if (!element?.showPopover) return;
  element.popover = 'manual';
  element.showPopover();
}

/** The notices about work that isn't being saved, for a dialog to show above itself. */
export function StorageWarnings() {
  const notices = useStore(store().notices, (state) => state.notices);
  usePageClass('has-storage-warnings');
  return (
    <div className="storage-warnings" ref={raise}>
      {notices.map((notice) => notice.unsaved && <NoticeCard key={notice.id} notice={notice} presenting={false} />)}
    </div>
  );
}

function NoticeCard({ notice, presenting }: { readonly notice: Notice; readonly presenting: boolean }) {
  const { t } = useTexts('shell');
  const text = useNoticeText(notice);
  const [copied, setCopied] = useState(false);
  const [showsDetails, setShowsDetails] = useState(false);
  const { t: tTimeline } = useTexts('timeline');
  const { id, tone, code, download, plays, stays = false, reloads, action } = notice;
  const { t: tNotices } = useTexts('notices');
  const dismiss = (): void => store().notices.getState().dismiss(id);
  useEffect(() => {
    const shownMs = presenting ? PRESENTED_MS : stays ? 0 : SHOWN_MS[tone];
    if (shownMs === 0 || showsDetails) return undefined;
    const timer = setTimeout(() => store().notices.getState().dismiss(id), shownMs);
    return () => clearTimeout(timer);
  }, [id, tone, stays, presenting, showsDetails]);
  const copy = async (): Promise<void> => {
    setCopied(await copyText(code ?? ''));
  };
  const actionButton = action && <Button onClick={() => (dismiss(), action.run())}>{tNotices(action.label)}</Button>;
  return (
    <div className={`notice notice--${tone}`} {...(tone === 'error' ? { role: 'alert' } : {})}>
      <div className="notice__body">
        {(tone !== 'done' || code === undefined) && (
          <NoticeText notice={notice} text={text} onToggleDetails={setShowsDetails} />
        )}
        {code !== undefined && <Code code={code} notice={notice} />}
        <div className="notice__actions">
          {plays && <Button onClick={() => (store().clock({ type: 'play' }), dismiss())}>{tTimeline('play')}</Button>}
          {actionButton}
          {reloads && <Button onClick={reloads}>{t('reload')}</Button>}
          {download && (
            <Button
              onClick={() =>
                void exportFile(
                  download.name,
                  typeof download.content === 'string' ? download.content : download.content(),
                )
              }
            >
              {t('download')}
            </Button>
          )}
        </div>
      </div>
      {code !== undefined && !code.startsWith('fault ') && (
        <IconButton label={copied ? t('copied') : t('copy')} onClick={() => void copy()}>
          <Icon name="copy" />
        </IconButton>
      )}
      <IconButton label={t('close')} onClick={dismiss}>
        <Icon name="close" />
      </IconButton>
    </div>
  );
}

/**
 * Shows an action as a command line. Clicking it puts the command at the terminal prompt, including any manifest or
 * patch that's omitted here.
 */
function Code({ code, notice: { tone, isRefusal } }: { readonly code: string; readonly notice: Notice }) {
  const { t } = useTexts('notices');
  const users = usersIn(code);
  // The adjacent button copies the equivalent script command.
  if (users) return <p className="notice__text">{t('users', users)}</p>;
  // A fault's line isn't a command, so it is never shown.
  const [, fault, target = '', method] = /^fault (\S+) (\S+)(?: # (.*))?/.exec(code) ?? [];
  if (fault && isRefusal) return <p className="notice__text">{actionLabel({ fault: fault as FaultType, target })}</p>;
  if (fault) return tone === 'done' && <p className="notice__text">{describeFault(fault, method ?? target)}</p>;
  if (!code.startsWith('kubectl ')) return <code className="notice__code">{code}</code>;
  return (
    <button className="notice__line" title={t('useLine', { line: code })} onClick={() => store().offerLine(code)}>
      <code className="notice__code">{code.replace(/<<'EOF'\n.*/s, '…').replace(/ -p '\{.*/, ' …')}</code>
    </button>
  );
}

function useNoticeText({ key, params, divergence }: Notice): string {
  const { t, i18n } = useTexts('notices');
  const blanks = {
    details: divergence ? divergenceText(divergence) : '',
    ...params,
    time: typeof params['us'] === 'number' ? clockText(params['us']) : '',
    span: typeof params['span'] === 'number' ? formatSpan(params['span']) : '',
    problem: problem(),
  };
  function problem(): string {
    const code = `problem.${String(params['code'] ?? '')}`;
    return i18n.exists(`notices:${code}`) ? t(code as 'problem.text', params) : '';
  }
  return t(key as 'done', { ...blanks, keySeparator: key.startsWith('crashed') ? false : '.' });
}
