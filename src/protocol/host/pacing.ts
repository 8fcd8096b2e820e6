// How a page tells its worker what Auto tempo should spend time on. None of it is logged or changes the simulation.

/** Events that play slowly. */
export interface Cue {
  /**
   * A regular expression for an event's fields, joined by tabs. The fields are its type (`why`, `fault`, `event`,
   * `probe`, `failed-requests`, `message`, or `request` for a packet that a command sent), its name and its subject,
   * and for a message its sender and receiver.
   */
  readonly pattern: string;
  /** How many of these events play slowly after each command. The rest race. */
  readonly limit: number;
}

/** Replaces Auto tempo's own choice of what to slow down for. */
export interface Direction {
  readonly cues: readonly Cue[];
  /** The speed while no command is taking effect. Without it, the clock races until the next direction. */
  readonly restSpeed?: number;
  /** A frame ends at this virtual time, so that the page doesn't miss a deadline. */
  readonly deadlineUs?: number | undefined;
  /** A race runs at most this far in one frame, so that the page doesn't miss a short-lived state. */
  readonly strideUs?: number | undefined;
  /** Follows every trip, as free play does. Otherwise only those that lead to a cue are followed. */
  readonly followsTrips?: boolean;
  /** Races even if the user chose a speed. That speed applies again afterward. */
  readonly skips?: boolean;
}

/** What the page draws in motion. Auto tempo doesn't slow down for anything else, except a command's packets. */
export interface Drawn {
  readonly trips: boolean;
  readonly messages: boolean;
}

export type PaceMessage =
  | ({ readonly type: 'draws' } & Drawn)
  /** The latest action's remaining trips and decisions don't play slowly. */
  | { readonly type: 'hurry' }
  /** Null ends the direction. */
  | { readonly type: 'direct'; readonly direction: Direction | null }
  /** Under a direction, the clock races instead of resting until the cluster is idle, for at most this long. */
  | { readonly type: 'effect'; readonly forUs: number }
  /** The next command's effect races, with no slow events, until the cluster is idle or for at most this long. */
  | { readonly type: 'rush'; readonly forUs: number };
