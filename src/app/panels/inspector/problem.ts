import type { ObjectRecord } from '../../../protocol/index.ts';
import { conditionOf, eventUidOf, isReady, keyOf, type World } from '../../state/index.ts';
import { podsOf } from './owner-levels.ts';

interface ContainerState {
  readonly waiting?: { readonly reason?: string; readonly message?: string };
  readonly terminated?: { readonly reason?: string; readonly exitCode: number };
}

interface ContainerStatus {
  readonly name: string;
  readonly state?: ContainerState;
  readonly lastState?: ContainerState;
}

const joined = (...parts: readonly (string | undefined)[]): string => parts.filter(Boolean).join(': ');

function containerProblem({ name, state, lastState }: ContainerStatus): string | undefined {
  const ended =
    state?.terminated ?? (state?.waiting?.reason === 'CrashLoopBackOff' ? lastState?.terminated : undefined);
  if (ended && (ended.exitCode !== 0 || state?.waiting))
    return joined(name, `${ended.reason}, exitCode ${ended.exitCode}`);
  return state?.waiting?.message && joined(name, state.waiting.message);
}

function latestWarning(world: World, record: ObjectRecord): string | undefined {
  return world.byResource
    .keys('events')
    .map((key) => world.object(key)!.object)
    .filter((event) => event['type'] === 'Warning' && event['involvedObject']?.uid === eventUidOf(record))
    .sort((a, b) => Number(b.metadata.resourceVersion) - Number(a.metadata.resourceVersion))[0]?.['message'];
}

function podProblem(world: World, pod: ObjectRecord): string | undefined {
  const { status = {}, metadata } = pod.object;
  if (isReady(pod) || metadata.deletionTimestamp || status.phase === 'Succeeded') return undefined;
  const containers: ContainerStatus[] = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  const reported =
    status.message ?? conditionOf(pod, 'PodScheduled')?.message ?? containers.map(containerProblem).find(Boolean);
  return reported ?? latestWarning(world, pod);
}

/** What is wrong with a pod or a workload, in Kubernetes' own words. Undefined if it reports nothing. */
export function problemOf(world: World, record: ObjectRecord): string | undefined {
  if (record.resource === 'pods') return podProblem(world, record);
  if (!/^(deployments|replicasets|statefulsets|daemonsets)$/.test(record.resource)) return undefined;
  const pods = podsOf(world, keyOf(record)).flatMap((key) => world.object(key) ?? []);
  const pod = pods.find((one) => !isReady(one) && !one.object.metadata.deletionTimestamp);
  const ofPod = pod && podProblem(world, pod);
  return conditionOf(record, 'ReplicaFailure')?.message ?? (ofPod && joined(pod.object.metadata.name, ofPod));
}
