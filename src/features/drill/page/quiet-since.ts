import { bisect } from '../../../protocol/bisect.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import type { Store } from '../../../app/state/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';

/**
 * The time since which the open cluster hasn't changed, apart from heartbeats, rounded up to a second. Every failure
 * replays the session, so starting there keeps the drill fast after the clock has raced through idle hours.
 */
export function quietSinceUs({ world, largeCluster }: Store, { commands, playheadUs }: SessionFile): number {
  const hasHistory = largeCluster.exists || world.tables.machines.size > 0;
  if (!hasHistory) return playheadUs;
  const changesAfter = (us: number): boolean =>
    us < Math.max(world.earliestUs, largeCluster.earliestUs, commands.at(-1)?.atUs ?? 0) ||
    (['nodes', 'pods', 'control'] as const).some((lane) => world.countBetween(lane, us, playheadUs) > 0) ||
    (['nodes', 'pods'] as const).some((what) => largeCluster.countBetween(what, us, playheadUs) > 0);
  const seconds = bisect(Math.ceil(playheadUs / SECOND_US), (second) => changesAfter(second * SECOND_US));
  return Math.min(playheadUs, seconds * SECOND_US);
}
