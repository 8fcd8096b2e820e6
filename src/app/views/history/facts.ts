import {
  inspectionOf,
  type ActorRecord,
  type AutoscalerReading,
  type ObjectRecord,
  type ScheduleReading,
  type TallyRecord,
  type TrafficStreamInspection,
} from '../../../protocol/index.ts';
import { groupBy } from '../../../protocol/collections.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { keyOf, objectsOf } from '../../../read-cluster/objects.ts';
import { ownerKeyOf } from '../../../read-cluster/owners.ts';
import { autoscalersOf } from '../../../read-cluster/workloads.ts';
import { sumOf } from '../../kit/traffic/request-outcomes.ts';
import { versionsByIp, type VersionsByIp } from '../../kit/traffic/version-shares.ts';
import { recordingOf, type Recording } from '../../../world/recording.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import type { Period, Sample } from '../drawing/time-chart.ts';
import { rangeAround, rangeOver, type Moment, type TimeRange } from '../drawing/time-range.ts';
import { lifelineOf, type Lifeline } from './lifelines.ts';
import { serves, subjectOf } from './subject.ts';
import { replicaSetsOf, versionOfSet } from './replica-sets.ts';

export interface Calculation extends AutoscalerReading {
  readonly atUs: number;
}

export interface Autoscaler {
  readonly record: ObjectRecord;
  readonly calculations: readonly Calculation[];
  /** The periods in which the stabilization window held back a scale-down. The last may end in the future. */
  readonly windows: readonly Period[];
}

export interface Load {
  /** `namespace/name` of the Service to send requests to. */
  readonly service: string;
  readonly stream: TrafficStreamInspection | undefined;
  /** Requests per second, to all Services that select the workload. */
  readonly rates: readonly Sample[];
}

/** The end users' requests to all Services. */
export interface Users {
  /** Requests per second now. */
  readonly rate: number;
  readonly failedLastMinute: number;
  /** The outcomes in range. */
  readonly tallies: readonly TallyRecord[];
  /** Versions by their pods' addresses. */
  readonly versions: VersionsByIp;
}

/** A time at which a CronJob was or will be due. */
export interface Tick {
  readonly atUs: number;
  readonly outcome: 'started' | 'skipped' | 'due';
}

export interface History {
  readonly workload: ObjectRecord;
  readonly nowUs: number;
  readonly range: TimeRange;
  /** The pods in range. A large cluster has none, because the page doesn't receive them. */
  readonly lifelines: readonly Lifeline[] | undefined;
  /** Empty for a workload without a replica count. */
  readonly desired: readonly Sample[];
  readonly ready: readonly Sample[];
  /** The most pods and the fewest available ones that a rolling update allows. Set if one is in range. */
  readonly bounds: Readonly<Record<'most' | 'least', readonly Sample[]>> | undefined;
  readonly load: Load | undefined;
  readonly users: Users | undefined;
  readonly autoscaler: Autoscaler | undefined;
  /** A Job's waits before it retries, by the key of the Job. */
  readonly backOffs: readonly (Period & { readonly job: string })[];
  readonly ticks: readonly Tick[];
  /** Whether a step asks for the pods' image, although all have the same one. */
  readonly namesImage: boolean;
  /** Whether a question offers the charts as answers, so that they matter more than the pods. */
  readonly offersCharts: boolean;
  /** Whether another run is drawn beside it. */
  readonly isCompared: boolean;
  readonly replicaSets: readonly ObjectRecord[];
  /** The versions in the picture, which each get a color. A CronJob's runs aren't versions. */
  readonly versions: readonly string[];
  /** The revision numbers that each version's pods have had, for a Deployment. */
  readonly revisions: ReadonlyMap<string, readonly string[]>;
}

const MAX_ENDED_PODS = 120;
/** How far back a change looks for its cause: a moment for a command, and over five minutes for a timer. */
const [NEAR_US, FAR_US] = [20 * SECOND_US, 400 * SECOND_US];
const RUNS_IN_SIGHT = 5;

