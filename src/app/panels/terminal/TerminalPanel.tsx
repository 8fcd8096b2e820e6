import { useEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { store, isPast, TERMINAL } from '../../state/index.ts';
import { takeLetters } from '../../ui/early-letters.ts';
import { completeFocusRequest } from '../../ui/pending-focus.ts';
import { VersionNotes } from '../versions/VersionNotes.tsx';
import { EmptyClusterOffer } from './EmptyClusterOffer.tsx';
import { ForwardOffer } from './ForwardOffer.tsx';
import { Emulator } from './emulator.ts';
import { FollowRequest, requestOf, ResponseNotes } from './FollowRequest.tsx';
import { ClockHint, NextBareStep, PressEnter, Welcome } from './Hints.tsx';
import { MoreRoom } from './MoreRoom.tsx';
import { Notes } from './Notes.tsx';
import { OpenEditor } from './OpenEditor.tsx';
import type { ScreenSize } from './output-fits.ts';
import { ShortNameNote } from './ShortNameNote.tsx';
import { StaleReadyNote } from './StaleReadyNote.tsx';
import { Suggestions } from './Suggestions.tsx';
import { recordsOf, runningCommand, useVisibleRecords } from './tabs.ts';
import { TerminalKeys } from './TerminalKeys.tsx';
import { useAppliedManifests } from './useAppliedManifests.ts';
import { useCompletion } from './useCompletion.ts';
import { type OutputRecord } from '../../../protocol/index.ts';
import { watchSize } from '../../ui/watch-size.ts';
import './terminal.css';

interface TerminalPanelProps {
  readonly terminal: string;
  /** Whether this tab is shown. */
  readonly isActive: boolean;
}

function OutputNotes({ records }: { readonly records: readonly OutputRecord[] }) {
  return (
    <>
      <VersionNotes manifests={useAppliedManifests(records)} />
      <ShortNameNote records={records} />
      <StaleReadyNote records={records} />
    </>
  );
}

/** A terminal on a machine outside the cluster. It shows the transcript as of the displayed time. */
export function TerminalPanel({ terminal, isActive }: TerminalPanelProps) {
  const { t } = useTexts('terminal');
  const place = useRef<HTMLDivElement>(null);
  const emulator = useRef<Emulator>(null);
  const [search, setSearch] = useState<string>();
  const { offer, complete, forget } = useCompletion(emulator, terminal);
  // True while a command inserted by the page is waiting for Enter.
  const [waits, setWaits] = useState(false);
  // The request whose follow button is hidden, so that it doesn't cover the next command.
  const [passed, setPassed] = useState<number>();
  const [isTyping, checkTyping] = useTyping(emulator);
  const changed = (): void => {
    checkTyping();
    forget();
    setWaits(false);
    setPassed(requestOf(recordsOf(store().transcript.getState().records, terminal)));
  };
  const calls = useRef({ complete, changed });
  useEffect(() => {
    calls.current = { complete, changed };
  });
  const label = t('label');
  useEffect(() => {
    const own = new Emulator(place.current!, label, {
      onInput: (input, onRefused) => store().type(input, own.columns, terminal, onRefused),
      onComplete: (line, turn) => calls.current.complete(line, turn),
      onLine: () => calls.current.changed(),
      onSearch: setSearch,
      // In a challenge, the clue is often at the end of a long line.
      wrapsTables: () => store().world.isConcealed,
    });
    emulator.current = own;
    const stop = watchSize(place.current!, () => own.resize());
    return () => {
      stop();
      own.dispose();
      emulator.current = null;
    };
  }, [label, terminal]);
  const { records, epoch, opened } = useShown(emulator, label, terminal);
  useOffered(emulator, setWaits, isActive);
  const size = useScreenSize(emulator, label);
  const request = requestOf(records);
  const hasStory = useStore(store().storyPlayer.state, ({ story }) => story !== null);
  const isFollowable = request !== undefined && request !== passed && !hasStory;
  return (
    <div className="terminal">
      {waits && <PressEnter onEnter={() => emulator.current?.enter()} />}
      {search !== undefined && <p className="terminal__search">{t('search', { what: search })}</p>}
      <div className="terminal__screen" ref={place} data-epoch={epoch} />
      <div className="terminal__overlay">
        <div className="terminal__corner">
          {!waits && <ClockHint busy={runningCommand(records) !== undefined} />}
          {!waits && !isTyping && records.length === 0 && terminal === TERMINAL && <Welcome />}
          {isFollowable && <FollowRequest request={request} />}
          {request === undefined && <ForwardOffer records={records} />}
          {!isTyping && !waits && <MoreRoom records={records} size={size} emulator={emulator} />}
        </div>
      </div>
      <Notes isActive={isActive}>
        {!waits && runningCommand(records) === undefined && <NextBareStep />}
        <EmptyClusterOffer records={records} />
        {isFollowable && <ResponseNotes request={request} />}
        <OutputNotes records={records} />
      </Notes>
      <TerminalKeys emulator={emulator} />
      {offer && <Suggestions offer={offer} />}
      {opened && <OpenEditor record={opened} />}
    </div>
  );
}

/** Whether there is text at the prompt, which the buttons over the screen give way to, and a function that checks. */
function useTyping(emulator: React.RefObject<Emulator | null>): readonly [boolean, () => void] {
  const [isTyping, setTyping] = useState(false);
  // A key is reported before the line editor gets it.
  return [isTyping, () => void setTimeout(() => setTyping(!!emulator.current?.line))];
}

/** The terminal's columns and rows. The emulator is replaced when the `label` changes. */
function useScreenSize(emulator: React.RefObject<Emulator | null>, label: string): ScreenSize {
  const [size, setSize] = useState<ScreenSize>({ cols: Infinity, rows: Infinity });
  useEffect(() => {
    const { terminal } = emulator.current!;
    const listener = terminal.onResize(setSize);
    setSize({ cols: terminal.cols, rows: terminal.rows });
    return () => listener.dispose();
  }, [emulator, label]);
  return size;
}

/** On a deck's slide, earlier output would look current. It's left out, unless the slide is about the terminal. */
function useSlideStartUs(): number {
  const { deck } = store();
  const slide = useStore(deck.state, ({ at, shown }) =>
    shown && deck.slides.length > 1 ? deck.slides[at] : undefined,
  );
  return slide && slide.panel !== 'terminal' ? slide.atUs : 0;
}

/** Writes the records up to the displayed time to the terminal. */
function useShown(emulator: React.RefObject<Emulator | null>, label: string, terminal: string) {
  const epoch = useStore(store().transcript, (state) => state.epoch);
  const past = useStore(store().playback, isPast);
  const all = useVisibleRecords();
  const fromUs = useSlideStartUs();
  const records = useMemo(() => {
    const own = recordsOf(all, terminal);
    const prompt = own.findLastIndex(({ kind, atUs }) => kind === 'prompt' && atUs < fromUs);
    return own.slice(Math.max(0, prompt));
  }, [all, terminal, fromUs]);
  // Use a separate epoch for the past, so that entering or leaving it redraws the terminal.
  const shownEpoch = past ? -1 - epoch : epoch;
  useEffect(() => emulator.current?.show(records, shownEpoch), [emulator, records, shownEpoch, label]);
  const opened = records.findLast(({ kind }) => kind === 'editor' || kind === 'editor-closed');
  return { records, epoch: shownEpoch, opened: opened?.kind === 'editor' && !past ? opened : undefined };
}

/** Puts a clicked command at the prompt, where it waits for Enter. */
function useOffered(
  emulator: React.RefObject<Emulator | null>,
  setWaits: (waits: boolean) => void,
  isActive: boolean,
): void {
  const offered = useStore(store().transcript, (state) => (isActive ? state.offered : undefined));
  useEffect(() => {
    const own = emulator.current;
    if (offered === undefined || !own) return;
    const editor = document.querySelector<HTMLElement>('.shells__content:not([hidden]) .edit-dialog .cm-content');
    if (store().transcript.getState().focuses) completeFocusRequest(editor ?? own);
    store().transcript.setState({ offered: undefined });
    // In development, React replaces the first emulator at once.
    queueMicrotask(() => emulator.current?.typeAhead(takeLetters()));
    if (offered === '') return;
    own.line = offered;
    setWaits(true);
  }, [emulator, offered, setWaits]);
}
