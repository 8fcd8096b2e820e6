import { inspectionOf, type ActorRecord, type ObjectRecord } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { isReady, isTerminating, keyOf } from '../../../read-cluster/objects.ts';
import { recordingOf, type Version } from '../../../world/recording.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import type { Period, Sample } from '../drawing/time-chart.ts';
import { rangeAround, rangeOver, type TimeRange } from '../drawing/time-range.ts';
import { containerOf, type ContainerFacts } from './containers.ts';
import { variablesOf, volumesOf, type Entry, type VolumeFacts } from './data.ts';
import { specsOf } from './spec.ts';
import { stopOf, type StopFacts } from './stop.ts';
import { subjectOf } from './subject.ts';

export interface PodFacts {
  readonly pod: ObjectRecord;
  readonly isGone: boolean;
  readonly nowUs: number;
  /** When the pod was deleted, or else now. */
  readonly endUs: number;
  readonly range: TimeRange;
  readonly containers: readonly ContainerFacts[];
  /** The container whose probes and memory are on the time axis. */
  readonly focus: ContainerFacts;
  /** By container name. */
  readonly variables: ReadonlyMap<string, readonly Entry[]>;
  readonly volumes: readonly VolumeFacts[];
  readonly readiness: readonly (Period & { readonly isReady: boolean })[];
  /** The whole pod's use in millicores, as metrics-server measured it. Empty unless the pod has a CPU limit. */
  readonly cpu: readonly Sample[];
  /** Whether to chart CPU and memory use that is far from a limit. A step does only if it names `usage`. */
  readonly hasUsage: boolean;
  /** Set if the picture is about how the pod stops: once it's deleted, or in a step that names `termination`. */
  readonly stop: StopFacts | undefined;
}

export interface Choices {
  /** The key of the pod that the view showed last. */
  readonly kept?: string;
  readonly container?: string | undefined;
}

/** Longer than the longest back-off, so that a crash loop is one episode. */
const REACH_US = 320 * SECOND_US;
/** How long an episode stays in sight while probes keep passing. */
const RECENT_US = 180 * SECOND_US;
const MAX_SCRAPES = 80;

function readinessOf(versions: readonly Version<ObjectRecord>[], endUs: number): PodFacts['readiness'] {
  const states = versions
    .flatMap(({ atUs, record }) => (record ? [{ atUs, isReady: isReady(record) && !isTerminating(record) }] : []))
    .filter((one, at, all) => one.isReady !== all[at - 1]?.isReady);
  return states.map((one, at) => ({ isReady: one.isReady, fromUs: one.atUs, toUs: states[at + 1]?.atUs ?? endUs }));
}

function cpuOf({ world }: Snapshot, pod: ObjectRecord, life: Period): Sample[] {
  if (!pod.pod?.limits.cpuMillicores) return [];
  const name = keyOf(pod).slice('pods/'.length);
  return recordingOf(world)
    .versions<ActorRecord>('actors', 'metrics-server', life.toUs)
    .slice(-MAX_SCRAPES)
    .flatMap(({ atUs, record }) => {
      const row = inspectionOf(record!, 'metrics-server')?.pods.find(([key]) => key === name);
      return row && atUs >= life.fromUs ? [{ atUs, value: row[1] }] : [];
    });
}

function rangeOf(
  { world, atUs: nowUs, period }: Snapshot,
  containers: readonly ContainerFacts[],
  life: Period,
  isMeasured: boolean,
) {
  if (period) return rangeOver(period);
  const times = containers.flatMap(({ phases, exits, probes, memory }) => [
    ...phases.map(({ fromUs }) => fromUs),
    ...[...exits, ...memory.slice(-1)].map(({ atUs }) => atUs),
    ...probes.flatMap(({ beats }) =>
      beats.filter(({ passed, inARow }) => !passed && inARow === 1).map(({ atUs }) => atUs),
    ),
  ]);
  const isGone = life.toUs < nowUs;
  const all = [life.fromUs, ...times, ...(isGone ? [life.toUs] : [])];
  const isLive = !isGone && (isMeasured || containers.some(({ probes }) => probes.length > 0));
  const isIdle = isLive && nowUs - Math.max(...all) > RECENT_US;
  const dueUs = Math.max(nowUs, ...containers.map(({ phase }) => phase?.toUs ?? 0));
  return rangeAround(
    all.map((atUs) => ({ atUs, reachUs: isLive ? RECENT_US : REACH_US })),
    {
      nowUs,
      earliestUs: world.earliestUs,
      dueUs,
      leastUs: (isLive ? 60 : 30) * SECOND_US,
      mostUs: (isIdle && dueUs === nowUs ? 120 : 900) * SECOND_US,
      canCompress: !isLive,
    },
  );
}

/** The container that was asked for, or else the one that failed last, or else the first of the app. */
function focusOf(containers: readonly ContainerFacts[], name: string | undefined): ContainerFacts {
  const troubleUs = ({ phases, exits }: ContainerFacts): number =>
    Math.max(
      phases.findLast(({ state }) => state === 'hanging')?.fromUs ?? 0,
      exits.findLast(({ code }) => code !== 0)?.atUs ?? 0,
    );
  const rank = (one: ContainerFacts): number =>
    one.spec.name === name ? Infinity : troubleUs(one) + Number(one.spec.role === 'app');
  return containers.reduce((best, one) => (rank(one) > rank(best) ? one : best));
}

/** Reads what is inside a pod and what has happened there. Undefined if there is no pod. */
export function readPod(snapshot: Snapshot, { kept, container }: Choices = {}): PodFacts | undefined {
  const pod = subjectOf(snapshot, kept);
  if (!pod) return undefined;
  const { world, atUs: nowUs, shown = [] } = snapshot;
  const all = recordingOf(world).versions<ObjectRecord>('objects', keyOf(pod), nowUs);
  const versions = all.filter(({ record }) => record?.object.metadata.uid === pod.object.metadata.uid);
  const isGone = !world.object(keyOf(pod));
  const life = { fromUs: versions[0]?.atUs ?? nowUs, toUs: isGone ? all.at(-1)!.atUs : nowUs };
  const containers = specsOf(pod).map((spec) => containerOf(snapshot, pod, spec, life));
  const cpu = cpuOf(snapshot, pod, life);
  const isAboutStop = shown.length === 0 ? isGone || isTerminating(pod) : shown.includes('termination');
  return {
    pod,
    isGone,
    nowUs,
    endUs: life.toUs,
    range: rangeOf(snapshot, containers, life, cpu.length > 0),
    containers,
    focus: focusOf(containers, container),
    variables: new Map(containers.map(({ spec }) => [spec.name, variablesOf(snapshot, pod, spec)])),
    volumes: volumesOf(snapshot, pod),
    readiness: readinessOf(versions, life.toUs),
    cpu,
    hasUsage: shown.length === 0 || shown.includes('usage'),
    stop: isAboutStop ? stopOf(snapshot, pod, isGone ? [...versions, all.at(-1)!] : versions) : undefined,
  };
}
