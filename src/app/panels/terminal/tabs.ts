import { useMemo } from 'react';
import { useStore } from 'zustand';
import { BROWSER, type OutputRecord } from '../../../protocol/index.ts';
import { isPast, store, TERMINAL, viewUs } from '../../state/index.ts';
import { Interrupted } from '../../state/session/index.ts';

export const MAX_TABS = 9;
const IDS = Array.from({ length: MAX_TABS }, (_, i) => (i === 0 ? TERMINAL : `${TERMINAL}-${i + 1}`));

export const tabNumber = (id: string): number => IDS.indexOf(id) + 1;

/** The records of all tabs up to the displayed time. */
export function useVisibleRecords(): readonly OutputRecord[] {
  const all = useStore(store().transcript, ({ records }) => records);
  const untilUs = useStore(store().playback, (state) => (isPast(state) ? viewUs(state) : Infinity));
  return useMemo(() => (untilUs === Infinity ? all : all.filter(({ atUs }) => atUs <= untilUs)), [all, untilUs]);
}

/** One tab's records. A closed tab's ID can be used again, so they start after it was last closed. */
export function recordsOf(all: readonly OutputRecord[], id: string): readonly OutputRecord[] {
  const own = all.filter(({ terminal }) => terminal === id);
  return own.slice(own.findLastIndex(({ kind }) => kind === 'closed') + 1);
}

/** The command that is running in the foreground of a tab, given the tab's records. */
export function runningCommand(records: readonly OutputRecord[]): string | undefined {
  const prompt = records.findLastIndex(({ kind }) => kind === 'prompt');
  return records
    .slice(prompt + 1)
    .find(({ kind }) => kind === 'typed')
    ?.text.trim();
}

/** The IDs of the open tabs, in order: the first, those in `opened`, and those that have records. */
export function openTabs(records: readonly OutputRecord[], opened: readonly string[]): string[] {
  const isOpen = new Map<string, boolean>();
  for (const { terminal, kind } of records) isOpen.set(terminal, kind !== 'closed');
  return IDS.filter((id) => id === TERMINAL || opened.includes(id) || isOpen.get(id));
}

/** Shows a terminal tab, or the browser. */
export function selectTab(id: string): void {
  store().transcript.setState(id === BROWSER ? { isBrowsing: true } : { active: id, isBrowsing: false });
}

/** Opens a tab and focuses it. Returns its ID, or undefined if there are too many. The log has it from its first input. */
export function newTab(): string | undefined {
  const { records, opened, active } = store().transcript.getState();
  const open = openTabs(records, [...opened, active]);
  const id = IDS.find((candidate) => !open.includes(candidate));
  if (id === undefined) return undefined;
  store().transcript.setState({ opened: [...opened, id], active: id });
  store().offerLine();
  return id;
}

/** Closes a tab and ends its commands. Undo brings it back. The first tab stays open. */
export function closeTab(id: string): void {
  if (tabNumber(id) <= 1) return;
  const { records, opened, active } = store().transcript.getState();
  const open = openTabs(records, [...opened, active, id]);
  store().transcript.setState({
    opened: opened.filter((other) => other !== id),
    active: id === active ? open[open.indexOf(id) - 1]! : active,
  });
  store().offerLine();
  if (recordsOf(records, id).length === 0) return;
  store()
    .act({ type: 'terminal', terminal: id, input: '', close: true })
    .catch((error: unknown) => {
      if (!(error instanceof Interrupted)) throw error;
    });
}
