import type { Probe } from 'kubernetes-types/core/v1.d.ts';
import type {
  ContainerReading,
  MachineRecord,
  MarkRecord,
  ObjectRecord,
  ProbeReading,
  Reading,
} from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { keyOf } from '../../../read-cluster/objects.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { value as quantityValue } from '../../../simulation/apimachinery/quantity.ts';
import { recordingOf } from '../../../world/recording.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import type { Period, Sample } from '../drawing/time-chart.ts';
import { specsOf, type ContainerSpec } from './spec.ts';
import { isStandIn, statusesOf } from '../../../read-cluster/containers.ts';
import { callsReadingOf } from '../../state/queries/calls.ts';

type Timed<T> = T & { readonly atUs: number };

export interface Phase extends Period {
  readonly state: 'running' | 'hanging' | 'stopping' | 'backOff' | 'noPower';
  /** The length of a back-off. The restart can be later, because it waits for the kubelet's next sync. */
  readonly delayUs?: number | undefined;
}

/** The kubelet's decision to stop a container. It sends SIGKILL at `deadlineUs`. */
interface Kill {
  readonly atUs: number;
  /** When it sends SIGTERM, which can be in the future. Undefined if that isn't known. */
  readonly signalUs: number | undefined;
  readonly deadlineUs: number;
  readonly cause: 'liveness' | 'startup' | 'deleted' | 'other';
}

interface Exit {
  readonly atUs: number;
  readonly code: number;
  readonly reason: string;
  /** Set if the kubelet stopped the container. */
  readonly kill: Kill | undefined;
}

export interface ProbeFacts {
  readonly type: ProbeReading['probe'];
  readonly spec: Probe;
  readonly threshold: number;
  readonly beats: readonly Timed<ProbeReading>[];
  /** The latest result for the container's current run. */
  readonly last: ProbeReading | undefined;
}

export interface ContainerFacts {
  readonly spec: ContainerSpec;
  readonly last: ContainerReading | undefined;
  /** A back-off may end in the future. */
  readonly phases: readonly Phase[];
  /** The phase that it is in now, if any. */
  readonly phase: Phase | undefined;
  /** The time before its first run. Undefined if that run is no longer remembered. */
  readonly waiting: Period | undefined;
  readonly exits: readonly Exit[];
  /** The start of each run but the first. */
  readonly restarts: readonly Timed<ContainerReading>[];
  readonly kills: readonly Kill[];
  readonly probes: readonly ProbeFacts[];
  /** A stand-in without a behavior is probed only until it passes. */
  readonly isProbedOnce: boolean;
  readonly memory: readonly Sample[];
  /** 0 without a limit. */
  readonly limitBytes: number;
}

/** How many readings of one kind are looked at. */
const MAX_READINGS = 600;
/** The least time between SIGTERM and SIGKILL, even if a hook has used up the grace period. */
const LEAST_GRACE_US = 2 * SECOND_US;

/** One kind of reading about a pod, since the pod was created. */
function readingsOf<T extends Reading>({ world, atUs }: Snapshot, pod: ObjectRecord, part: string): Timed<T>[] {
  const { uid, annotations } = pod.object.metadata;
  const uids = new Set([uid, annotations?.['kubernetes.io/config.mirror']]);
  return recordingOf(world)
    .versions<T>('readings', `${keyOf(pod)}/${part}`, atUs)
    .slice(-MAX_READINGS)
    .flatMap((one) => (one.record && uids.has(one.record.uid) ? [{ ...one.record, atUs: one.atUs }] : []));
}

type Change = Timed<{ readonly state: Phase['state'] | undefined; readonly untilUs?: number }>;

