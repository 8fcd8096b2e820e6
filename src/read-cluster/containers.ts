import type { ObjectRecord } from '../protocol/index.ts';
import { STAND_IN_DIGEST } from '../protocol/stand-in.ts';

/** The fields of a container's status that stand-ins depend on. */
export interface ContainerStatus {
  readonly name: string;
  readonly imageID?: string;
  readonly ready?: boolean;
  readonly state?: {
    readonly waiting?: { readonly reason?: string; readonly message?: string };
    readonly running?: { readonly startedAt?: string };
    readonly terminated?: { readonly exitCode: number; readonly reason?: string };
  };
}

type Probes = Partial<
  Record<'startupProbe' | 'readinessProbe', { readonly initialDelaySeconds?: number; readonly periodSeconds?: number }>
>;

interface ContainerSpec extends Probes {
  readonly name: string;
  readonly image: string;
}

/** The statuses of a pod's init containers and containers. */
export const statusesOf = ({ object: { status } }: ObjectRecord): readonly ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

export const specOf = ({ object: { spec } }: ObjectRecord, { name }: ContainerStatus): ContainerSpec =>
  [...(spec.initContainers ?? []), ...spec.containers].find((container: ContainerSpec) => container.name === name);

export const failsToPull = ({ state }: ContainerStatus): boolean =>
  /^(ErrImage|ImagePull)/.test(state?.waiting?.reason ?? '');

/** A container keeps the image ID of its last run while it waits for another image. */
export const isStandIn = (status: ContainerStatus): boolean =>
  status.imageID?.endsWith(STAND_IN_DIGEST) === true && !failsToPull(status);

export const runsStandIn = (pod: ObjectRecord): boolean => statusesOf(pod).some(isStandIn);
