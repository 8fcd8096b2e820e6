import type { Endpoint } from 'kubernetes-types/discovery/v1.d.ts';
import { append, getOrInsert } from '../../../../protocol/collections.ts';
import { sameEndpoint } from './endpoint.ts';

/** The parts of an existing slice that placement needs. */
export interface PlacedSlice {
  readonly name: string;
  readonly portKey: string;
  readonly endpoints: readonly Endpoint[];
}

/** A pod's desired state: an endpoint in a slice with these ports, or no endpoint. */
export interface Wanted {
  readonly uid: string;
  readonly endpoint: Endpoint | undefined;
  readonly portKey: string;
}

export interface Placement {
  /** The new contents of existing slices. An empty list means that the slice is deleted. */
  readonly changed: Map<string, Endpoint[]>;
  /** The slices to create, with their ports. */
  readonly created: { readonly portKey: string; readonly endpoints: Endpoint[] }[];
}

/**
 * Assigns changed endpoints to slices, minimizing writes. Existing endpoints are updated in place. New ones go first
 * into slices that already changed, fullest first; then into the fullest slice that fits all of them; and otherwise
 * into new slices. `placed` maps each pod to its current slice. Source: kubernetes v1.32
 * staging/src/k8s.io/endpointslice/reconciler.go, reconcileByPortMapping.
 */
export function place(
  slices: ReadonlyMap<string, PlacedSlice>,
  placed: ReadonlyMap<string, string>,
  wanted: readonly Wanted[],
  max: number,
): Placement {
  const changed = new Map<string, Endpoint[]>();
  const newcomers = new Map<string, Endpoint[]>();
  for (const want of wanted) {
    const slice = slices.get(placed.get(want.uid) ?? '');
    const stays = slice !== undefined && want.endpoint !== undefined && slice.portKey === want.portKey;
    if (slice) change(changed, slice, want.uid, stays ? want.endpoint : undefined);
    if (want.endpoint && !stays) append(newcomers, want.portKey, want.endpoint);
  }
  const created: Placement['created'] = [];
  for (const [key, endpoints] of newcomers) fill(slices, changed, created, key, endpoints, max);
  return { changed, created };
}

function change(
  changed: Map<string, Endpoint[]>,
  slice: PlacedSlice,
  uid: string,
  endpoint: Endpoint | undefined,
): void {
  const current = changed.get(slice.name) ?? slice.endpoints;
  const index = current.findIndex((one) => one.targetRef?.uid === uid);
  if (index < 0 || (endpoint && sameEndpoint(current[index], endpoint))) return;
  const copy = getOrInsert(changed, slice.name, () => [...slice.endpoints]);
  if (endpoint) copy[index] = endpoint;
  else copy.splice(index, 1);
}

function fill(
  slices: ReadonlyMap<string, PlacedSlice>,
  changed: Map<string, Endpoint[]>,
  created: Placement['created'],
  key: string,
  newcomers: readonly Endpoint[],
  max: number,
): void {
  const left = [...newcomers];
  const open = [...changed]
    .filter(([name, endpoints]) => slices.get(name)!.portKey === key && endpoints.length > 0)
    .map(([, endpoints]) => endpoints);
  open.sort((a, b) => b.length - a.length);
  for (const endpoints of open) endpoints.push(...left.splice(0, max - endpoints.length));
  if (left.length === 0) return;
  if (left.length < max) {
    const slice = fullestWithRoom(slices, changed, key, max - left.length);
    if (slice) {
      changed.set(slice.name, [...slice.endpoints, ...left]);
      return;
    }
  }
  while (left.length > 0) created.push({ portKey: key, endpoints: left.splice(0, max) });
}

/** Source: reconciler.go and utils.go, getSliceToFill. */
function fullestWithRoom(
  slices: ReadonlyMap<string, PlacedSlice>,
  changed: ReadonlyMap<string, unknown>,
  key: string,
  most: number,
): PlacedSlice | undefined {
  let best: PlacedSlice | undefined;
  for (const slice of slices.values()) {
    if (slice.portKey !== key || changed.has(slice.name) || slice.endpoints.length > most) continue;
    if (!best || slice.endpoints.length > best.endpoints.length) best = slice;
  }
  return best;
}