/** Plays a container's readings and the kubelet's decisions in order. */
function phasesOf(changes: readonly Change[], endUs: number): Phase[] {
  const phases: Phase[] = [];
  let open: Change | undefined;
  const close = (toUs: number): void => {
    if (open?.state)
      phases.push({ state: open.state, fromUs: open.atUs, toUs, delayUs: open.untilUs && open.untilUs - open.atUs });
  };
  for (const change of changes.toSorted((a, b) => a.atUs - b.atUs)) {
    const [from, to] = [open?.state, change.state];
    const isAlive = from === 'running' || from === 'hanging' || from === 'stopping';
    const needsProcess = to === 'stopping' || to === 'noPower';
    if (to === from || (needsProcess && !isAlive) || (from === 'stopping' && to === 'hanging')) continue;
    if (to === 'backOff' && isAlive) continue;
    close(change.atUs);
    open = change;
  }
  close(Math.max(endUs, open?.untilUs ?? 0));
  return phases;
}

function causeOf(reason: string): Kill['cause'] {
  return (['liveness', 'startup', 'deleted'] as const).find((word) => reason.split(' ').includes(word)) ?? 'other';
}

/**
 * The kubelet sends SIGTERM by calling StopContainer, after the `preStop` hook and, for a sidecar, after the app has
 * exited. The page doesn't keep every message, so a hook that only sleeps gives the time too.
 */
function signalUsOf({ messages }: Snapshot, pod: ObjectRecord, spec: ContainerSpec, grace: Period, exitUs: number) {
  const { preStop: hook = { sleep: { seconds: 0 } } } = spec.lifecycle ?? {};
  const seconds = hook.sleep?.seconds ?? /(?:^|-c )\S*sleep (\d+)$/.exec(hook.exec?.command?.join(' ') ?? '')?.[1];
  const isTimed = seconds !== undefined && spec.role !== 'sidecar';
  const dueUs = isTimed ? Math.min(grace.toUs, grace.fromUs + Number(seconds) * SECOND_US) : undefined;
  // A call doesn't name its container, so among several it's the last one before this container's exit.
  if (specsOf(pod).length > 1 && (isTimed || exitUs === Infinity)) return dueUs;
  const calls = messages.between(grace.fromUs - 1, Math.min(exitUs, grace.toUs + SECOND_US));
  const own = calls.filter(({ from, about }) => from.endsWith('/kubelet') && about === keyOf(pod));
  return own.findLast(({ method }) => method === 'StopContainer')?.sentUs ?? dueUs;
}

function killOf(
  snapshot: Snapshot,
  pod: ObjectRecord,
  spec: ContainerSpec,
  { atUs, params }: MarkRecord,
  readings: readonly Timed<ContainerReading>[],
): Kill {
  const grace = { fromUs: atUs, toUs: atUs + Number(params['gracePeriodSeconds']) * SECOND_US };
  const exitUs = readings.find((one) => one.exit && one.atUs >= atUs)?.atUs ?? Infinity;
  const signalUs = signalUsOf(snapshot, pod, spec, grace, exitUs);
  const deadlineUs = Math.max(grace.toUs, (signalUs ?? atUs) + LEAST_GRACE_US);
  return { atUs, signalUs, deadlineUs, cause: causeOf(String(params['reason'])) };
}

function probesOf(snapshot: Snapshot, pod: ObjectRecord, container: ContainerSpec, sinceUs: number): ProbeFacts[] {
  return (['startup', 'liveness', 'readiness'] as const).flatMap((type) => {
    const spec = container[`${type}Probe`];
    if (!spec) return [];
    const beats = readingsOf<ProbeReading>(snapshot, pod, `${container.name}/${type}`);
    const last = beats.at(-1);
    return [
      {
        type,
        spec,
        threshold: spec.failureThreshold ?? 3,
        beats,
        last: last && last.atUs >= sinceUs ? last : undefined,
      },
    ];
  });
}

