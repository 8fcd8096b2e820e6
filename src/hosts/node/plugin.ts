import type { IncomingMessage } from 'node:http';
import type { HttpBindings } from '@hono/node-server';
import type { Hono } from 'hono';
import type {
  Answer,
  ClassMessage,
  CommandResult,
  Frame,
  HangReport,
  HostMessage,
  Question,
  SessionFile,
  SimulationCommand,
} from '../../protocol/index.ts';
import type { Status } from '../../simulation/cluster/api.ts';
import type { RunningSession } from '../../simulation/cluster/running-session.ts';
import type { Pki } from './auth/certificates.ts';
import type { ServeOptions } from './options.ts';
import type { ServerHost } from './server-host.ts';
import type { SharedFrame } from './viewers/frames.ts';

/** Extends `kubeglass serve`. A feature declares one by exporting `plugin` from `server/NAME.plugin.ts`. */
export type ServerPlugin = (context: PluginContext) => ServerHooks;

export interface PluginContext {
  readonly serverHost: ServerHost;
  readonly options: ServeOptions;
  /** With --tls: the certificates. */
  readonly pki: Pki | undefined;
  /** With --data: the place for the plug-in's own state. */
  readonly storage: PluginStorage | undefined;
}

/** Keeps JSON values in the data directory. Each plug-in uses a prefix of its own for their keys. */
export interface PluginStorage {
  /** The values that an earlier server saved, by their keys without the prefix. */
  read(prefix: string): Record<string, unknown>;
  /** With `sync`, the values are on disk when this returns. Without it, they're saved with the next command. */
  write(prefix: string, values: object, options: { readonly sync: boolean }): void;
}

export interface ServerHooks {
  /** Routes below /kubeglass/v1. */
  readonly routes?: Hono<{ Bindings: HttpBindings }>;
  /** Replaces the default access rules, under which everyone except the admin is read-only. */
  readonly access?: AccessControl;
  /** Whether a read-only client may send this request although it's a write. */
  allowsWrite?(incoming: IncomingMessage): boolean;
  /** Lines for the startup message. `outsideUrl` is undefined if only this machine can connect. */
  greeting?(url: string, outsideUrl: string | undefined): readonly string[];
  /** Called before a session that a client has sent replaces the current one. */
  onSession?(session: SessionFile): void;
  /** Called after the run was replaced, by a new session or a branch. */
  onReset?(): void;
  /** Called several times a second, between two events of the simulation. */
  onTurn?(): void;
  onHang?(report: HangReport): void;
  onConnect?(page: ConnectedPage): void;
  onDisconnect?(page: ConnectedPage): void;
}

/** Authenticates and authorizes users who have their own keys. */
export interface AccessControl {
  /** The admin's token. */
  readonly token: string;
  /** The largest API request body of anyone but the admin. */
  readonly maxBodyBytes: number;
  /** Returns the name of the user who has this key. */
  identify(key: string): string | undefined;
  /** Returns why a request isn't allowed, or undefined if it is. `isApi` is true for the Kubernetes API. */
  refusal(incoming: IncomingMessage, isApi: boolean): Status | undefined;
  /** Returns undefined if the user has too many pages open. */
  seatFor(incoming: IncomingMessage): Seat | undefined;
}

/** What one page may see and do under an `AccessControl`. */
export interface Seat {
  /** Whether the page gets frames and answers. Such a page can send commands even if it's read-only. */
  readonly mayWatch: boolean;
  /** Undefined if the page has no limits. `ask` queues the answer to a question, and returns false if too many wait. */
  readonly allowance: { ask(answer: () => Promise<number>): boolean } | undefined;
  /** The parts of a frame that only this page gets. */
  ownPart(frame: Pick<SharedFrame, 'output' | 'own'>): Pick<Frame, 'output' | 'own'>;
  /** Whether going back to this virtual time would drop another user's commands. */
  erasesWork(run: RunningSession, atUs: number): boolean;
  /** Returns the command to run for a read-only page, or the reason why it's refused. */
  admit(command: SimulationCommand): SimulationCommand | string;
  /** Called when a command that `admit` returned has finished. */
  onResult(command: SimulationCommand, result: CommandResult): void;
  /** Answers a read-only page. */
  answer(run: RunningSession, question: Question): Answer;
}

export interface ConnectedPage {
  readonly readOnly: boolean;
  readonly seat: Seat | undefined;
  send(message: HostMessage | ClassMessage): void;
  close(reason: string): void;
}
