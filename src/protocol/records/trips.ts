import type { ObjectMeta } from '../../simulation/apimachinery/meta.ts';
import type { MessageRecord } from './records.ts';

/** Above this many pods, there are no trips, and the page leaves out other per-pod detail. */
export const MAX_DETAILED_PODS = 100;

/** What a write carries. `name` is that of the object, and `kind` its resource's kind. */
export type Cargo =
  | { readonly type: 'new-pod'; readonly pod: ObjectMeta }
  | { readonly type: 'binding'; readonly pod: ObjectMeta; readonly node: string }
  | { readonly type: 'ready'; readonly pod: ObjectMeta }
  | { readonly type: 'deletion'; readonly pod: ObjectMeta; readonly isEviction: boolean }
  | { readonly type: 'replicas'; readonly kind: string; readonly replicas: number; readonly isMore: boolean }
  | { readonly type: 'endpoints'; readonly service: string; readonly ready: number; readonly isMore: boolean }
  | { readonly type: 'not-ready' }
  | {
      readonly type: 'object';
      readonly kind: string;
      readonly verb: 'create' | 'change' | 'delete';
      readonly image?: string;
    };

/** Why a trip ended early: the API server refused the write, or the next message couldn't reach `actor`. */
export interface TripFailure {
  readonly reason: 'refused' | 'unreachable';
  readonly actor: string;
  /** In virtual µs. The trip ends a little later. */
  readonly atUs: number;
}

/** One write on its way from its author, through the API server and etcd, to the components that act on it. */
export interface TripRecord {
  /** The ID of its request. */
  readonly id: number;
  /** Counts the commands and faults that have led to trips. */
  readonly episode: number;
  /** What kind of command or fault that was. */
  readonly topic: string;
  /** Whether an earlier trip of its episode has carried the same kind of thing. */
  readonly isFollower: boolean;
  /** The ID of the first of the trips that left together. */
  readonly group: number;
  readonly cargo: Cargo;
  /** The object's key. A generated name is missing until the API server has chosen it. */
  readonly key: string;
  /** So far: the request, the API server's write to etcd, and etcd's notification of the API server. */
  readonly legs: readonly MessageRecord[];
  /** The watch events for the components that act next. */
  readonly deliveries: readonly MessageRecord[];
  /** When it ends, in virtual µs. It's set as soon as that is known, which can be ahead of time. */
  readonly endUs?: number;
  readonly failure?: TripFailure;
}

/** The index that a delivery has among a trip's legs. */
export const DELIVERY = 3;

export const startOf = ({ legs }: TripRecord): number => legs[0]!.sentUs;

export const isUnderWay = (trip: TripRecord, us: number): boolean =>
  startOf(trip) <= us && us < (trip.endUs ?? Infinity);

/** Whether it decides that a pod exists, or where. */
export const isPod = ({ type }: Cargo): boolean => type === 'new-pod' || type === 'binding' || type === 'deletion';

export const carriesPod = ({ cargo }: TripRecord): boolean => isPod(cargo);

/** The index of the latest leg that was sent at or before `us`. */
export function legAt({ legs, deliveries }: TripRecord, us: number): number {
  if (deliveries.some(({ sentUs }) => sentUs <= us)) return DELIVERY;
  return Math.max(
    0,
    legs.findLastIndex(({ sentUs }) => sentUs <= us),
  );
}

/** The trip that gets the emphasis: the oldest one with a pod, or else the oldest. */
export const leadOf = (trips: readonly TripRecord[]): TripRecord | undefined => trips.find(carriesPod) ?? trips[0];
