import type { PacketRefusal } from './packets.ts';

/**
 * How a call ended. `status`: an HTTP status of 400 or more. `not-http`: the server speaks another protocol. `no-name`:
 * DNS doesn't know the host. `no-dns`: DNS didn't answer. `no-address`: the address is invalid, or its variable unset.
 */
export type CallOutcome =
  'ok' | 'status' | 'not-http' | 'refused' | 'no-route' | 'timeout' | 'no-name' | 'no-dns' | 'no-address';

/** The recent calls of a container's main process to one host. */
export interface CallState {
  /** The name that the program used, or else an IP address. */
  readonly host: string;
  readonly ip?: string | undefined;
  readonly port?: number | undefined;
  /** Set if a behavior lists the call. */
  readonly isDeclared?: boolean;
  readonly guessedFrom?: string | undefined;
  /** A recent failure, or else `ok`. Absent until the first call has ended. */
  readonly outcome?: CallOutcome | undefined;
  /** Set if other recent calls succeeded. */
  readonly isPartial?: boolean;
  readonly status?: number | undefined;
  /** Set if the status is the 503 of a server that kept the call waiting for a CPU until it gave up. */
  readonly isQueueTimeout?: true;
  readonly tookUs?: number | undefined;
  /** The NetworkPolicies that dropped the call or its DNS query. */
  readonly stopped?: PacketRefusal | undefined;
  /** When a call ended. While calls go on, it's at most 8 seconds behind the latest. */
  readonly atUs?: number;
}

/** Whom a container calls, and the settings of its behavior if it has one. */
export interface CallsReading {
  readonly type: 'calls';
  readonly about: string;
  readonly uid: string;
  readonly part: string;
  readonly container: string;
  readonly calls: readonly CallState[];
  /** A `Behavior`: all that apply to the container, merged. */
  readonly settings?: object | undefined;
}