const changesOnly = (samples: readonly Sample[]): Sample[] =>
  samples.filter(({ value }, at) => value !== samples[at - 1]?.value);

function autoscalerOf({ world, atUs: nowUs }: Snapshot, recording: Recording, key: string): Autoscaler | undefined {
  const record = autoscalersOf(world, key).at(0);
  if (!record) return undefined;
  const calculations = recording
    .versions<AutoscalerReading>('readings', `${keyOf(record)}/calculation`, nowUs)
    .flatMap(({ atUs, record: reading }) => (reading ? [{ ...reading, atUs }] : []));
  const windows: Period[] = [];
  calculations.forEach(({ window }, at) => {
    if (!window) return;
    const toUs = Math.min(window.toUs, calculations[at + 1]?.atUs ?? Infinity);
    const isSame = window.fromUs < (windows.at(-1)?.toUs ?? -1);
    windows.push({ fromUs: isSame ? windows.pop()!.fromUs : window.fromUs, toUs });
  });
  return { record, calculations, windows };
}

function loadOf({ world, atUs: nowUs }: Snapshot, recording: Recording, workload: ObjectRecord) {
  const services = objectsOf(world, 'services')
    .filter((service) => service.object['spec'].clusterIP !== 'None' && serves(service, workload))
    .map((service) => keyOf(service).slice('services/'.length));
  const streamsOf = (actor: ActorRecord | null | undefined) =>
    inspectionOf(actor ?? undefined, 'traffic')?.streams.filter(({ service }) => services.includes(service)) ?? [];
  const versions = recording.versions<ActorRecord>('actors', 'traffic', nowUs);
  const rates = versions.map(({ atUs, record }) => ({
    atUs,
    value: streamsOf(record).reduce((sum, { requestsPerSecond }) => sum + requestsPerSecond, 0),
  }));
  return { services, stream: streamsOf(versions.at(-1)?.record)[0], rates: changesOnly(rates) };
}

function usersOf({ world, topology, tallies, atUs }: Snapshot, { fromUs }: TimeRange): Users | undefined {
  const streams = inspectionOf(world.get('actors', 'users/traffic'), 'traffic')?.streams ?? [];
  const inRange = tallies.between(fromUs, atUs);
  const rate = streams.reduce((sum, { requestsPerSecond }) => sum + requestsPerSecond, 0);
  if (rate === 0 && inRange.length === 0) return undefined;
  return {
    rate,
    failedLastMinute: sumOf(tallies.between(atUs - 60 * SECOND_US, atUs))[1],
    tallies: inRange,
    versions: versionsByIp(world, topology),
  };
}

function backOffsOf({ marks, atUs: nowUs }: Snapshot, lifelines: readonly Lifeline[]): History['backOffs'] {
  const jobs = new Set(lifelines.map(({ pod }) => ownerKeyOf(pod) ?? '').filter((key) => key.startsWith('jobs/')));
  return [...jobs].flatMap((job) =>
    marks
      .about(job)
      .filter(({ method, atUs }) => method === 'job.backoff' && atUs <= nowUs)
      .filter(({ params }, at, all) => params['failures'] !== all[at - 1]?.params['failures'])
      .map(({ atUs, params }) => ({ job, fromUs: atUs, toUs: atUs + Number(params['seconds']) * SECOND_US })),
  );
}

function ticksOf({ world, marks, atUs: nowUs }: Snapshot, workload: ObjectRecord): Tick[] {
  const key = keyOf(workload);
  const past = marks
    .about(key)
    .filter(({ method, atUs }) => /^cronjob\.(started|skipped)$/.test(method) && atUs <= nowUs)
    .map(({ method, atUs }): Tick => ({ atUs, outcome: method === 'cronjob.started' ? 'started' : 'skipped' }));
  const schedule = world.get('readings', `${key}/schedule`) as ScheduleReading | undefined;
  const dueUs = workload.object['spec'].suspend ? undefined : schedule?.dueUs.find((us) => us > nowUs);
  return dueUs === undefined ? past : [...past, { atUs: dueUs, outcome: 'due' }];
}

