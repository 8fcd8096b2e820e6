import type { Probe } from 'kubernetes-types/core/v1.d.ts';
import type { ContainerReading, LoadReading, ObjectRecord, ProbeReading } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { readingOf } from '../../../read-cluster/containers.ts';
import { createdUs, isInKubeSystem, keyOf } from '../../../read-cluster/objects.ts';
import { topOwnerKeyOf } from '../../../read-cluster/owners.ts';
import { podStateOf } from '../../../read-cluster/pod-status.ts';
import { hasFinished } from '../../../read-cluster/pods.ts';
import { loadOf } from '../../state/queries/traffic.ts';
import { recordingOf } from '../../../world/recording.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { specsOf, statusOf, type ContainerSpec } from '../pod/spec.ts';
import { podsFor, shownPods } from '../pod/subject.ts';

export interface QueuedProbe {
  readonly type: 'liveness' | 'readiness';
  readonly spec: Probe;
  readonly timeoutUs: number;
  readonly threshold: number;
  /** Whether the app has to answer it. The kernel accepts a TCP probe, and an exec probe is a process of its own. */
  readonly joinsQueue: boolean;
  /** Its latest result for the running container. */
  readonly last: ProbeReading | undefined;
  /** Whether it got the container killed, and has had no result for the next one. */
  readonly hasKilled: boolean;
  /** A question offers it as an answer, which its results would give away. */
  readonly isChoice: boolean;
}

/** One pod, with the requests that wait in it. */
export interface Lane {
  readonly pod: ObjectRecord;
  readonly state: 'running' | 'starting' | 'stopped';
  readonly load: LoadReading | undefined;
  readonly probe: QueuedProbe | undefined;
}

export interface QueueFacts {
  /** The key of the workload, or of a pod without one, and those of all that the view could draw. */
  readonly workload: string;
  readonly workloads: readonly string[];
  /** Oldest first. */
  readonly lanes: readonly Lane[];
}

function probeOf(
  { world, atUs, shown }: Snapshot,
  pod: ObjectRecord,
  container: ContainerSpec,
  run?: ContainerReading,
): QueuedProbe | undefined {
  const type = container.livenessProbe && !shown?.includes('probe/readiness') ? 'liveness' : 'readiness';
  const spec = container[`${type}Probe`];
  if (!spec) return undefined;
  const { timeoutSeconds = 1, failureThreshold: threshold = 3 } = spec;
  const latest = recordingOf(world)
    .versions<ProbeReading>('readings', `${keyOf(pod)}/${container.name}/${type}`, atUs)
    .at(-1);
  const result = latest?.record ?? undefined;
  return {
    type,
    spec,
    timeoutUs: timeoutSeconds * SECOND_US,
    threshold,
    joinsQueue: Boolean(spec.httpGet ?? spec.grpc),
    last: run && !run.exit && latest && latest.atUs >= run.startedAtUs ? result : undefined,
    hasKilled: type === 'liveness' && result?.passed === false && result.inARow >= threshold,
    isChoice: shown?.includes('queue/probe') === true,
  };
}

function laneOf(snapshot: Snapshot, pod: ObjectRecord): Lane {
  const { world } = snapshot;
  const apps = specsOf(pod).filter(({ role }) => role === 'app');
  const container = apps.find(({ livenessProbe, readinessProbe }) => livenessProbe ?? readinessProbe) ?? apps[0]!;
  const reading = readingOf(world, pod, container.name);
  const run = podStateOf(world, pod) === 'dead' ? undefined : reading;
  const isStarting = run?.isStarting === true || statusOf(pod, container.name)?.started !== true;
  const state = !run || run.exit ? 'stopped' : isStarting ? 'starting' : 'running';
  return {
    pod,
    state,
    load: state === 'running' ? loadOf(world, keyOf(pod)) : undefined,
    probe: probeOf(snapshot, pod, container, run),
  };
}

/** The workload that the view is asked about, or else one with a queue, or else a busy one. Undefined without pods. */
export function queueFacts(snapshot: Snapshot): QueueFacts | undefined {
  const { world, subjects, changed } = snapshot;
  const pods = shownPods(world).filter((pod) => !hasFinished(pod));
  const own = pods.filter((pod) => !isInKubeSystem(pod));
  const firstOf = (keys: readonly string[]) =>
    keys.flatMap((key) => podsFor(world, key)).find((pod) => pods.includes(pod));
  const first =
    firstOf(subjects) ??
    own.find((pod) => loadOf(world, keyOf(pod))?.waiting) ??
    own.find((pod) => loadOf(world, keyOf(pod))) ??
    firstOf(changed) ??
    own[0];
  if (!first) return undefined;
  const workload = topOwnerKeyOf(world, first);
  const lanes = pods
    .filter((pod) => topOwnerKeyOf(world, pod) === workload)
    .sort((a, b) => createdUs(a) - createdUs(b) || keyOf(a).localeCompare(keyOf(b)))
    .map((pod) => laneOf(snapshot, pod));
  return { workload, workloads: [...new Set(own.map((pod) => topOwnerKeyOf(world, pod)))], lanes };
}
