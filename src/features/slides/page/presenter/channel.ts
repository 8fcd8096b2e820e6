import type { ClockCommand } from '../../../../protocol/index.ts';
import type { Language, Theme } from '../../../../app/state/index.ts';

/** An event and its description. */
export interface Happening {
  readonly us: number;
  readonly text: string;
}

export interface NotedQuestion {
  readonly choices: readonly {
    readonly text: string;
    readonly isCorrect: boolean;
    readonly why: string;
    readonly votes: string;
  }[];
  /** Set until the answer is revealed. `turnout` is a text such as "18 of 30 answered", and `action` a button's label. */
  readonly vote: { readonly turnout: string; readonly action: string | undefined } | undefined;
}

/** The state sent to the presenter window a few times per second. */
export interface StageWord {
  readonly type: 'stage';
  readonly language: Language;
  readonly theme: Theme;
  readonly cluster: string;
  /** The displayed time, and whether it's in the past. */
  readonly us: number;
  readonly past: boolean;
  readonly paused: boolean;
  readonly tempo: string;
  /** The latest first. */
  readonly happened: readonly Happening[];
  /** The running lesson, with its current and next step. */
  readonly lesson: {
    readonly title: string;
    readonly step: number;
    readonly steps: number;
    readonly text: string;
    readonly next: string | null;
  } | null;
  /** The last slide shown and the next one. Null if there are no slides or none has been shown. */
  readonly slide: {
    readonly at: number;
    readonly count: number;
    readonly name: string;
    readonly notes: string;
    /** Every slide's title. */
    readonly outline: readonly string[];
    readonly question: NotedQuestion | undefined;
    readonly canWatchAgain: boolean;
    readonly hasLeft: boolean;
    readonly next: string | null;
  } | null;
  /** Whether the share link's QR code is shown to the class. */
  readonly code: boolean;
}

/** A request from the presenter window. */
export type NotesWord =
  | { readonly type: 'hello' | 'pause' | 'again' | 'return' | 'vote' }
  | { readonly type: 'jump'; readonly number: number }
  | { readonly type: 'clock'; readonly command: ClockCommand }
  | { readonly type: 'walk'; readonly by: 1 | -1 }
  | { readonly type: 'code'; readonly shown: boolean };

export const SPEEDS = ['auto', '0.1', '1', '10', '60', '300'] as const;

/** Opens the channel between a page and its presenter window. `id` separates pages in the same browser. */
export const channelOf = (id: string): BroadcastChannel => new BroadcastChannel(`kubeglass notes ${id}`);
