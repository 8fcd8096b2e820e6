import type { Divergence } from '../../../protocol/sessions/differences.ts';
import type {
  Engine,
  Frame,
  HangReport,
  HostMessage,
  LoggedCommand,
  Refusal,
  SessionFile,
} from '../../../protocol/index.ts';
import type { Connect, HostPort } from './host-port.ts';
import type { SavedSessions } from './saved-sessions.ts';
import type { Origin } from './user-work.ts';

export type Reset = Extract<HostMessage, { type: 'reset' }>;
export type Progress = Extract<HostMessage, { type: 'progress' }>;

/** A session event to report to the user. */
export type SessionNotice =
  | { readonly about: 'restored'; readonly atUs: number }
  /** The user's cluster was replaced by another one, and is saved under this ID. */
  | { readonly about: 'kept'; readonly id: string }
  /** The replayed state at `atUs` differs from the saved one. `engine` is the version that saved it. */
  | { readonly about: 'astray'; readonly atUs: number; readonly engine?: Engine; readonly divergence?: Divergence }
  /** The session that was opened runs under the rules of an earlier revision. */
  | { readonly about: 'earlier-rules' }
  /** The session has unknown fields, which are ignored. */
  | { readonly about: 'unknown-fields'; readonly fields: readonly string[] }
  | { readonly about: 'saved-session-broken'; readonly refusal: Refusal }
  | { readonly about: 'link-broken'; readonly refusal: Refusal }
  | {
      readonly about: 'crashed';
      readonly message: string;
      readonly remedy: 'replayed' | 'last-command-dropped' | 'started-fresh';
    }
  | ({ readonly about: 'hung' } & HangReport)
  /** The worker is waiting for part of its code. `retry` continues the same session in a new worker. */
  | { readonly about: 'download-slow' | 'download-failed'; readonly retry: () => void }
  /** Saved sessions couldn't be read. Without `retry`, the page has opened a copy that was kept outside the database. */
  | { readonly about: 'unread'; readonly error: Error; readonly retry?: () => unknown; readonly isOpening?: true }
  /** `until` aborts when a later save succeeds. */
  | { readonly about: 'not-saved'; readonly message: string; readonly until: AbortSignal }
  /** Another session failed to start. The current one is still open. */
  | { readonly about: 'not-started'; readonly message: string }
  /** A class's server refused to go back, because that would erase a student's work. */
  | { readonly about: 'student-acted' }
  /** The connection status of a served cluster. */
  | { readonly about: 'disconnected' | 'connected' | 'read-only' };

/** Receives a session's events. It never gets frames from earlier branches. */
export interface SessionListener {
  /** Another session is replacing the current one. Its `reset` follows. */
  replaced(): void;
  /** `Session.file` is now a session whose cluster isn't ready yet. `isSaved` says that it's one of the list. */
  loading?(isSaved: boolean): void;
  reset(reset: Reset): void;
  frame(frame: Frame): void;
  logged(entry: LoggedCommand): void;
  progress(progress: Progress): void;
  notice(notice: SessionNotice): void;
}

export interface PageSurroundings {
  readonly connect: Connect;
  /** Connects to the server's cluster. Absent on a standalone page. */
  readonly attach?: Connect;
  readonly saved: SavedSessions;
  /** Resolves a URL fragment that names a session without containing it, such as `#start=three`. */
  readonly named?: (hash: string) => Promise<SessionFile | undefined>;
  /** Whether a link's session may run. If not, this function tells the user why. By default, all sessions may run. */
  readonly admits?: (session: SessionFile) => Promise<boolean>;
  /** The session for a first visit. Defaults to a new cluster. */
  readonly first?: SessionFile;
  /** Calls back once, at the browser's next frame. */
  readonly nextFrame: (callback: () => void) => void;
}

export interface StartOptions {
  /** Keeps the clock paused. By default it runs once the cluster is ready. */
  readonly paused?: boolean;
  /** The ID that the session is saved under. */
  readonly place?: string;
  readonly origin?: Origin['kind'];
  /** Closes the open cluster right away, so that commands wait for the new one. */
  readonly immediate?: boolean;
  /**
   * `begin` shows a session that is never saved, while the open one is held and stays the saved one. `end` goes with
   * starting the held session again. Any other start also ends the detour.
   */
  readonly detour?: 'begin' | 'end';
}

/** A host that is preparing a session while the previous one is still open. */
export interface Next extends StartOptions {
  readonly port: HostPort;
  readonly session: SessionFile;
  /** Its `Session.destination`. */
  readonly identity: object;
  /** Whether the previous session's clock was running. */
  readonly played: boolean;
}
