// Who calls whom, from what each container reports about its own calls.
import type { CallsReading, CallState } from '../../../protocol/index.ts';
import { unfinishedInitsOf } from '../../../read-cluster/containers.ts';
import { calledService, endpointsOf } from '../../../read-cluster/endpoints.ts';
import { isPoweredOff } from '../../../read-cluster/nodes.ts';
import { topOwnerKeyOf } from '../../../read-cluster/owners.ts';
import { isActive, nodeNameOf } from '../../../read-cluster/pods.ts';
import type { World } from '../../../world/world.ts';

/** A result that is older than this says nothing about the present. */
const STALE_US = 16_000_000;

/** The calls of one workload's pods to one Service or host. The details are those of a failure, if there is one. */
export interface WorkloadCall extends CallState {
  /** The key of the calling Deployment, StatefulSet or other top-level owner, or of a pod without one. */
  readonly from: string;
  /** The key of the Service that is called, if it exists. */
  readonly service: string | undefined;
  /** `idle`: no call has ended lately. `partial`: some fail. */
  readonly state: 'idle' | 'ok' | 'partial' | 'failing';
  /** The keys of the pods that make the call, and of those whose calls fail. */
  readonly pods: readonly string[];
  readonly failingPods: readonly string[];
}

export const isFailingCall = ({ state }: WorkloadCall): boolean => state === 'failing' || state === 'partial';

export const callsReadingOf = (world: World, pod: string, container: string): CallsReading | undefined =>
  world.get('readings', `${pod}/${container}/calls`) as CallsReading | undefined;

function callsOfPod(world: World, key: string, atUs: number): WorkloadCall[] {
  const pod = world.object(key)!;
  const { metadata, spec, status } = pod.object;
  if (!isActive(pod)) return [];
  const isPowered = !isPoweredOff(world, nodeNameOf(pod));
  // An init container that waits for a Service explains why its pod doesn't start.
  return [...unfinishedInitsOf(status), ...spec.containers]
    .flatMap(({ name }) => callsReadingOf(world, key, name)?.calls ?? [])
    .map((call) => {
      const isRecent = isPowered && call.outcome !== undefined && atUs - call.atUs! < STALE_US;
      const fails = isRecent && call.outcome !== 'ok';
      return {
        ...call,
        from: topOwnerKeyOf(world, pod),
        service: calledService(world, metadata.namespace!, call),
        state: fails ? (call.isPartial ? 'partial' : 'failing') : isRecent ? 'ok' : 'idle',
        pods: [key],
        failingPods: fails ? [key] : [],
      };
    });
}

function merge(a: WorkloadCall, b: WorkloadCall): WorkloadCall {
  const [lead, other] = a.state === 'idle' || (isFailingCall(b) && !isFailingCall(a)) ? [b, a] : [a, b];
  return {
    ...lead,
    state: other.state === 'idle' || other.state === lead.state ? lead.state : 'partial',
    pods: [...a.pods, ...b.pods],
    failingPods: [...a.failingPods, ...b.failingPods],
  };
}

/** The calls of the user's workloads at the time that the world shows, in a stable order. */
export function workloadCalls(world: World, atUs: number): WorkloadCall[] {
  const calls = new Map<string, WorkloadCall>();
  for (const call of world.ownPods.keys('').flatMap((key) => callsOfPod(world, key, atUs))) {
    const id = `${call.from} ${call.service ?? call.host}`;
    calls.set(id, calls.has(id) ? merge(calls.get(id)!, call) : call);
  }
  return [...calls.keys()].sort().map((id) => calls.get(id)!);
}

/** Whether a workload has callers, and all of them only open a connection. */
export function isOnlyGuessedAt(world: World, calls: readonly WorkloadCall[], workload: string): boolean {
  const isOwn = (pod: string): boolean => !!world.object(pod) && topOwnerKeyOf(world, world.object(pod)!) === workload;
  const incoming = calls.filter(({ service = '' }) => endpointsOf(world, service).some(({ pod }) => isOwn(pod)));
  return incoming.length > 0 && incoming.every(({ guessedFrom }) => guessedFrom !== undefined);
}
