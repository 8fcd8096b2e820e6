import type { SessionFile, TrafficMinute, TrafficInspection } from '../../../protocol/index.ts';
import { HeadlessCluster } from '../../../session/index.ts';

/** Plays a session to the end of its storm, and returns the storm's minutes. */
export function played(session: SessionFile): readonly TrafficMinute[] {
  const cluster = new HeadlessCluster({ ...session, playheadUs: session.topology.storm!.toUs + 1 });
  return (cluster.inspect('users/traffic') as TrafficInspection | null)?.minutes ?? [];
}
