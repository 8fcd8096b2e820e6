import type { SessionFile } from './session-file.ts';

/** So long before the storm of a day the shop is handed to the player. */
export const PREPARATION_US = 600_000_000;

/** Who does what a storm does, in the marks that it leaves. */
export const STORM_ACTOR = 'users/storm';

/** The day whose storm a session says that it is, such as `2026-12-22`; undefined for all others, also for a lesson with a storm of its own. */
export const stormDayOf = ({ seed, topology }: Pick<SessionFile, 'seed' | 'topology'>): string | undefined =>
  topology.storm && /^storm (.*)/s.exec(seed)?.[1];
