// What happened when a pod was deleted, apart from its containers: its endpoint, the nodes' rules and its requests.
import type { Endpoint } from 'kubernetes-types/discovery/v1.d.ts';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { endpointsIn, slicesOf } from '../../../read-cluster/endpoints.ts';
import { isPoweredOff } from '../../../read-cluster/nodes.ts';
import { isTerminating, keyOf, objectsOf } from '../../../read-cluster/objects.ts';
import { selects } from '../../../read-cluster/selectors.ts';
import { recordingOf, type Version } from '../../../world/recording.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import type { Period } from '../drawing/time-chart.ts';

/** Requests that were sent to the pod during a period of at most a second. Their exact times aren't recorded. */
export interface Requests extends Period {
  readonly count: number;
  readonly hasFailed: boolean;
}

export interface EndpointFacts {
  readonly changes: readonly { readonly atUs: number; readonly state: 'ready' | 'notReady' | 'terminating' | 'none' }[];
  /** When each running worker's rules added and dropped the pod, the quickest first. Infinity until they have. */
  readonly rules: readonly { readonly node: string; readonly addedUs: number; readonly updatedUs: number }[];
  readonly requests: readonly Requests[];
}

export interface StopFacts {
  /** Undefined until the pod is deleted. */
  readonly deletedUs: number | undefined;
  readonly graceUs: number;
  readonly finalizers: readonly string[];
  /** Undefined unless a Service has listed the pod. */
  readonly endpoint: EndpointFacts | undefined;
}

/** The requests are read from this long before the deletion until this long after it. */
const [BEFORE_US, AFTER_US] = [30 * SECOND_US, 300 * SECOND_US];

/** When a pod's deletion was requested. A forced deletion removes it without a Terminating version. */
export const deletionUsOf = (versions: readonly Version<ObjectRecord>[]): number | undefined =>
  versions.find(({ record }) => !record || isTerminating(record))?.atUs;

function stateOf(endpoint: Endpoint | undefined): EndpointFacts['changes'][number]['state'] {
  const { ready = true, terminating } = endpoint?.conditions ?? {};
  return !endpoint ? 'none' : terminating ? 'terminating' : ready ? 'ready' : 'notReady';
}

/** A node's rules follow a change of an EndpointSlice at kube-proxy's first sync after the change has reached it. */
function syncUsOf({ world, marks, atUs: nowUs }: Snapshot, node: string, changeUs: number): number {
  const isProxy = (end: string): boolean => ['*', 'kube-proxy', node, `${node}/kube-proxy`].includes(end);
  const isServer = (end: string): boolean => /^\*$|kube-apiserver$|^control-plane[^/]*$/.test(end);
  const arrivalUs = recordingOf(world)
    .links(changeUs)
    .filter(({ a, b }) => (isProxy(a) && isServer(b)) || (isProxy(b) && isServer(a)))
    .reduce((us, { extraUs }) => us + extraUs, changeUs);
  // The page keeps only the latest decisions.
  if (arrivalUs < (marks.about('')[0]?.atUs ?? 0)) return arrivalUs;
  const sync = marks.about(`nodes/${node}`).find((one) => one.method === 'kube-proxy.synced' && one.atUs >= arrivalUs);
  return sync && sync.atUs <= nowUs ? sync.atUs : Infinity;
}

/** A tally counts a request when it ends, so the failed ones are moved back by the time that its example took. */
function requestsOf({ tallies, atUs: nowUs }: Snapshot, ip: unknown, fromUs: number, toUs: number): Requests[] {
  return tallies.between(fromUs, Math.min(nowUs, toUs)).flatMap(({ atUs, targets, example }) => {
    const { answered = 0, failed = 0 } = targets?.find((one) => one.ip === ip) ?? {};
    const sentUs = Math.max(example.askedUs, atUs - example.tookUs - SECOND_US);
    return [
      { fromUs: atUs - SECOND_US, toUs: atUs, count: answered, hasFailed: false },
      { fromUs: sentUs, toUs: atUs - example.tookUs, count: failed, hasFailed: true },
    ].filter(({ count }) => count > 0);
  });
}

function endpointOf(snapshot: Snapshot, pod: ObjectRecord, life: Period, focusUs: number): EndpointFacts | undefined {
  const { world, atUs: nowUs } = snapshot;
  const own = (slice: ObjectRecord): Endpoint | undefined =>
    endpointsIn(slice).find(({ targetRef }) => targetRef?.uid === pod.object.metadata.uid);
  const history = objectsOf(world, 'services')
    .filter((service) => selects(service, pod))
    .flatMap((service) => slicesOf(world, keyOf(service)))
    .map((slice) => recordingOf(world).versions<ObjectRecord>('objects', keyOf(slice), nowUs))
    .map((all) => all.flatMap(({ atUs, record }) => (record && atUs >= life.fromUs ? [{ atUs, record }] : [])))
    .find((all) => all.some(({ record }) => own(record)));
  if (!history) return undefined;
  // kube-proxy falls back to a terminating endpoint that still serves, if the Service has no ready one.
  const isUsed = ({ record }: { readonly record: ObjectRecord }): boolean => {
    const isLastResort = endpointsIn(record).every((one) => stateOf(one) !== 'ready');
    return stateOf(own(record)) === 'ready' || (isLastResort && !!own(record)?.conditions?.serving);
  };
  const last = history.findLastIndex(isUsed);
  const first = history.findLastIndex((one, at) => at < last && !isUsed(one)) + 1;
  const workers = world.machinesByRole.keys('worker').filter((node) => last >= 0 && !isPoweredOff(world, node));
  const rules = workers.map((node) => ({
    node,
    addedUs: syncUsOf(snapshot, node, history[first]!.atUs),
    updatedUs: history[last + 1] ? syncUsOf(snapshot, node, history[last + 1]!.atUs) : Infinity,
  }));
  const ip: unknown = pod.object['status']?.podIP;
  return {
    changes: history
      .map(({ atUs, record }) => ({ atUs, state: stateOf(own(record)) }))
      .filter(({ state }, at, all) => state !== (all[at - 1]?.state ?? 'none')),
    rules: rules.sort((a, b) => a.updatedUs - b.updatedUs || a.node.localeCompare(b.node)),
    requests: requestsOf(snapshot, ip, Math.max(life.fromUs, focusUs - BEFORE_US), focusUs + AFTER_US),
  };
}

/** `versions` are those of this pod, and end with null if it's gone. */
export function stopOf(snapshot: Snapshot, pod: ObjectRecord, versions: readonly Version<ObjectRecord>[]): StopFacts {
  const deletedUs = deletionUsOf(versions);
  const life = { fromUs: versions[0]?.atUs ?? snapshot.atUs, toUs: snapshot.atUs };
  // The kubelet shortens the grace period to 0 when the containers have exited, so the first one counts.
  const deleted = versions.find(({ atUs }) => atUs === deletedUs)?.record;
  return {
    deletedUs,
    graceUs: (deleted?.object.metadata.deletionGracePeriodSeconds ?? 0) * SECOND_US,
    finalizers: pod.object.metadata.finalizers ?? [],
    endpoint: endpointOf(snapshot, pod, life, deletedUs ?? snapshot.atUs),
  };
}
