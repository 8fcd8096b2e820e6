import { inspectionOf, type ObjectRecord } from '../../../protocol/index.ts';
import { GPU } from '../../../read-cluster/nodes.ts';
import { milliValue, value } from '../../../simulation/apimachinery/quantity.ts';
import { type World } from '../../state/index.ts';
import { cpuText, memoryText } from '../../ui/amounts.ts';

export const resources = ['cpu', 'memory', GPU] as const;
/** Amounts are in millicores, bytes and devices. */
export type Resource = (typeof resources)[number];

const MEBIBYTE = 2 ** 20;

export interface Container {
  readonly name: string;
  readonly resources?: Partial<Record<'requests' | 'limits', Readonly<Record<string, string>>>>;
}

export const containersOf = ({ object }: ObjectRecord): readonly Container[] => object['spec']?.containers ?? [];

export const containerRequest = ({ resources: asked }: Pick<Container, 'resources'>, resource: Resource): number =>
  (resource === 'cpu' ? milliValue : value)(asked?.requests?.[resource]);

export function requestOf(pod: ObjectRecord, resource: Resource): number {
  if (resource === GPU) return containersOf(pod).reduce((sum, one) => sum + containerRequest(one, GPU), 0);
  return pod.pod?.requests[fieldOf(resource)] ?? 0;
}

const fieldOf = (resource: Resource) => (resource === 'cpu' ? 'cpuMillicores' : 'memoryBytes');

/** The request in a pod's spec, which differs from the one that counts during a resize. */
export const desiredRequestOf = (pod: ObjectRecord, resource: Resource): number =>
  (resource === GPU ? undefined : pod.pod?.resize?.to[fieldOf(resource)]) ?? requestOf(pod, resource);

/** The request that a pod has on its node. While a resize is deferred, the scheduler counts the larger one. */
export const heldRequestOf = (pod: ObjectRecord, resource: Resource): number =>
  resource !== GPU && pod.pod?.resize?.state === 'Deferred'
    ? pod.pod.resize.from[fieldOf(resource)]
    : requestOf(pod, resource);

/** Whether `spec.resources` has the request, so that the containers' requests don't count. */
export const hasPodLevelRequest = ({ object }: ObjectRecord, resource: Resource): boolean =>
  object['spec']?.resources?.requests?.[resource] !== undefined;

/** The change that a resize makes to a pod's request, such as `500m → 2`, or '' if it changes only limits. */
export function resizeText({ pod }: ObjectRecord, shown: Resource): string {
  const { from, to } = pod!.resize!;
  const order = shown === 'memory' ? (['memory', 'cpu'] as const) : (['cpu', 'memory'] as const);
  const changed = order.find((resource) => from[fieldOf(resource)] !== to[fieldOf(resource)]);
  if (!changed) return '';
  const text = [from, to].map((amounts) => amountText(amounts[fieldOf(changed)], changed)).join(' → ');
  return changed === 'cpu' && shown !== 'cpu' ? `${text} CPU` : text;
}

export const limitOf = (pod: ObjectRecord, resource: Resource): number | undefined =>
  resource === GPU ? undefined : pod.pod?.limits[fieldOf(resource)];

export function allocatableOf({ object, node }: ObjectRecord, resource: Resource): number {
  if (resource === GPU) return value(object['status']?.allocatable?.[GPU]);
  return node?.allocatable[fieldOf(resource)] ?? 0;
}

/** What metrics-server last measured, by `namespace/name`. Empty without metrics-server, and for GPUs. */
export function usageOf(world: World, resource: Resource): ReadonlyMap<string, number> {
  const rows = [...world.tables.actors.values()].flatMap((actor) => inspectionOf(actor, 'metrics-server')?.pods ?? []);
  return new Map(resource === GPU ? [] : rows.map(([pod, cpu, bytes]) => [pod, resource === 'cpu' ? cpu : bytes]));
}

/** A short amount for people: `250m`, `1.5`, `2Gi`. */
export const amountText = (amount: number, resource: Resource): string =>
  resource === 'cpu' ? cpuText(amount) : resource === 'memory' ? memoryText(amount) : String(amount);

/** An exact Kubernetes quantity. */
export const quantityText = (amount: number, resource: Resource): string =>
  resource === 'cpu' ? `${amount}m` : resource === 'memory' ? `${Math.ceil(amount / MEBIBYTE)}Mi` : String(amount);

/** The step of the slider that resizes a request. */
export const stepOf = (resource: Resource): number =>
  resource === 'cpu' ? 100 : resource === GPU ? 1 : 128 * MEBIBYTE;

/** A round distance between the ticks of an axis that goes up to `most`, for at most four of them. */
export function tickStep(most: number, resource: Resource): number {
  const unit = resource === 'cpu' ? 1_000 : resource === GPU ? 1 : 1_024 * MEBIBYTE;
  return unit * 2 ** Math.max(resource === GPU ? 0 : -2, Math.ceil(Math.log2(most / unit / 4)));
}
