import { Tabs } from 'radix-ui';
import { useEffect, useMemo, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { BROWSER, type OutputRecord } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { store, TERMINAL } from '../../state/index.ts';
import { Button, Icon } from '../../ui/index.ts';
import { lazy } from '../../ui/lazy.tsx';
import { FetchRequests } from '../fetch/FetchRequests.tsx';
import { AddFiles } from './AddFiles.tsx';
import {
  closeTab,
  MAX_TABS,
  newTab,
  openTabs,
  recordsOf,
  runningCommand,
  selectTab,
  tabNumber,
  useVisibleRecords,
} from './tabs.ts';
import { TerminalPanel } from './TerminalPanel.tsx';
import { isIdleFrame } from '../../ui/pending-focus.ts';
import './tabs.css';

const BrowserPane = lazy(() => import('./BrowserPane.tsx').then((module) => module.BrowserPane));

/** The Terminal panel: a tab for each shell, and one for the browser. */
export function TerminalTabs() {
  const { t } = useTexts('terminalTabs');
  const { active, opened, isBrowsing } = useStore(store().transcript);
  const records = useVisibleRecords();
  const ids = useMemo(() => openTabs(records, [...opened, active]), [records, opened, active]);
  const selected = isBrowsing ? BROWSER : active;
  useBrowserLaunch();
  const isFull = ids.length === MAX_TABS;
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isIdleFrame()) return;
    list.current?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [selected]);
  return (
    <Tabs.Root
      className={`shells ${ids.length === 1 && !isBrowsing ? 'shells--single' : ''}`}
      activationMode="manual"
      value={selected}
      onValueChange={selectTab}
      onKeyDownCapture={(event) => onShortcut(event, [...ids, BROWSER], selected)}
    >
      <div className="shells__bar">
        <Tabs.List ref={list} className="shells__list" aria-label={t('tabs')}>
          {ids.map((id) => (
            <ShellTab key={id} id={id} records={records} />
          ))}
          <Tabs.Trigger value={BROWSER} className="shells__tab">
            {t('browser')}
          </Tabs.Trigger>
        </Tabs.List>
        <Button
          look="quiet"
          aria-label={t('new')}
          disabled={isFull}
          title={t(isFull ? 'full' : 'newHint')}
          aria-keyshortcuts="Alt+T"
          onClick={newTab}
        >
          <Icon name="plus" size={14} />
          <span>{t('new')}</span>
        </Button>
        <AddFiles />
      </div>
      {ids.length === 1 && !isBrowsing && <NewTabTip records={records} />}
      {ids.map((id) => (
        <TabContent key={id} id={id} isSelected={id === selected}>
          <TerminalPanel terminal={id} isActive={id === selected} />
        </TabContent>
      ))}
      <Tabs.Content value={BROWSER} className="shells__content" tabIndex={-1}>
        <BrowserPane />
      </Tabs.Content>
      <FetchRequests />
    </Tabs.Root>
  );
}

/** Tutorials say to open a second terminal after these commands. */
function NewTabTip({ records }: { readonly records: readonly OutputRecord[] }) {
  const { t } = useTexts('terminalTabs');
  const isListening = /^(kubectl|k) (-\S+ ([^-\s]\S* )?)*(port-forward|proxy)( [^&]*)?$/.test(
    runningCommand(recordsOf(records, TERMINAL)) ?? '',
  );
  return (
    isListening && (
      <p className="shells__tip" role="status">
        {t('keepsRunning')}
      </p>
    )
  );
}

/** Mounts when it's first selected, because xterm can't measure a hidden element. It then keeps a half-typed line. */
function TabContent({
  id,
  isSelected,
  children,
}: {
  readonly id: string;
  readonly isSelected: boolean;
  readonly children: ReactNode;
}) {
  const [wasSelected, setWasSelected] = useState(isSelected);
  if (isSelected && !wasSelected) setWasSelected(true);
  return (
    <Tabs.Content value={id} className="shells__content" tabIndex={-1} forceMount hidden={!isSelected}>
      {wasSelected && children}
    </Tabs.Content>
  );
}

function ShellTab({ id, records }: { readonly id: string; readonly records: readonly OutputRecord[] }) {
  const { t } = useTexts('terminalTabs');
  const command = useMemo(() => runningCommand(recordsOf(records, id)), [records, id]);
  const canClose = id !== TERMINAL;
  return (
    <Tabs.Trigger
      value={id}
      className="shells__tab"
      title={command === undefined ? undefined : t('running', { command })}
      aria-keyshortcuts={canClose ? 'Delete Alt+W' : undefined}
      onClick={() => store().offerLine()}
      onKeyDown={(event) => event.key === 'Delete' && (event.preventDefault(), closeTab(id))}
    >
      {command !== undefined && <span className="shells__running" />}
      {t('shell', { number: tabNumber(id) })}
      {canClose && (
        // A tab can't contain a button. With a keyboard, Delete closes the tab.
        <span
          className="shells__close"
          aria-hidden="true"
          title={t('close')}
          onMouseDown={(event) => event.preventDefault()}
          onClick={(event) => (event.stopPropagation(), closeTab(id))}
        >
          <Icon name="close" size={12} />
        </span>
      )}
    </Tabs.Trigger>
  );
}

/** Browsers keep Ctrl+T, Ctrl+W and Ctrl+PageDown for their own tabs, so these shortcuts use Alt. */
function onShortcut(event: KeyboardEvent, ids: readonly string[], selected: string): void {
  // React also passes on the events of the editor dialog, which is elsewhere in the document.
  if (!event.altKey || event.ctrlKey || event.metaKey || !event.currentTarget.contains(event.target as Node)) return;
  if (event.code === 'KeyT') newTab();
  else if (event.code === 'KeyW') closeTab(selected);
  else if (event.key === 'PageDown' || event.key === 'PageUp') {
    const next = ids.at((ids.indexOf(selected) + (event.key === 'PageDown' ? 1 : -1)) % ids.length)!;
    selectTab(next);
    if (next !== BROWSER) store().offerLine();
  } else return;
  event.preventDefault();
  event.stopPropagation();
}

/**
 * Shows the browser when a typed command, such as `minikube service`, opens a page. Call the returned function on
 * input. A page that a replay opens doesn't change the tab.
 */
function useBrowserLaunch(): void {
  const hasInput = useRef(false);
  useEffect(
    () =>
      store().transcript.subscribe((now, before) => {
        if (now.epoch !== before.epoch) hasInput.current = false;
        if (now.records === before.records) return;
        const added = now.records.slice(now.records.lastIndexOf(before.records.at(-1)!) + 1);
        hasInput.current ||= added.some(
          ({ kind, text }) => kind === 'typed' && now.typedHere.get(text.trim()) === now.epoch,
        );
        if (!hasInput.current || !added.some(startsVisit)) return;
        hasInput.current = false;
        selectTab(BROWSER);
      }),
    [],
  );
}

const startsVisit = ({ kind, result }: OutputRecord): boolean =>
  kind === 'visit' && (result === undefined || ('error' in result && result.error === 'address'));
