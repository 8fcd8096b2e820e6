import { MAX_DETAILED_NODES } from '../../protocol/fleet.ts';
import { splitObjectKey } from '../../read-cluster/objects.ts';
import type { World } from './world.ts';

/** An entry of an EndpointSlice, as the API has it. */
interface SliceEndpoint {
  readonly addresses?: readonly string[];
  readonly nodeName?: string;
  readonly conditions?: { readonly ready?: boolean; readonly terminating?: boolean };
  readonly targetRef?: { readonly namespace?: string; readonly name?: string };
}

export interface Endpoint {
  /** The key of its pod. For an endpoint without one, its address. */
  readonly pod: string;
  readonly ip: string;
  readonly node: string;
  /** Whether it gets requests. */
  readonly ready: boolean;
  /** Whether its pod is being deleted, so that it is no longer expected to become ready. */
  readonly terminating: boolean;
  /** Whether its node has no power, or its pod is gone and no controller has noticed. */
  readonly dead: boolean;
}

const slicesByService = new WeakMap<readonly string[], ReadonlyMap<string, readonly string[]>>();

/** The keys of a Service's EndpointSlices. They are grouped once for each list of slices. */
function slicesOf(world: World, service: string): readonly string[] {
  const all = world.byResource.keys('endpointslices');
  if (!slicesByService.has(all)) {
    const groups = new Map<string, string[]>();
    for (const key of all) {
      const name = world.object(key)!.object.metadata.labels?.['kubernetes.io/service-name'];
      const owner = `services/${splitObjectKey(key).namespace}/${name}`;
      groups.set(owner, [...(groups.get(owner) ?? []), key]);
    }
    slicesByService.set(all, groups);
  }
  return slicesByService.get(all)!.get(service) ?? [];
}

/** A Service's endpoints. A pod counts once, even if it has two addresses. */
export function endpointsOf(world: World, service: string): Endpoint[] {
  const listed = slicesOf(world, service).flatMap(
    (key) => (world.object(key)?.object['endpoints'] ?? []) as readonly SliceEndpoint[],
  );
  // In a large cluster, the page has few of the pods.
  const hasAllPods = world.machinesByRole.count('worker') <= MAX_DETAILED_NODES;
  const byPod = new Map<string, Endpoint>();
  for (const { addresses: [ip = ''] = [], nodeName: node = '', conditions, targetRef } of listed) {
    const pod = targetRef ? `pods/${targetRef.namespace}/${targetRef.name}` : ip;
    const dead = world.get('machines', node)?.powered === false || (hasAllPods && !!targetRef && !world.object(pod));
    const { ready = true, terminating = false } = conditions ?? {};
    if (!byPod.has(pod)) byPod.set(pod, { pod, ip, node, ready, terminating, dead });
  }
  return [...byPod.values()];
}

export const isUnready = ({ ready, terminating }: Endpoint): boolean => !ready && !terminating;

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
