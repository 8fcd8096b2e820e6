import type { ContainerPort, Node } from 'kubernetes-types/core/v1.d.ts';
import { value } from '../../apimachinery/quantity.ts';
import { matchesNodeAffinity } from '../../kinds/core/node/affinity.ts';
import { findUntoleratedTaint } from '../../kinds/core/node/taints.ts';
import { podRequests, type Resources, resourcesOf } from '../../kinds/core/pod/requests.ts';
import type { PodObject } from './context.ts';
import { isCritical, type Shortage } from './preemption.ts';

/** The reason that a node rejects a pod that was bound to it. */
export interface Rejection {
  readonly reason: string;
  readonly message: string;
}

interface Used {
  milliCpu: number;
  memoryBytes: number;
  ephemeralBytes: number;
  pods: number;
  readonly devices: Map<string, number>;
}

/**
 * The kubelet's admission checks, which catch what the scheduler may have missed. Source: kubernetes v1.32
 * pkg/kubelet/lifecycle/predicate.go, Admit.
 */
export class Admission {
  private readonly admitted = new Map<string, PodObject>();
  private readonly used: Used = { milliCpu: 0, memoryBytes: 0, ephemeralBytes: 0, pods: 0, devices: new Map() };
  private readonly allocatable: Resources;
  private readonly mostPods: number;

  constructor(allocatable: Readonly<Record<string, string>>) {
    this.allocatable = resourcesOf(allocatable);
    this.mostPods = value(allocatable.pods);
  }

  /**
   * Admits the pod and reserves its requests, or returns a rejection. If a critical pod lacks only resources,
   * `makeRoom` preempts other pods.
   */
  admit(
    pod: PodObject,
    node: Node | undefined,
    makeRoom: (shortages: readonly Shortage[]) => Rejection | undefined,
  ): Rejection | undefined {
    const shortages = this.shortages(pod);
    const misplaced = node ? this.places(pod, node) : undefined;
    if (shortages[0] && !isCritical(pod)) return outOf(shortages[0]);
    const rejection = misplaced ?? (shortages.length > 0 ? makeRoom(shortages) : undefined);
    if (rejection) return rejection;
    this.book(pod, 1);
    this.admitted.set(pod.metadata.uid!, pod);
    return undefined;
  }

  /**
   * Reserves an admitted pod's new requests, or returns why not: `Infeasible` if the node is too small, and `Deferred`
   * if other pods have taken the room. Source: kubernetes v1.34 pkg/kubelet/allocation/allocation_manager.go,
   * canResizePod.
   */
  resize(pod: PodObject): Rejection | undefined {
    const before = this.admitted.get(pod.metadata.uid!);
    if (!before) return undefined;
    this.book(before, -1);
    const shortages = this.shortages(pod);
    const kept = shortages.length > 0 ? before : pod;
    this.book(kept, 1);
    this.admitted.set(pod.metadata.uid!, kept);
    const excess = shortages.findLast(({ requested, capacity }) => requested > capacity);
    if (!excess) return shortages[0] && { reason: 'Deferred', message: outOf(shortages[0]).message };
    const amounts = `${excess.resource}, requested: ${excess.requested}, capacity: ${excess.capacity}`;
    return { reason: 'Infeasible', message: `Node didn't have enough capacity: ${amounts}` };
  }

  /** Releases a terminated pod's resources. */
  release(uid: string): void {
    const pod = this.admitted.get(uid);
    if (!pod) return;
    this.admitted.delete(uid);
    this.book(pod, -1);
  }

  private book(pod: PodObject, sign: number): void {
    const { milliCpu, memoryBytes, ephemeralBytes, scalars } = podRequests(pod.spec!);
    for (const [name, count] of scalars) this.used.devices.set(name, (this.used.devices.get(name) ?? 0) + sign * count);
    this.used.milliCpu += sign * milliCpu;
    this.used.memoryBytes += sign * memoryBytes;
    this.used.ephemeralBytes += sign * ephemeralBytes;
    this.used.pods += sign;
  }

  private shortages(pod: PodObject): readonly Shortage[] {
    const { used, allocatable, mostPods } = this;
    const { milliCpu, memoryBytes, ephemeralBytes, scalars } = podRequests(pod.spec!);
    return [
      { resource: 'pods', requested: 1, used: used.pods, capacity: mostPods },
      { resource: 'cpu', requested: milliCpu, used: used.milliCpu, capacity: allocatable.milliCpu },
      { resource: 'memory', requested: memoryBytes, used: used.memoryBytes, capacity: allocatable.memoryBytes },
      {
        resource: 'ephemeral-storage',
        requested: ephemeralBytes,
        used: used.ephemeralBytes,
        capacity: allocatable.ephemeralBytes,
      },
      // An extended resource that the node doesn't report isn't a shortage, because another component may manage it.
      ...[...scalars].map(([resource, requested]) => ({
        resource,
        requested,
        used: used.devices.get(resource) ?? 0,
        capacity: allocatable.scalars.get(resource) ?? Infinity,
      })),
    ].filter(({ requested, used: taken, capacity }) => requested > 0 && taken + requested > capacity);
  }

  private places(pod: PodObject, node: Node): Rejection | undefined {
    if (!matchesNodeAffinity(pod.spec!, node))
      return {
        reason: 'NodeAffinity',
        message: "Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector",
      };
    const wanted = hostPorts(pod);
    if (
      wanted.length > 0 &&
      [...this.admitted.values()].some((other) =>
        hostPorts(other).some((one) => wanted.some((port) => clash(one, port))),
      )
    ) {
      return {
        reason: 'NodePorts',
        message: "Predicate NodePorts failed: node(s) didn't have free ports for the requested pod ports",
      };
    }
    const taint = findUntoleratedTaint(
      node.spec?.taints ?? [],
      pod.spec!.tolerations,
      (candidate) => candidate.effect === 'NoExecute',
    );
    if (taint)
      return {
        reason: 'TaintToleration',
        message: `Predicate TaintToleration failed: node(s) had taints that the pod didn't tolerate`,
      };
    return undefined;
  }
}

/** Returns the host ports that a pod's containers use. */
export function hostPorts({ spec }: PodObject): readonly ContainerPort[] {
  return spec!.containers.flatMap(({ ports }) => ports?.filter(({ hostPort }) => (hostPort ?? 0) > 0) ?? []);
}

/** Source: kubernetes v1.32 pkg/scheduler/framework/types.go, HostPortInfo.CheckConflict. */
function clash(a: ContainerPort, b: ContainerPort): boolean {
  const isAny = ({ hostIP }: ContainerPort): boolean => !hostIP || hostIP === '0.0.0.0';
  return (
    a.hostPort === b.hostPort &&
    (a.protocol ?? 'TCP') === (b.protocol ?? 'TCP') &&
    (isAny(a) || isAny(b) || a.hostIP === b.hostIP)
  );
}

function outOf({ resource, requested, used, capacity }: Shortage): Rejection {
  return {
    reason: `OutOf${resource}`,
    message: `Node didn't have enough resource: ${resource}, requested: ${requested}, used: ${used}, capacity: ${capacity}`,
  };
}
