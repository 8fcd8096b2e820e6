import { useEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useBareStep } from '../../registry/components/use-bare-step.ts';
import { useTexts } from '../../i18n/index.ts';
import { store, isPast, TERMINAL } from '../../state/index.ts';
import { Button } from '../../ui/index.ts';
import { PlayButton } from '../PlayButton.tsx';
import { completeFocusRequest } from '../../ui/pending-focus.ts';
import { VersionNotes } from '../versions/VersionNotes.tsx';
import { EmptyClusterOffer } from './EmptyClusterOffer.tsx';
import { ForwardOffer } from './ForwardOffer.tsx';
import { Emulator } from './emulator.ts';
import { FollowRequest, requestOf } from './FollowRequest.tsx';
import { OpenEditor } from './OpenEditor.tsx';
import { StaleReadyNote } from './StaleReadyNote.tsx';
import { Suggestions } from './Suggestions.tsx';
import { recordsOf, runningCommand, useVisibleRecords } from './tabs.ts';
import { TouchKeys } from './TouchKeys.tsx';
import { useAppliedManifests } from './useAppliedManifests.ts';
import { useCompletion } from './useCompletion.ts';
import './terminal.css';

const tries = [
  ['tryGet', 'kubectl get nodes'],
  ['tryApply', 'kubectl apply -f examples/deployment.yaml'],
  ['tryWatch', 'kubectl get pods -w'],
] as const;

interface TerminalPanelProps {
  readonly terminal: string;
  /** Whether this tab is shown. */
  readonly isActive: boolean;
  readonly onInput: () => void;
}

/** A terminal on a machine outside the cluster. It shows the transcript as of the displayed time. */
export function TerminalPanel({ terminal, isActive, onInput }: TerminalPanelProps) {
  const { t } = useTexts('terminal');
  const place = useRef<HTMLDivElement>(null);
  const emulator = useRef<Emulator>(null);
  const [search, setSearch] = useState<string>();
  const { offer, complete, forget } = useCompletion(emulator, terminal);
  // True while a command inserted by the page is waiting for Enter.
  const [waits, setWaits] = useState(false);
  // The request whose follow button is hidden, so that it doesn't cover the next command.
  const [passed, setPassed] = useState<number>();
  const changed = (): void => (
    forget(),
    setWaits(false),
    setPassed(requestOf(recordsOf(store().transcript.getState().records, terminal)))
  );
  const calls = useRef({ complete, changed, onInput });
  useEffect(() => {
    calls.current = { complete, changed, onInput };
  });
  const label = t('label');
  useEffect(() => {
    const own = new Emulator(place.current!, label, {
      onInput: (input) => (calls.current.onInput(), store().type(input, own.columns, terminal)),
      onComplete: (line, turn) => calls.current.complete(line, turn),
      onLine: () => calls.current.changed(),
      onSearch: setSearch,
      // In a challenge, the clue is often at the end of a long line.
      wrapsTables: () => store().world.isConcealed,
    });
    emulator.current = own;
    const sizes = new ResizeObserver(() => own.resize());
    sizes.observe(place.current!);
    return () => {
      sizes.disconnect();
      own.dispose();
      emulator.current = null;
    };
  }, [label, terminal]);
  const { records, epoch, opened } = useShown(emulator, label, terminal);
  useOffered(emulator, records, setWaits, isActive);
  const manifests = useAppliedManifests(records);
  const request = requestOf(records);
  const storyPlayer = useStore(store().storyPlayer.state, ({ story }) => story !== null);
  return (
    <div className="terminal">
      {waits ? (
        <PressEnter onEnter={() => emulator.current?.enter()} />
      ) : (
        <Hints fresh={records.length === 0 && terminal === TERMINAL} busy={runningCommand(records) !== undefined} />
      )}
      <EmptyClusterOffer records={records} />
      {search !== undefined && <p className="terminal__search">{t('search', { what: search })}</p>}
      <div className="terminal__screen" ref={place} data-epoch={epoch} />
      {request !== undefined && request !== passed && !storyPlayer && <FollowRequest request={request} />}
      {request === undefined && <ForwardOffer records={records} />}
      <VersionNotes manifests={manifests} />
      <StaleReadyNote records={records} />
      <TouchKeys emulator={emulator} />
      {offer && <Suggestions offer={offer} />}
      {opened && <OpenEditor record={opened} />}
    </div>
  );
}