/** The times at which a pod's node lost or regained power. */
function outagesOf({ world }: Snapshot, pod: ObjectRecord, life: Period): Change[] {
  return recordingOf(world)
    .versions<MachineRecord>('machines', nodeNameOf(pod), life.toUs)
    .map(({ atUs, record }, at, all) => ({
      atUs,
      isOff: !record?.powered,
      wasOff: all[at - 1]?.record?.powered === false,
    }))
    .filter(({ isOff, wasOff }) => isOff !== wasOff)
    .map(({ atUs, isOff }): Change => ({ atUs, state: isOff ? 'noPower' : undefined }));
}

/** What happened to one container while its pod existed. */
export function containerOf(snapshot: Snapshot, pod: ObjectRecord, spec: ContainerSpec, life: Period): ContainerFacts {
  const { world, marks, atUs: nowUs } = snapshot;
  const readings = readingsOf<ContainerReading>(snapshot, pod, spec.name);
  const decisions = marks
    .about(keyOf(pod))
    .filter(({ atUs, params }) => params['container'] === spec.name && atUs >= life.fromUs && atUs <= life.toUs);
  const kills = decisions
    .filter(({ method }) => method === 'kubelet.killing')
    .map((mark) => killOf(snapshot, pod, spec, mark, readings));
  const exits = readings.flatMap(({ exit, atUs, startedAtUs }) => {
    const kill = kills.find((one) => startedAtUs > 0 && one.atUs >= startedAtUs && one.atUs <= atUs);
    return exit ? [{ ...exit, atUs, kill }] : [];
  });
  const restarts = readings.filter(({ attempt }, at) => attempt > (readings[at - 1]?.attempt ?? attempt));
  // A back-off counts from the exit before it.
  const backOffs = decisions
    .filter(({ method }) => method === 'kubelet.back-off')
    .map(({ atUs, params }): Change => {
      const exitUs = exits.findLast((exit) => exit.atUs <= atUs)?.atUs ?? atUs;
      return { atUs: exitUs, state: 'backOff', untilUs: exitUs + Number(params['seconds']) * SECOND_US };
    });
  const outages = outagesOf(snapshot, pod, life);
  // A change of memory use isn't a change of state.
  const states = readings
    .filter((one, at) => {
      const before = readings[at - 1];
      return one.exit || one.hangs !== before?.hangs || one.startedAtUs !== before.startedAtUs;
    })
    .map(({ atUs, exit, hangs }): Change => ({ atUs, state: exit ? undefined : hangs ? 'hanging' : 'running' }));
  const stops = kills.map(({ atUs }): Change => ({ atUs, state: 'stopping' }));
  const phases = phasesOf([...states, ...stops, ...backOffs, ...outages], life.toUs);
  const last = readings.at(-1);
  const phase = world.object(keyOf(pod)) ? phases.findLast(({ toUs }) => toUs >= nowUs) : undefined;
  const memory = [
    ...readings.flatMap(({ atUs, exit, memoryBytes: value }) =>
      exit
        ? [
            { atUs, value },
            { atUs, value: 0 },
          ]
        : [{ atUs, value }],
    ),
    ...outages.map(({ atUs }) => ({ atUs, value: 0 })),
  ].sort((a, b) => a.atUs - b.atUs);
  const isFirst = readings[0]?.attempt === 0 || pod.object['status']?.phase === 'Pending';
  const waiting =
    isFirst && spec.role !== 'ephemeral'
      ? { fromUs: life.fromUs, toUs: readings[0]?.startedAtUs || (readings[0]?.atUs ?? life.toUs) }
      : undefined;
  const probes = probesOf(snapshot, pod, spec, last && !last.exit ? last.startedAtUs : Infinity);
  return {
    spec,
    last,
    phases,
    phase,
    waiting,
    exits,
    restarts,
    kills,
    probes,
    isProbedOnce:
      statusesOf(pod).some((one) => one.name === spec.name && isStandIn(one)) &&
      !callsReadingOf(snapshot.world, keyOf(pod), spec.name)?.settings,
    memory,
    limitBytes: quantityValue(spec.resources?.limits?.['memory']),
  };
}
