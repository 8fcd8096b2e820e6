import type { LookupNote } from '../../simulation/contracts/lookup-note.ts';

export type { LookupTry } from '../../simulation/contracts/lookup-note.ts';

/** The latest DNS lookup of one name in a pod. */
export interface Lookup extends LookupNote {
  /** Set if a command that a user ran made it, rather than a container's main process. */
  readonly isCommand: boolean;
  /** When it ended. A main process's lookup with the same result and rate as the last one doesn't change this. */
  readonly atUs: number;
  /** The lookups per second. While there is such a rate, `atUs` is at most 4 seconds behind. Absent if it's low. */
  readonly perSecond?: number | undefined;
}

/** The names that a pod has looked up most recently. */
export interface LookupsReading {
  readonly type: 'lookups';
  readonly about: string;
  readonly uid: string;
  /** No container can have this name. */
  readonly part: '@lookups';
  /** Empty only for viewers who may not read Secrets, because a name can hold one. */
  readonly lookups: readonly Lookup[];
}
