import { inspectionOf, type SessionFile, type TrafficMinute } from '../../../protocol/index.ts';
import { Cluster } from '../../../simulation/cluster/cluster.ts';

/** The minutes of a storm after what was done before it, played without anybody who looks on. */
export function played({ seed, naming = 'asked', topology, commands }: SessionFile): readonly TrafficMinute[] {
  const cluster = Cluster.create({ seed, naming, topology });
  for (const { atUs, command } of commands) {
    cluster.runUntil(atUs);
    cluster.execute(command);
  }
  cluster.runUntil(topology.storm!.toUs + 1);
  const users = cluster.findActor('users/traffic')!;
  return inspectionOf({ component: 'traffic', inspection: users.inspect!() } as never, 'traffic')?.minutes ?? [];
}
