import type { Topology } from '../scenarios/topology.ts';

/**
 * Above this many worker nodes, the viewer receives packed changes, and full records only for the objects in its
 * `DetailKeys`.
 */
export const MAX_DETAILED_NODES = 60;

export const isFleet = ({ nodes }: Pick<Topology, 'nodes'>): boolean => nodes.length > MAX_DETAILED_NODES;

/**
 * A pod's state as a number. `gone` means deleted from the API. `failing` means that its containers fail but are
 * retried, and `failed` is the Failed phase.
 */
export const podCodes = {
  gone: 0,
  pending: 1,
  creating: 2,
  notReady: 3,
  ready: 4,
  failing: 5,
  succeeded: 6,
  terminating: 7,
  failed: 8,
} as const;
export type PodCode = (typeof podCodes)[keyof typeof podCodes];

/** A node's state as bits. The two lowest encode its Ready condition, and the others are independent flags. */
export const nodeBits = {
  joining: 0,
  ready: 1,
  notReady: 2,
  unknown: 3,
  readiness: 3,
  cordoned: 4,
  off: 8,
  pressure: 16,
} as const;

/**
 * What the pods of one template have in common. `root` is their top-level owner and `next` their direct owner, or '' if
 * there is none.
 */
export interface PodFamily {
  readonly root: string;
  readonly next: string;
  readonly cpuMillicores: number;
  readonly memoryBytes: number;
}

export interface FleetNode {
  readonly name: string;
  readonly zone: string;
}

/** A typed array, or a plain array if it was received as JSON. */
export type Column = ArrayLike<number>;

/**
 * Each pod change is a row of four numbers. `slot` identifies the pod and is reused after it's deleted. `seat` is its
 * location: 65,536 × its node's index (0 if unscheduled) + its position on that node, which never changes. `kind` is 16
 * × its family's index + its `PodCode`.
 */
interface PodColumns {
  readonly atUs: Column;
  readonly slot: Column;
  readonly seat: Column;
  readonly kind: Column;
}

/** `state` is made of `nodeBits`. `cpu` and `memory` are the node's resources for pods, in millicores and MiB. */
interface NodeColumns {
  readonly atUs: Column;
  readonly node: Column;
  readonly state: Column;
  readonly cpu: Column;
  readonly memory: Column;
}

/** Packed changes of a large cluster (a fleet). Each table is in time order. */
export interface FleetBlock {
  /** True for a full snapshot, which replaces everything received before. */
  readonly whole: boolean;
  /**
   * Nodes and families that appear for the first time. They take the next indexes, nodes from 1 and families from 0.
   */
  readonly newNodes: readonly FleetNode[];
  readonly newFamilies: readonly PodFamily[];
  readonly pods: PodColumns;
  readonly nodes: NodeColumns;
  /** The `namespace/name` of each pod that takes a free slot, in order and separated by newlines. */
  readonly births: string;
}

/**
 * The keys of the objects for which a viewer wants full records. A node includes everything on it, a pod its node, a
 * Service its EndpointSlices, and an owner its pods. Each object includes its events.
 */
export type DetailKeys = readonly string[];

export const SEATS = 65_536;
export const KINDS = 16;

/** Returns the buffers of a message that can be transferred instead of copied. */
export function buffersOf(blocks: readonly FleetBlock[] | undefined): ArrayBuffer[] {
  const columns = (blocks ?? []).flatMap(({ pods, nodes }) => [...Object.values(pods), ...Object.values(nodes)]);
  return columns.flatMap((column: unknown) => (ArrayBuffer.isView(column) ? [column.buffer as ArrayBuffer] : []));
}

/** A `JSON.stringify` replacer that converts typed arrays to plain arrays. */
export const plainColumns = (_key: string, value: unknown): unknown =>
  ArrayBuffer.isView(value) ? Array.from(value as unknown as ArrayLike<number>) : value;