type Records = ReturnType<ReturnType<typeof store>['transcript']['getState']>['records'];

/** Writes the records up to the displayed time to the terminal. */
function useShown(emulator: React.RefObject<Emulator | null>, label: string, terminal: string) {
  const epoch = useStore(store().transcript, (state) => state.epoch);
  const past = useStore(store().playback, isPast);
  const all = useVisibleRecords();
  const records = useMemo(() => recordsOf(all, terminal), [all, terminal]);
  // Use a separate epoch for the past, so that entering or leaving it redraws the terminal.
  const shownEpoch = past ? -1 - epoch : epoch;
  useEffect(() => emulator.current?.show(records, shownEpoch), [emulator, records, shownEpoch, label]);
  const opened = records.findLast(({ kind }) => kind === 'editor' || kind === 'editor-closed');
  return { records, epoch: shownEpoch, opened: opened?.kind === 'editor' && !past ? opened : undefined };
}

/** Puts a clicked command at the prompt, then either runs it or waits for Enter. */
function useOffered(
  emulator: React.RefObject<Emulator | null>,
  records: Records,
  setWaits: (waits: boolean) => void,
  isActive: boolean,
): void {
  const runs = useStore(store().transcript, (state) => state.runs);
  const offered = useStore(store().transcript, (state) => (isActive ? state.offered : undefined));
  useEffect(() => {
    const own = emulator.current;
    if (offered === undefined || !own) return;
    const editor = document.querySelector<HTMLElement>('.shells__content:not([hidden]) .edit-dialog .cm-content');
    if (store().transcript.getState().focuses) completeFocusRequest(editor ?? own);
    if (offered === '') return store().transcript.setState({ offered: undefined });
    // The prompt may not be there yet: xterm draws it a moment later.
    const timer = setInterval(() => {
      if (own.line === undefined) return;
      own.line = offered;
      clearInterval(timer);
      if (runs) own.enter();
      else setWaits(true);
      store().transcript.setState({ offered: undefined });
    }, 30);
    return () => clearInterval(timer);
  }, [emulator, offered, runs, records.length, setWaits]);
}

/** Prompts the user to press Enter, with a button for devices that have no Enter key. */
function PressEnter({ onEnter }: { readonly onEnter: () => void }) {
  const { t } = useTexts('terminal');
  return (
    <div className="terminal__hint terminal__hint--enter" role="status">
      <span>{t('pressEnter')}</span>
      <Button look="primary" onClick={onEnter}>
        {t('run')}
      </Button>
    </div>
  );
}

function Hints({ fresh, busy }: { readonly fresh: boolean; readonly busy: boolean }) {
  const { t } = useTexts('terminal');
  const paused = useStore(store().playback, (state) => state.clock.paused && state.progress === null && state.ready);
  const past = useStore(store().playback, isPast);
  const bare = useBareStep();
  const learns = useStore(store().lesson, ({ id }) => id !== '');
  if (past) return <p className="terminal__hint">{t(store().isInClass ? 'pastInClass' : 'past')}</p>;
  if (busy && paused) {
    return (
      <div className="terminal__hint terminal__hint--paused" role="status">
        <span>{t('paused')}</span>
        <PlayButton label={t('play')} />
      </div>
    );
  }
  // Hide the suggestions during a lesson, where they would distract from its instructions or give away its goal.
  if (learns) return null;
  if (bare && !busy)
    return (
      <div className="terminal__hint">
        <span>{t('next')}</span>
        <div className="terminal__tries">
          <Button title={t('next')} onClick={() => store().offerLine(bare.line, true)}>
            <code>{bare.line}</code>
          </Button>
          {bare.several !== undefined && (
            <Button title={bare.several} onClick={() => store().offerLine(bare.several, true)}>
              {t(`highlyAvailable.${bare.step === 'init' ? 'init' : 'join'}`)}
            </Button>
          )}
        </div>
      </div>
    );
  if (!fresh) return null;
  return (
    <div className="terminal__hint terminal__hint--welcome">
      <span>{t('welcome')}</span>
      <div className="terminal__tries">
        {tries.map(([key, line]) => (
          <Button key={key} title={t(key)} onClick={() => store().offerLine(line, true)}>
            <code>{line}</code>
          </Button>
        ))}
      </div>
    </div>
  );
}
