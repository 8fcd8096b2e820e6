// The facts that claims are compared with. They're read from the API objects at the time being viewed, without the
// page's own indexes and helpers.
import type { ContainerStatus } from 'kubernetes-types/core/v1.d.ts';
import { store } from '../../src/app/state/index.ts';
import type { KubeObject } from '../../src/simulation/apimachinery/meta.ts';

export const objectsOf = (resource: string): KubeObject[] =>
  [...store().world.tables.objects.values()].filter((one) => one.resource === resource).map(({ object }) => object);

export const objectAt = (key: string): KubeObject | undefined => store().world.tables.objects.get(key)?.object;

type Condition = { readonly type: string; readonly status: string; readonly reason?: string };

export const conditionOf = (object: KubeObject, type: string): Condition | undefined =>
  (object['status']?.conditions as Condition[] | undefined)?.find((one) => one.type === type);

export const isReady = (object: KubeObject): boolean => conditionOf(object, 'Ready')?.status === 'True';

export const hasEnded = (pod: KubeObject): boolean => /^(Succeeded|Failed)$/.test(pod['status']?.phase);

/** The pods outside kube-system that haven't ended. */
export const ownPods = (): KubeObject[] =>
  objectsOf('pods').filter((pod) => pod.metadata.namespace !== 'kube-system' && !hasEnded(pod));

export const isUnschedulable = (pod: KubeObject): boolean =>
  conditionOf(pod, 'PodScheduled')?.reason === 'Unschedulable';

export const hasPower = (machine: string): boolean => store().world.tables.machines.get(machine)?.powered === true;

export const hasNoNode = (pod: KubeObject): boolean => !pod['spec'].nodeName;

export const isRunning = (process: string): boolean => store().world.tables.actors.get(process)?.state === 'running';

export const containersOf = (pod: KubeObject): readonly ContainerStatus[] => [
  ...(pod['status']?.initContainerStatuses ?? []),
  ...(pod['status']?.containerStatuses ?? []),
];

/** Whether each of a Service's endpoints is ready. */
export function endpointsOf({ metadata: { namespace, name } }: KubeObject): boolean[] {
  const listed: { addresses: string[]; targetRef?: { name: string }; conditions?: { ready?: boolean } }[] = objectsOf(
    'endpointslices',
  )
    .filter(
      ({ metadata }) => metadata.namespace === namespace && metadata.labels?.['kubernetes.io/service-name'] === name,
    )
    .flatMap((slice) => slice['endpoints'] ?? []);
  const byPod = listed.map((one) => [one.targetRef?.name ?? one.addresses[0], one.conditions?.ready ?? true] as const);
  return [...new Map(byPod.toReversed()).values()];
}

/** The READY column of a workload. */
export const replicasOf = ({ kind, spec, status = {} }: KubeObject): string =>
  kind === 'DaemonSet'
    ? `${status.numberReady ?? 0}/${status.desiredNumberScheduled ?? 0}`
    : `${status.readyReplicas ?? 0}/${spec.replicas ?? 1}`;
