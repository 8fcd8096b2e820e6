import type { Endpoint } from 'kubernetes-types/discovery/v1.d.ts';
import { serviceOfSlice } from '../../../read-cluster/endpoints.ts';
import { type HeadlessCluster, type KubeObject, objectKey } from '../../../session/index.ts';
import { distinct } from './collections.ts';
import { workloadOf } from './workloads.ts';

/** A Service's ready endpoints since the start of a failure. */
export interface EndpointHistory {
  readonly before: number;
  /** The pods behind `before`, as `namespace/name`. */
  readonly pods: readonly string[];
  now: number;
  /** The pods on nodes without power that are published although they aren't Ready. */
  dead: number;
  least: number;
  /** The fewest that the EndpointSlices listed, and when they first did. */
  leastListed: number;
  leastListedUs: number;
  /** The time without a ready endpoint, up to `countedUs`. */
  withoutUs: number;
  countedUs: number;
}

/** The Services that had one of each workload's pods as an endpoint. */
export function servicesByWorkload(
  cluster: HeadlessCluster,
  services: ReadonlyMap<string, EndpointHistory>,
  pods: readonly KubeObject[],
): Map<string, string[]> {
  const owners = new Map(pods.map((pod) => [objectKey(pod), workloadOf(cluster, pod).id]));
  const selecting = new Map<string, string[]>();
  for (const [name, history] of services)
    for (const id of distinct(history.pods.flatMap((key) => owners.get(key) ?? [])))
      selecting.set(id, [...(selecting.get(id) ?? []), name]);
  return selecting;
}

/**
 * Counts the ready endpoints of each Service that has a selector. A pod counts once, however many ports and IP families
 * it has. Kubernetes lists a dead node's pods as ready until it marks the node NotReady, so the count is 0 whenever all
 * listed pods are on nodes without power.
 */
export class EndpointCounter {
  /** By `namespace/name`. */
  readonly services = new Map<string, EndpointHistory>();
  private readonly cluster: HeadlessCluster;
  /** By Service, then by the slice's key. */
  private readonly slices = new Map<string, Map<string, readonly Endpoint[]>>();
  private readonly owners = new Map<string, string>();

  constructor(cluster: HeadlessCluster) {
    this.cluster = cluster;
    for (const slice of cluster.objects('endpointslices')) this.store(`endpointslices/${objectKey(slice)}`, slice);
    for (const service of cluster.objects('services'))
      if (service.spec.type !== 'ExternalName' && Object.keys(service.spec.selector ?? {}).length > 0)
        this.start(objectKey(service));
    cluster.watch('endpointslices', (key, slice) => this.count(this.store(key, slice)));
  }

  /** Call this after a node loses power, and before reading the histories. */
  update(): void {
    for (const [service, history] of this.services) {
      this.count(service);
      history.dead = [...this.listed(service, false).values()].filter((node) => this.cluster.isDown(node)).length;
    }
  }

  private start(service: string): void {
    const { nowUs } = this.cluster;
    const listed = this.listed(service);
    const before = this.usable(listed);
    this.services.set(service, {
      before,
      pods: [...listed.keys()],
      now: before,
      dead: 0,
      least: before,
      leastListed: listed.size,
      leastListedUs: nowUs,
      withoutUs: 0,
      countedUs: nowUs,
    });
  }

  /** Returns the slice's Service. */
  private store(key: string, slice: KubeObject | undefined): string {
    const service = slice ? serviceOfSlice(slice) : (this.owners.get(key) ?? '');
    const slices = this.slices.get(service) ?? new Map<string, readonly Endpoint[]>();
    this.owners.set(key, service);
    this.slices.set(service, slices.set(key, slice?.endpoints ?? []));
    return service;
  }

  /** The node of each listed pod that works or, if not `isWorking`, that only `publishNotReadyAddresses` keeps listed. */
  private listed(service: string, isWorking = true): Map<string, string | undefined> {
    const pods = new Map<string, string | undefined>();
    for (const endpoints of this.slices.get(service)?.values() ?? [])
      for (const { conditions, targetRef, addresses, nodeName } of endpoints)
        if (conditions?.ready !== false && (conditions?.serving !== false && !conditions?.terminating) === isWorking)
          pods.set(targetRef ? `${targetRef.namespace}/${targetRef.name}` : addresses[0]!, nodeName);
    return pods;
  }

  private usable(listed: ReadonlyMap<string, string | undefined>): number {
    return [...listed.values()].every((node) => this.cluster.isDown(node)) ? 0 : listed.size;
  }

  private count(service: string): void {
    const history = this.services.get(service);
    if (!history) return;
    const { nowUs } = this.cluster;
    const listed = this.listed(service);
    if (history.now === 0 && history.before > 0) history.withoutUs += nowUs - history.countedUs;
    history.countedUs = nowUs;
    history.now = this.usable(listed);
    history.least = Math.min(history.least, history.now);
    if (listed.size < history.leastListed) [history.leastListed, history.leastListedUs] = [listed.size, nowUs];
  }
}
