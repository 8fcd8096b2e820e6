import { createStore } from 'zustand/vanilla';
import { type OutputRecord, trimOutput } from '../../../protocol/index.ts';

/** More than the terminal's scrollback holds. */
const MAX_RECORDS = 20_000;

/** The output of the page's terminal tabs and its browser, in order. `epoch` changes when a new branch starts. */
export interface TranscriptState {
  readonly records: readonly OutputRecord[];
  readonly epoch: number;
  /** The ID of the terminal that gets the input. */
  readonly active: string;
  /** Tabs that the user opened. A tab also exists if it has records. */
  readonly opened: readonly string[];
  /** Whether the browser is shown instead of the active terminal. */
  readonly isBrowsing: boolean;
  /** A line to put at the prompt. */
  readonly offered: string | undefined;
  /** Whether the offer also focuses the terminal. */
  readonly focuses: boolean;
  /** When the last command ended, in virtual µs, if it failed. Otherwise -1. */
  readonly failedUs: number;
  /** What was typed on this page, not replayed or typed by another viewer, with the `epoch` at that time. */
  readonly typedHere: Map<string, number>;
  /** The lines from this page that are waiting or running. */
  readonly unfinished: Set<string>;
}

/** The ID of the page's first terminal. Further tabs are `page-2` and so on. Scripts may open others. */
export const TERMINAL = 'page';

export const isPageTerminal = (id: string): boolean => /^page(-[2-9]|-browser)?$/.test(id);

const oneTab = { active: TERMINAL, opened: [], isBrowsing: false };

export const createTranscript = () =>
  createStore<TranscriptState>()(() => ({
    ...oneTab,
    records: [],
    epoch: 0,
    offered: undefined,
    focuses: true,
    failedUs: -1,
    typedHere: new Map(),
    unfinished: new Set(),
  }));
export type Transcript = ReturnType<typeof createTranscript>;

export function takeOutput(transcript: Transcript, output: readonly OutputRecord[]): void {
  const own = output.filter(({ terminal }) => isPageTerminal(terminal));
  if (own.length === 0) return;
  transcript.setState(({ records }) => {
    const all = [...records, ...own];
    return { records: all.length > MAX_RECORDS ? trimOutput(all, MAX_RECORDS / 2) : all };
  });
}

/** Removes output after `atUs`, where a new branch starts. A negative time also closes the extra tabs. */
export function truncateOutput(transcript: Transcript, atUs: number): void {
  transcript.setState(({ records, epoch, failedUs }) => ({
    failedUs: failedUs > atUs ? -1 : failedUs,
    records: records.filter((record) => record.atUs <= atUs),
    epoch: epoch + 1,
    ...(atUs < 0 && oneTab),
  }));
}

/** Whether a command is running in the selected terminal tab. */
export function isTerminalBusy({ records, active }: TranscriptState): boolean {
  const last = records.findLast(({ terminal, kind }) => terminal === active && (kind === 'typed' || kind === 'prompt'));
  return last?.kind === 'typed';
}
