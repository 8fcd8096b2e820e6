import type { ObjectRecord, CallState } from '../protocol/index.ts';
import { type AnyObject, objectOf, objectsOf } from './objects.ts';
import type { World } from '../world/world.ts';
import { selects } from './selectors.ts';
import { templateOf } from './workloads.ts';
import { isPoweredOff } from './nodes.ts';
import type { ServicePort } from 'kubernetes-types/core/v1.d.ts';
import type { Endpoint as SliceEndpoint } from 'kubernetes-types/discovery/v1.d.ts';
import { groupBy } from '../protocol/collections.ts';
import { MAX_DETAILED_NODES } from '../protocol/records/fleet.ts';

export interface Endpoint {
  /** The pod's key, or the address if the endpoint has no pod. */
  readonly pod: string;
  readonly ip: string;
  readonly node: string;
  /** Whether the endpoint gets requests. */
  readonly ready: boolean;
  /** Whether the pod is being deleted, and so is no longer expected to become ready. */
  readonly terminating: boolean;
  /** Whether the node has no power, or the pod is gone and no controller has noticed. */
  readonly dead: boolean;
}

/** The Service that an EndpointSlice belongs to, as `namespace/name`. */
export function serviceOfSlice(slice: AnyObject): string {
  const { namespace, labels } = objectOf(slice).metadata;
  return `${namespace}/${labels?.['kubernetes.io/service-name']}`;
}

export const endpointsIn = (slice: AnyObject): readonly SliceEndpoint[] => objectOf(slice).endpoints ?? [];

/** The EndpointSlices of the Service with this key. */
export const slicesOf = (world: World, service: string): ObjectRecord[] =>
  objectsOf(world, 'endpointslices').filter((slice) => `services/${serviceOfSlice(slice)}` === service);

const slicesByService = new WeakMap<readonly string[], ReadonlyMap<string, readonly string[]>>();

/** `slicesOf` for each frame. The slices are grouped again only when one comes or goes, not when a label changes. */
function cachedSlicesOf(world: World, service: string): ObjectRecord[] {
  const all = world.byResource.keys('endpointslices');
  const serviceOf = (key: string): string => `services/${serviceOfSlice(world.object(key)!)}`;
  if (!slicesByService.has(all)) slicesByService.set(all, groupBy(all, serviceOf));
  return (slicesByService.get(all)!.get(service) ?? []).map((key) => world.object(key)!);
}

/** A Service's endpoints. A pod counts once, even if it has two addresses. */
export function endpointsOf(world: World, service: string): Endpoint[] {
  const listed = cachedSlicesOf(world, service).flatMap(endpointsIn);
  // In a large cluster, the page has few of the pods.
  const hasAllPods = world.machinesByRole.count('worker') <= MAX_DETAILED_NODES;
  const byPod = new Map<string, Endpoint>();
  for (const { addresses: [ip = ''] = [], nodeName: node = '', conditions, targetRef } of listed) {
    const pod = targetRef ? `pods/${targetRef.namespace}/${targetRef.name}` : ip;
    const dead = isPoweredOff(world, node) || (hasAllPods && !!targetRef && !world.object(pod));
    const { ready = true, terminating = false } = conditions ?? {};
    if (!byPod.has(pod)) byPod.set(pod, { pod, ip, node, ready, terminating, dead });
  }
  return [...byPod.values()];
}

const isUnready = ({ ready, terminating }: Endpoint): boolean => !ready && !terminating;

/** The Services that have no ready endpoint or one that can't respond, and after them those with an unready one. */
export function troubledServices(world: World, services: readonly string[]): string[] {
  const all = services
    .filter((key) => world.object(key)?.object['spec']?.type !== 'ExternalName')
    .map((key) => ({ key, endpoints: endpointsOf(world, key) }));
  const failing = all.filter(
    ({ endpoints }) => !endpoints.some(({ ready }) => ready) || endpoints.some(({ ready, dead }) => ready && dead),
  );
  const degraded = all.filter(({ endpoints }) => endpoints.some(isUnready));
  return [...new Set([...failing, ...degraded])].map(({ key }) => key);
}

interface Status {
  readonly loadBalancer?: { readonly ingress?: readonly { readonly ip?: string; readonly hostname?: string }[] };
}

/** The first IP address or host name in the status of a Service or an Ingress. */
export function balancerAddress(status: Status | undefined): string | undefined {
  const first = status?.loadBalancer?.ingress?.[0];
  return first?.ip ?? first?.hostname;
}

export const portsOf = (service: AnyObject | undefined): readonly ServicePort[] =>
  (service && objectOf(service).spec?.ports) ?? [];

/** Accepts `db`, `db.notes`, `db.notes.svc.cluster.local`, the name of a pod behind it, and a cluster IP. */
export function calledService(world: World, namespace: string, { host, ip = host }: CallState): string | undefined {
  const labels = host.replace(/(\.svc(\.cluster\.local)?)?\.?$/, '').split('.');
  const named = [labels, labels.slice(1)]
    .filter(({ length }) => length <= 2)
    .map(([name, within = namespace]) => `services/${within}/${name}`);
  return (
    named.find((key) => world.object(key)) ??
    world.byResource.keys('services').find((key) => world.object(key)!.object['spec']?.clusterIP === ip)
  );
}

/** The objects of these resources whose pods a Service selects. A pod counts as its own. */
export const backendsOf = (world: World, service: AnyObject | undefined, ...resources: string[]): ObjectRecord[] =>
  resources.flatMap((resource) => objectsOf(world, resource)).filter((one) => selects(service, templateOf(one)));