function momentsOf({ spans, endUs, isGone, result }: Lifeline): Moment[] {
  const changes = spans.map(({ fromUs, restarts }, at) => {
    const isSudden = at === 0 || (spans[at - 1]!.stage === 'ready' && restarts === 0);
    return { atUs: fromUs, reachUs: isSudden ? NEAR_US : FAR_US };
  });
  return isGone || result ? [...changes, { atUs: endUs, reachUs: FAR_US }] : changes;
}

type Parts = Pick<History, 'workload' | 'autoscaler' | 'backOffs' | 'ticks'> & { readonly moments: readonly Moment[] };

function rangeOf(snapshot: Snapshot, parts: Parts, isWhole: boolean): TimeRange {
  const { world, atUs: nowUs, period, sinceUs: askedUs = 0 } = snapshot;
  const startUs = isWhole || askedUs > nowUs ? 0 : askedUs;
  if (period) return rangeOver(period);
  const { workload, autoscaler, backOffs, ticks } = parts;
  const isCron = workload.resource === 'cronjobs';
  const sinceUs = isWhole
    ? 0
    : (ticks.filter(({ outcome }) => outcome !== 'skipped').at(-RUNS_IN_SIGHT - 1)?.atUs ?? startUs);
  const reachUs = isWhole || isCron || workload.resource === 'jobs' ? Infinity : autoscaler ? FAR_US : 0;
  const moments = [...parts.moments, ...ticks.filter(({ atUs }) => atUs <= nowUs)]
    .filter(({ atUs }) => atUs >= sinceUs)
    .map((one) => ({ atUs: one.atUs, reachUs: Math.max(reachUs, 'reachUs' in one ? one.reachUs : 0) }));
  const ends = [...backOffs, ...(autoscaler?.windows ?? [])].map(({ toUs }) => toUs);
  return rangeAround(moments, {
    nowUs,
    earliestUs: Math.max(world.earliestUs, startUs - 2 * SECOND_US),
    dueUs: Math.max(nowUs, ...ends, Math.min(ticks.at(-1)?.atUs ?? 0, nowUs + 3_600 * SECOND_US)),
    leastUs: (autoscaler || isCron ? 180 : 15) * SECOND_US,
    mostUs: isWhole || isCron ? Infinity : 1_800 * SECOND_US,
    canCompress: !isWhole && !autoscaler && !isCron,
  });
}

function boundsOf({ spec: { replicas, strategy } }: ObjectRecord['object']): Record<'most' | 'least', number> {
  // The Recreate strategy adds no pods, and stops them all.
  const { maxSurge = 0, maxUnavailable = replicas } = strategy?.rollingUpdate ?? {};
  const podsOf = (amount: number | string): number =>
    typeof amount === 'string' ? (parseFloat(amount) * replicas) / 100 : amount;
  const surge = Math.ceil(podsOf(maxSurge));
  const unavailable = Math.floor(podsOf(maxUnavailable)) || Number(surge === 0);
  return { most: replicas + surge, least: Math.max(0, replicas - unavailable) };
}

function revisionsOf(lifelines: readonly Lifeline[]): History['revisions'] {
  const numbered = lifelines.filter(({ revisions }) => revisions.length > 0);
  const groups = [...groupBy(numbered, ({ version }) => version)];
  return new Map(groups.map(([version, pods]) => [version, pods.flatMap(({ revisions }) => revisions)]));
}

