import type { Node, Pod } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import type { ElectionTimings, SharedInformerFactory } from '../../client-go/index.ts';
import type { CloudCall, CloudError } from '../../contracts/cloud.ts';
import type { Actor, Process } from '../../engine/index.ts';

/** `--nodes=min:max:name`. */
export interface NodeGroupSpec {
  readonly name: string;
  readonly min: number;
  readonly max: number;
}

/** The provider's API. */
export interface Cloud {
  /** `about` is the object that the call is for. */
  ask<T>(call: CloudCall, about: string): Process<T | CloudError>;
}

/**
 * A copy of the cluster for simulating pod placement with the scheduler's rules. `reset` undoes the changes made since
 * a `mark`.
 */
export interface Snapshot {
  readonly mark: number;
  podsOn(node: string): readonly Typed<Pod>[];
  addNode(node: Typed<Node>, pods: readonly Typed<Pod>[]): void;
  /** Places a pod on the first of these nodes that fits. If none fits, `node` is absent and `reasons` says why. */
  place(pod: Typed<Pod>, nodes: readonly string[]): { readonly node?: string; readonly reasons: readonly string[] };
  reset(mark?: number): void;
}

export interface ClusterAutoscalerOptions {
  readonly server: () => Actor;
  readonly cloud: (self: Actor) => Cloud;
  readonly snapshot: (informers: SharedInformerFactory, nowUs: () => number) => Snapshot;
  readonly group: NodeGroupSpec;
  readonly election?: ElectionTimings;
}
