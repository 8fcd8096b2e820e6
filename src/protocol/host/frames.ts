import type { CommandResult, ManifestProblem } from '../commands/commands.ts';
import type { WireChange } from '../records/diff.ts';
import type { Divergence } from '../sessions/differences.ts';
import type { FleetBlock } from '../records/fleet.ts';
import type { Hang, HangReport } from './hang.ts';
import type { DetailsOf, TallyRecord } from '../insides/index.ts';
import type {
  MarkRecord,
  MessageFate,
  MessageKind,
  MessageRecord,
  OutputRecord,
  SpanRecord,
  StationRecord,
  WorkRecord,
} from '../records/records.ts';
import type { Arrival, LoggedCommand, Naming, SessionFile } from '../sessions/session-file.ts';
import type { Topology } from '../scenarios/topology.ts';
import type { TripRecord } from '../records/trips.ts';

/**
 * The state of the playback clock. `speed` is the current pace in virtual ms per real ms, and changes constantly in
 * auto mode.
 */
export interface ClockState {
  readonly paused: boolean;
  readonly mode: 'auto' | 'fixed' | 'max';
  readonly speed: number;
  /** Set while Auto tempo takes its time over an action's trips, which the user can skip. */
  readonly showsTrips?: true;
  /** Set while the clock runs although nothing is in progress, so that nobody would miss it if it stopped. */
  readonly isIdle?: true;
}

/** Messages per link and kind since the last frame, when there are too many to show one by one. */
export interface LinkRate {
  readonly from: string;
  readonly to: string;
  readonly kind: MessageKind;
  readonly count: number;
}

/** A notable moment, marked by the simulation. `key` and `params` are translated like those of a `why` record. */
export interface Bookmark {
  readonly atUs: number;
  readonly key: string;
  readonly about: string;
  readonly params: Readonly<Record<string, string | number | boolean>>;
  /** The process that gave the reason. Commands and faults have none. */
  readonly actor?: string;
}

/** A value that a student's classmates don't get, and the path of the field that it belongs in. */
export type OwnValue = readonly [path: readonly string[], value: unknown];

/** The changes since the last frame that the viewer acknowledged, in time order. A frame never holds the full state. */
export interface Frame {
  readonly type: 'frame';
  /** In a class: the page is catching up, and these changes don't reach `nowUs` yet. */
  readonly isPartial?: boolean;
  /** In a class: the student's own values, for which the rest of the frame has placeholders. */
  readonly own?: readonly OwnValue[];
  readonly seq: number;
  /** Increases with every fork. Frames of an older branch must be ignored. */
  readonly branch: number;
  readonly nowUs: number;
  readonly revision: number;
  readonly clock: ClockState;
  readonly changes: readonly WireChange[];
  /** Changes up to this time are collapsed into one per record, so the viewer can't rewind any further. */
  readonly sinceUs?: number;
  /** The pods and nodes of a cluster that is too large for full records; see `isFleet`. */
  readonly fleet?: readonly FleetBlock[];
  /** The messages sent since the last frame. `fates` lists those whose fate changed, as `[id, fate, receivedUs]`. */
  readonly messages: readonly MessageRecord[];
  readonly fates: readonly (readonly [number, MessageFate, number])[];
  readonly rates: readonly LinkRate[];
  readonly marks: readonly MarkRecord[];
  readonly bookmarks: readonly Bookmark[];
  /** Terminal output, in order. */
  readonly output: readonly OutputRecord[];
  /** The outcomes of end users' requests, per second. Absent if there were no requests. */
  readonly tallies?: readonly TallyRecord[];
  /** The trips that have started or changed. Each replaces the one with its ID. */
  readonly trips?: readonly TripRecord[];
  /**
   * Known upcoming moments, such as an eviction, as `[atUs, key, about]`, soonest first. The keys are defined in
   * `observe/waits.ts`.
   */
  readonly upcoming: readonly (readonly [number, string, string])[];
}

/** One completion. `text` replaces the input from the answer's `start` offset. */
export interface Completion {
  readonly text: string;
  /** True if no space should be added after it, as for a directory or `--flag=`. */
  readonly open?: boolean;
}

export interface SchemaField {
  readonly name: string;
  /** As `kubectl explain` names it: `[]Container`. */
  readonly type: string;
  readonly required: boolean;
  readonly description: string;
  readonly values?: readonly string[];
}

