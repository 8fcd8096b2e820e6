import { givenBefore } from '../../../../protocol/index.ts';
import type { LoadReading, ObjectRecord, TallyRecord, TrafficStreamInspection } from '../../../../protocol/index.ts';
import { parseTime } from '../../../../protocol/time.ts';
import { isPoweredOff } from '../../../../read-cluster/nodes.ts';
import { conditionOf, isReady, isTerminating, keyOf, objectsOf } from '../../../../read-cluster/objects.ts';
import { workloadKeyOf } from '../../../../read-cluster/owners.ts';
import { nodeNameOf } from '../../../../read-cluster/pods.ts';
import { autoscalersOf } from '../../../../read-cluster/workloads.ts';
import { endpointsOf } from '../../../../read-cluster/endpoints.ts';
import { entriesOf, rulesFor } from '../../../kit/traffic/entries.ts';
import { LATELY_US, responseTimesOf, type ResponseTimes } from '../../../kit/traffic/response-times.ts';
import type { Store, World } from '../../../state/index.ts';
import { latestStream, loadKeyOf, loadOf, rateChanges, streamsIn } from '../../../state/queries/traffic.ts';
import { recordingOf } from '../../../../world/recording.ts';

/** How the workload that serves the users copes with their requests. */
export interface LoadFacts extends ResponseTimes {
  /**
   * `measuring`: the rate has only just changed. `sharing`: it's too early to say whether new pods are enough.
   * `draining`: the queues shrink, or their last requests still time out.
   */
  readonly state: 'measuring' | 'overloaded' | 'sharing' | 'draining' | 'cured' | 'coping' | 'stopped';
  readonly rate: number;
  readonly workload: ObjectRecord;
  /** Whether it has the name of the users' Service, so that it needn't be named. */
  readonly isEvident: boolean;
  readonly autoscaler: ObjectRecord | undefined;
  /** Without those that Kubernetes only believes to be Ready, because their node has no power. */
  readonly pods: readonly ObjectRecord[];
  readonly loads: readonly LoadReading[];
  readonly waiting: number;
  /** The response time before the latest change of rate that found it fast. */
  readonly usualUs: number | undefined;
}

/** A request can time out this long after its queue has emptied. */
const AFTERMATH_US = 14_000_000;
/** Queues are compared with those of this long ago. */
const TREND_US = 5_000_000;
/** The first whole second at a new rate ends within this time. */
const MEASURING_US = 2_000_000;

/** The workload behind the stream's Service, unless only another one has a queue. */
function servingWorkload(world: World, stream: TrafficStreamInspection): ObjectRecord | undefined {
  const service = rulesFor(entriesOf(world), stream)[0]?.service ?? `services/${stream.service}`;
  const served = endpointsOf(world, service).map(({ pod }) => pod);
  const queued = [...served, ...world.ownPods.keys('').filter(world.filter.shows)].find(
    (pod) => loadOf(world, pod)?.waiting,
  );
  const pod = world.object(queued ?? served[0] ?? '');
  return pod && world.object(workloadKeyOf(world, pod));
}

const hasJustJoined = (pod: ObjectRecord, nowUs: number): boolean =>
  isReady(pod) && nowUs - parseTime(conditionOf(pod, 'Ready')?.lastTransitionTime) <= TREND_US;

/** The trend of the pods' queues. */
function queuesOf(world: World, pods: readonly ObjectRecord[], nowUs: number) {
  const recording = recordingOf(world);
  const histories = pods.map((pod) => recording.versions<LoadReading>('readings', loadKeyOf(keyOf(pod)), nowUs));
  const waitingAt = (us: number): number =>
    histories.reduce((sum, versions) => sum + (versions.findLast(({ atUs }) => atUs <= us)?.record?.waiting ?? 0), 0);
  const ends = histories.map((versions) => {
    const last = versions.findLastIndex(({ record }) => record?.waiting);
    return last < 0 ? -Infinity : (versions[last + 1]?.atUs ?? nowUs);
  });
  return { waiting: waitingAt(nowUs), earlier: waitingAt(nowUs - TREND_US), emptiedUs: Math.max(...ends) };
}

/** The gestures that changed the stream's rate. */
function gesturesOf(store: Store, stream: TrafficStreamInspection, nowUs: number) {
  const { file } = store.session;
  const changes = rateChanges(store, stream).filter(({ atUs }) => atUs <= nowUs);
  const starts = changes.filter(({ index }) => !store.branches.continuesGesture(file.commands[index]!));
  const start = starts.at(-1);
  const before = start && start.index >= givenBefore(file) ? changes[changes.indexOf(start) - 1] : undefined;
  return { starts, rateBefore: before?.command.requestsPerSecond, endUs: changes.at(-1)?.atUs ?? 0 };
}

/** Undefined if no workload serves users. */
export function readLoad(store: Store, nowUs: number): LoadFacts | undefined {
  const { world, tallies } = store;
  const stream = latestStream(store, streamsIn(world));
  const workload = stream && servingWorkload(world, stream);
  if (!workload) return undefined;
  const [key, rate] = [keyOf(workload), stream.requestsPerSecond];
  const isDead = (pod: ObjectRecord): boolean => isReady(pod) && isPoweredOff(world, nodeNameOf(pod));
  const pods = objectsOf(world, 'pods').filter(
    (pod) =>
      !isDead(pod) &&
      !isTerminating(pod) &&
      pod.object['status']?.phase !== 'Failed' &&
      workloadKeyOf(world, pod) === key,
  );
  const until = (toUs: number): TallyRecord[] =>
    tallies.between(toUs - LATELY_US, toUs).filter(({ service }) => service === stream.service);
  const { starts, rateBefore = rate, endUs } = gesturesOf(store, stream, nowUs);
  const calm = starts.findLast(({ atUs }) => until(atUs).every(({ slow, failed }) => !slow && !failed));
  const times = responseTimesOf(until(nowUs));
  const { waiting, earlier, emptiedUs } = queuesOf(world, pods, nowUs);
  const stateOf = (): LoadFacts['state'] => {
    // Queues also shrink while overloaded pods fail their probes and get no requests, which cures nothing.
    const isShedding = pods.some((pod) => !isReady(pod) && loadOf(world, keyOf(pod)));
    if (waiting > 0 && rate > 0 && rate < rateBefore && nowUs - endUs < MEASURING_US) return 'measuring';
    if (waiting > 0 && !isShedding && pods.some((pod) => hasJustJoined(pod, nowUs))) return 'sharing';
    // Requests are spread evenly, so if one busy pod keeps up, the others are only working off their old queues.
    const hasRoom = pods.some((pod) => loadOf(world, keyOf(pod))?.waiting === 0);
    if (waiting > 0)
      return rate === 0 || (waiting < (hasRoom ? 1.1 : 0.7) * earlier && !isShedding) ? 'draining' : 'overloaded';
    if ((times.isSlow || times.timesOut) && nowUs - emptiedUs < AFTERMATH_US) return 'draining';
    if (rate === 0) return 'stopped';
    if (nowUs - endUs < MEASURING_US) return 'measuring';
    return emptiedUs > (calm?.atUs ?? 0) ? 'cured' : 'coping';
  };
  return {
    ...times,
    state: stateOf(),
    rate,
    workload,
    isEvident: key.endsWith(`/${stream.service}`),
    autoscaler: autoscalersOf(world, key).at(0),
    pods,
    loads: pods.flatMap((pod) => loadOf(world, keyOf(pod)) ?? []),
    waiting,
    usualUs: calm && responseTimesOf(until(calm.atUs)).latencyUs,
  };
}
