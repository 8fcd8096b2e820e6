// A pod's calls are forgotten with the pod. The history fills that gap, so that a restart doesn't change the layout.
import type { CallsReading, ObjectRecord } from '../../../../protocol/index.ts';
import { calledService } from '../../../../read-cluster/endpoints.ts';
import { callsReadingOf, workloadCalls, type WorkloadCall } from '../../../state/queries/calls.ts';
import { recordingOf } from '../../../../world/recording.ts';
import type { Snapshot } from '../../drawing/snapshot.ts';
import type { Row } from '../model.ts';

/** How long new pods have to repeat the calls of the old ones. */
const GRACE_US = 30_000_000;
/** How many deleted pods of a workload are looked at. */
const MAX_DELETED = 8;

const containersOf = (pod: ObjectRecord): string[] =>
  (pod.object['spec'].containers as readonly { readonly name: string }[]).map(({ name }) => name);

/** Whether the user has removed the calls from a workload's behavior. */
function isCleared({ world }: Snapshot, { pods }: Row): boolean {
  const readings = pods.flatMap(({ key }) =>
    containersOf(world.object(key)!).flatMap((name) => callsReadingOf(world, key, name) ?? []),
  );
  const listsCalls = ({ settings }: CallsReading): boolean => !!(settings as { calls?: unknown[] })?.calls?.length;
  return readings.length > 0 && !readings.some(listsCalls);
}

function earlierCalls(snapshot: Snapshot, row: Row, current: readonly WorkloadCall[]): WorkloadCall[] {
  const { world, atUs } = snapshot;
  if (current.some(({ isDeclared }) => isDeclared)) return [];
  const recording = recordingOf(world);
  const isSilent = current.length === 0 && !row.pods.some(({ state }) => state === 'ok');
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
    .filter(({ isDeclared }) => !isDeclared || !isCleared(snapshot, row))
    .map((call) => {
      const service = calledService(world, row.namespace, call);
      return { ...call, from: row.key, service, state: 'idle', pods: [], failingPods: [] };
    });
}

/** The calls of these workloads. Those that only their earlier pods made are idle. */
export function knownCalls(snapshot: Snapshot, rows: readonly Row[]): WorkloadCall[] {
  if (snapshot.largeCluster.exists) return [];
  const all = workloadCalls(snapshot.world, snapshot.atUs);
  return rows.flatMap((row) => {
    const current = all.filter(({ from }) => from === row.key);
    return [...current, ...earlierCalls(snapshot, row, current)];
  });
}
