import type { PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { STORM_ACTOR } from '../../../protocol/scenarios/storm.ts';
import type { Storm } from '../../../protocol/scenarios/topology-file.ts';
import { podCeiling, resourcesOf } from '../../kinds/core/pod/requests.ts';
import { type CommandTarget, perform } from './perform.ts';

/**
 * Schedules the commands in `topology.storm`, skipping any that is refused when its time comes. Also has the end users'
 * requests counted for each minute of that period.
 */
export function scheduleFaults(cluster: CommandTarget, { fromUs, toUs, events }: Storm): void {
  const { engine, assembly } = cluster;
  for (const { atUs, command } of events)
    engine.after(atUs - engine.nowUs, () => perform(cluster, command, () => {}, STORM_ACTOR));
  const workers = () => [...assembly.hosts.values()].filter(({ role }) => role === 'worker').length;
  const ready = () => {
    const pods = cluster.objects('pods').filter(({ metadata }) => metadata.namespace === 'default');
    const millicores = pods.reduce((sum, { spec }) => sum + mayUse(cluster, spec), 0);
    return { pods: pods.length, millicores, machines: workers() };
  };
  assembly.visits.report = { fromUs, toUs, ready };
}

const mayUse = (cluster: CommandTarget, spec: PodSpec): number =>
  podCeiling(spec).milliCpu ?? resourcesOf(cluster.object(`nodes/${spec.nodeName}`)?.status?.allocatable).milliCpu;