export type Answer =
  | { readonly about: 'chain'; readonly spans: readonly SpanRecord[] }
  /** `chain` is newest first, and `spans` oldest first. `more` is the number of omitted spans. */
  | {
      readonly about: 'story';
      readonly chain: readonly SpanRecord[];
      readonly spans: readonly SpanRecord[];
      readonly works: readonly WorkRecord[];
      readonly stations: readonly StationRecord[];
      readonly more: number;
    }
  /**
   * Oldest first, starting with the request that created the object. `remembered` is false if that request was
   * discarded or never sent.
   */
  | { readonly about: 'said'; readonly spans: readonly SpanRecord[]; readonly remembered: boolean }
  /**
   * Write requests, their commits, reasons, commands and faults, oldest first. `remembered` is false if the start of
   * the period was discarded.
   */
  | { readonly about: 'done'; readonly spans: readonly SpanRecord[]; readonly remembered: boolean }
  | { readonly about: 'trace'; readonly json: string }
  | { readonly about: 'details'; readonly details: DetailsOf<string> | null }
  | { readonly about: 'session'; readonly session: SessionFile }
  /** `names` are `namespace/name`. With `withheld`, this viewer may not read Secrets and gets the session without its commands. */
  | { readonly about: 'secrets'; readonly names: readonly string[]; readonly withheld?: true }
  | { readonly about: 'arrival'; readonly arrivesAt?: Arrival }
  | { readonly about: 'completions'; readonly start: number; readonly completions: readonly Completion[] }
  | { readonly about: 'files'; readonly files: readonly { readonly path: string; readonly text: string }[] }
  | {
      readonly about: 'schema';
      readonly description: string;
      readonly type: string;
      readonly fields: readonly SchemaField[];
    }
  | { readonly about: 'kinds'; readonly kinds: readonly { readonly apiVersion: string; readonly kind: string }[] }
  | { readonly about: 'problems'; readonly problems: readonly ManifestProblem[] }
  | { readonly about: 'live'; readonly live: string; readonly wanted: string; readonly found: number }
  | { readonly about: 'notes'; readonly notes: readonly string[] }
  | { readonly about: 'hash'; readonly traceHash: string; readonly stateHash: string; readonly nowUs: number };

/**
 * The messages from a host to a viewer.
 *
 * After a `reset` with `keepsPast` false, the viewer starts from empty tables, and the first frames bring the whole
 * history up to `atUs`. With `keepsPast` true (a fork), the viewer keeps its data up to and including `atUs`, drops the
 * rest, and the next frames continue from there. A `readOnly` viewer can't change anything. A host with many viewers
 * leaves `log` empty, and a viewer that needs it asks for the session. `astrayUs` is the time at which the replayed
 * state differs from the state that was saved.
 */
export type HostMessage =
  | {
      readonly type: 'reset';
      readonly branch: number;
      readonly keepsPast: boolean;
      readonly atUs: number;
      readonly topology: Topology;
      readonly seed: string;
      readonly naming: Naming;
      readonly revision: number;
      readonly log: readonly LoggedCommand[];
      readonly readOnly?: boolean;
      readonly astrayUs?: number;
      readonly divergence?: Divergence;
    }
  | Frame
  | { readonly type: 'result'; readonly id: number; readonly result: CommandResult }
  | { readonly type: 'answer'; readonly id: number; readonly answer: Answer }
  | { readonly type: 'logged'; readonly entry: LoggedCommand }
  /** The command at `index` of the log has ended. Precedes its `result`. Only workers send this. */
  | { readonly type: 'exited'; readonly index: number; readonly exitCode: number }
  /** Progress of a long operation. `fraction` is in [0, 1], and `done` marks the end. */
  | { readonly type: 'progress'; readonly what: 'replay' | 'start'; readonly fraction: number; readonly done: boolean }
  /** The replay that this viewer asked for has ended without a `reset`. `isRefused`: it would erase a student's work. */
  | { readonly type: 'abandoned'; readonly ending: 'canceled' | 'failed'; readonly isRefused?: true }
  /** The simulation violated one of its invariants. The host can be restarted from `session`. */
  | { readonly type: 'crashed'; readonly message: string; readonly session: SessionFile }
  /** The simulation hung and was restarted from its log. Follows the `reset`. */
  | ({ readonly type: 'hung' } & HangReport)
  | Heartbeat
  | DownloadReport
  /** Names a Web Lock that the host holds until it ends, for any reason. Only workers send this. */
  | { readonly type: 'lives'; readonly lock: string };

/** A worker is waiting for part of the simulation's code. After `failed` its session is intact, but may not be able to continue. */
export interface DownloadReport {
  readonly type: 'download';
  readonly state: 'slow' | 'failed';
}

/** From a worker to the page's watchdog: what to assume if this is the worker's last message. */
export interface Heartbeat extends Hang {
  readonly type: 'heartbeat';
  /** Increases only when the simulation has made progress. */
  readonly count: number;
  /** True if the worker reports the cause of every task, not only of commands that are being executed. */
  readonly isTraced: boolean;
}

/**
 * Sent to an idle worker so that it can run this session ahead of time. It reports nothing until the session is
 * started.
 */
export interface Foresight {
  readonly type: 'foresee';
  readonly session: SessionFile;
}

/** A worker with this name starts running the first-visit session by itself, as if it had received a `Foresight`. */
export type WorkerName = 'first visit';
