// A pod's calls are forgotten with the pod. The history fills that gap, so that a restart doesn't change the layout.
import type { CallsReading, ObjectRecord } from '../../../protocol/index.ts';
import { calledService } from '../../../read-cluster/endpoints.ts';
import { isReady, splitObjectKey } from '../../../read-cluster/objects.ts';
import { recordingOf } from '../../../world/recording.ts';
import type { World } from '../../../world/world.ts';
import { callsReadingOf, workloadCalls, type WorkloadCall } from './calls.ts';

/** A workload, or a pod without one, with the pods that it has now. */
export interface Caller {
  readonly key: string;
  readonly pods: readonly { readonly key: string }[];
}

/** How long new pods have to repeat the calls of the old ones. */
const GRACE_US = 30_000_000;
/** How many deleted pods of a workload are looked at. */
const MAX_DELETED = 8;

const containersOf = (pod: ObjectRecord): string[] =>
  (pod.object['spec'].containers as readonly { readonly name: string }[]).map(({ name }) => name);

/** Whether the user has removed the calls from a workload's behavior. */
function isCleared(world: World, { pods }: Caller): boolean {
  const readings = pods.flatMap(({ key }) =>
    containersOf(world.object(key)!).flatMap((name) => callsReadingOf(world, key, name) ?? []),
  );
  const listsCalls = ({ settings }: CallsReading): boolean => !!(settings as { calls?: unknown[] })?.calls?.length;
  return readings.length > 0 && !readings.some(listsCalls);
}

function earlierCalls(world: World, atUs: number, row: Caller, current: readonly WorkloadCall[]): WorkloadCall[] {
  if (current.some(({ isDeclared }) => isDeclared)) return [];
  const recording = recordingOf(world);
  const isSilent = current.length === 0 && !row.pods.some(({ key }) => isReady(world.object(key)!));
  const lastCallsOf = (key: string): CallsReading['calls'] => {
    const versions = recording.versions<CallsReading>('readings', key, atUs);
    const last = versions.findLastIndex(({ record }) => record?.calls.length);
    const endedUs = versions[last + 1]?.atUs ?? atUs;
    return last >= 0 && (isSilent || atUs - endedUs < GRACE_US) ? versions[last]!.record!.calls : [];
  };
  const byPod = recording
    .lives(row.key, atUs)
    .slice(-row.pods.length - MAX_DELETED)
    .map(({ key, versions }) =>
      containersOf(versions[0]!.record!).flatMap((name) => lastCallsOf(`${key}/${name}/calls`)),
    );
  return (byPod.findLast(({ length }) => length > 0) ?? [])
    .filter(({ isDeclared }) => !isDeclared || !isCleared(world, row))
    .map((call) => {
      const service = calledService(world, splitObjectKey(row.key).namespace!, call);
      return { ...call, from: row.key, service, state: 'idle', pods: [], failingPods: [] };
    });
}

/** The calls of these workloads. Those that only their earlier pods made are idle. */
export function knownCalls(world: World, atUs: number, rows: readonly Caller[]): WorkloadCall[] {
  const all = workloadCalls(world, atUs);
  return rows.flatMap((row) => {
    const current = all.filter(({ from }) => from === row.key);
    return [...current, ...earlierCalls(world, atUs, row, current)];
  });
}
