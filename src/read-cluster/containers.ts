import type { Container, ContainerStatus, PodStatus } from 'kubernetes-types/core/v1.d.ts';
import type { ContainerReading, LookupsReading, ObjectRecord } from '../protocol/index.ts';
import { type AnyObject, keyOf, objectOf } from './objects.ts';
import type { World } from '../world/world.ts';
import { STAND_IN_DIGEST } from '../protocol/behaviors/stand-in.ts';

/** The statuses of a pod's init containers and containers. */
export const statusesOf = (pod: AnyObject): readonly ContainerStatus[] => [
  ...(objectOf(pod).status?.initContainerStatuses ?? []),
  ...(objectOf(pod).status?.containerStatuses ?? []),
];

export const unfinishedInitsOf = (status: PodStatus | undefined): ContainerStatus[] =>
  status?.initContainerStatuses?.filter(({ state }) => state?.terminated?.exitCode !== 0) ?? [];

export const specOf = ({ object: { spec } }: ObjectRecord, { name }: ContainerStatus): Container & { image: string } =>
  [...(spec.initContainers ?? []), ...spec.containers].find((container: Container) => container.name === name);

export const failsToPull = ({ state }: ContainerStatus): boolean =>
  /^(ErrImage|ImagePull)/.test(state?.waiting?.reason ?? '');

/** A container keeps the image ID of its last run while it waits for another image. */
export const isStandIn = (status: ContainerStatus): boolean =>
  status.imageID?.endsWith(STAND_IN_DIGEST) === true && !failsToPull(status);

export const runsStandIn = (pod: ObjectRecord): boolean => statusesOf(pod).some(isStandIn);

export const readingOf = (world: World, pod: ObjectRecord, container: string): ContainerReading | undefined =>
  world.get('readings', `${keyOf(pod)}/${container}`) as ContainerReading | undefined;

export const lookupsOf = (world: World, pod: ObjectRecord): LookupsReading | undefined =>
  world.get('readings', `${keyOf(pod)}/@lookups`) as LookupsReading | undefined;

/** The number of a pod's port. Undefined for a name that the pod doesn't declare. */
export function containerPortOf({ object }: ObjectRecord, port: number | string): number | undefined {
  const declared = (object.spec.containers as Container[]).flatMap(({ ports = [] }) => ports);
  return typeof port === 'number' ? port : declared.find(({ name }) => name === port)?.containerPort;
}
