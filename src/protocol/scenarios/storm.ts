import type { FaultType } from '../commands/commands.ts';
import type { SessionFile } from '../sessions/session-file.ts';
import type { Storm } from './topology-file.ts';

/** How long before the daily storm the player gets control of the shop. */
export const PREPARATION_US = 600_000_000;

/** The actor ID in the marks that a storm records. */
export const STORM_ACTOR = 'users/storm';

/**
 * Returns the date of a daily storm's session, such as `2026-12-22`. Returns undefined for other sessions, including a
 * lesson with its own storm.
 */
export const stormDayOf = ({ seed, topology }: Pick<SessionFile, 'seed' | 'topology'>): string | undefined =>
  topology.storm && /^storm (.*)/s.exec(seed)?.[1];

/** What a player may not do: change the traffic, replace the shop's image, or restore a node or link. */
export type VoidingAction = 'traffic' | 'image' | 'restore';

/** Whether a fault counts as the action `restore`. */
export const restoresNodeOrLink = (fault: FaultType): boolean => fault === 'power-on' || fault === 'heal';

/** Whether the action turns a storm's result into practice. Restoring is allowed until the storm starts. */
export const voidsResult = ({ fromUs, toUs }: Storm, action: VoidingAction, atUs: number): boolean =>
  atUs < toUs && (action !== 'restore' || atUs >= fromUs);