/** Reads a workload's latest episode, or all that is remembered of it. Undefined if there is no workload. */
export function readHistory(snapshot: Snapshot, isWhole = false): History | undefined {
  const workload = subjectOf(snapshot);
  if (!workload) return undefined;
  const { world, largeCluster, atUs: nowUs } = snapshot;
  const [key, recording] = [keyOf(workload), recordingOf(world)];
  const all = (largeCluster.exists ? [] : recording.lives(key, nowUs))
    .filter(({ versions }, at, { length }) => versions.at(-1)!.record !== null || at >= length - MAX_ENDED_PODS)
    .map((life) => lifelineOf(life, recording, nowUs))
    // A Job's counts don't include the pods of a deleted Job that had its name.
    .filter(
      ({ pod }) =>
        workload.resource !== 'jobs' || pod.object.metadata.ownerReferences?.[0]?.uid === workload.object.metadata.uid,
    );
  const versions = /^(pods|jobs|cronjobs)$/.test(workload.resource)
    ? []
    : recording.versions<ObjectRecord>('objects', key, nowUs);
  const series = (read: (object: ObjectRecord['object']) => number | undefined): Sample[] =>
    changesOnly(versions.map(({ atUs, record }) => ({ atUs, value: (record && read(record.object)) ?? 0 })));
  const desired = series(({ spec, status }) => spec.replicas ?? status?.desiredNumberScheduled);
  const ready = series(({ status }) => status?.readyReplicas ?? status?.numberReady);
  const { services, stream, rates } = loadOf(snapshot, recording, workload);
  const moments = [
    ...all.flatMap(momentsOf),
    ...desired.map(({ atUs }) => ({ atUs, reachUs: NEAR_US })),
    ...rates.filter(({ value }, at) => at > 0 || value > 0).map(({ atUs }) => ({ atUs, reachUs: 3 * NEAR_US })),
    ...ready.map(({ atUs }) => ({ atUs, reachUs: largeCluster.exists ? FAR_US : NEAR_US })),
  ];
  const autoscaler = autoscalerOf(snapshot, recording, key);
  const parts = { workload, autoscaler, backOffs: backOffsOf(snapshot, all), ticks: ticksOf(snapshot, workload) };
  const range = rangeOf(snapshot, { ...parts, moments }, isWhole);
  // Pods that started together are in the order in which they ended.
  const startOf = ({ spans, endUs }: Lifeline): number =>
    Math.floor(Math.max(range.fromUs, spans[0]?.fromUs ?? endUs) / SECOND_US);
  const lifelines = all
    .filter(({ endUs }) => endUs >= range.fromUs)
    .sort((a, b) => startOf(a) - startOf(b) || (autoscaler ? b.endUs - a.endUs : a.endUs - b.endUs));
  const service = stream?.service ?? services[0];
  const [revisions, replicaSets] = [revisionsOf(lifelines), replicaSetsOf(snapshot, key)];
  const offersCharts = snapshot.shown?.includes('history/counts') === true;
  // Their failures would answer a question about the charts, or about a lost pod's waits.
  const hidesUsers = offersCharts || snapshot.shown?.includes('history/unnoticed');
  const bound = (side: 'most' | 'least'): Sample[] => series((object) => boundsOf(object)[side]);
  return {
    ...parts,
    nowUs,
    range,
    desired,
    ready,
    lifelines: largeCluster.exists ? undefined : lifelines,
    load: service === undefined ? undefined : { service, stream, rates },
    // In a step, another workload's users would seem to be this one's.
    users: hidesUsers || (service === undefined && snapshot.shown?.length) ? undefined : usersOf(snapshot, range),
    revisions,
    replicaSets,
    versions: versions.length > 0 ? [...lifelines.map(({ version }) => version), ...replicaSets.map(versionOfSet)] : [],
    offersCharts,
    isCompared: snapshot.period?.isCompared === true,
    namesImage: snapshot.shown?.includes('image') === true,
    bounds:
      revisions.size > 1 && workload.object['spec'].strategy?.rollingUpdate
        ? { most: bound('most'), least: bound('least') }
        : undefined,
  };
}
