import type { EndpointAddress, Endpoints, EndpointSubset } from 'kubernetes-types/core/v1.d.ts';
import type { Endpoint, EndpointPort } from 'kubernetes-types/discovery/v1.d.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { isIPv4, isIPv6 } from '../../../apimachinery/validation.ts';
import { portKey } from '../endpointslice/endpoint.ts';
import type { SliceObject } from '../endpointslice/endpoint.ts';
import { MANAGED_BY, SERVICE_NAME } from '../endpointslice/slice.ts';
import { TRIGGER_TIME } from '../trigger-times.ts';
import { controllerRef } from '../pod-control.ts';

export type EndpointsObject = Typed<Endpoints>;

export const MIRRORING_CONTROLLER = 'endpointslicemirroring-controller.k8s.io';
/** --mirroring-max-endpoints-per-subset. */
export const MAX_PER_SUBSET = 1_000;
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** The desired endpoints of one slice, which share an address family and ports. */
export interface Wanted {
  readonly ports: readonly EndpointPort[];
  readonly addressType: 'IPv4' | 'IPv6';
  readonly endpoints: Endpoint[];
}

export interface Mirror {
  readonly wanted: ReadonlyMap<string, Wanted>;
  readonly invalid: number;
  readonly skipped: number;
}

/**
 * Computes the desired slices for manually created Endpoints. Source: kubernetes v1.32
 * pkg/controller/endpointslicemirroring/reconciler.go, reconcile; reconciler_helpers.go, desiredCalc.
 */
export function mirrorOf(object: EndpointsObject): Mirror {
  const wanted = new Map<string, Wanted>();
  let [invalid, skipped] = [0, 0];
  for (const subset of object.subsets ?? []) {
    const ports = portsOf(subset);
    const all = [
      ...(subset.addresses ?? []).map((address) => [address, true] as const),
      ...(subset.notReadyAddresses ?? []).map((address) => [address, false] as const),
    ];
    let added = 0;
    for (const [address, ready] of all) {
      if (added >= MAX_PER_SUBSET) break;
      const addressType = isIPv4(address.ip) ? 'IPv4' : isIPv6(address.ip) ? 'IPv6' : undefined;
      if (addressType === undefined) invalid++;
      else {
        added++;
        listOf(wanted, ports, addressType).push(endpointOf(address, ready));
      }
    }
    skipped += all.length - added;
  }
  return { wanted, invalid, skipped };
}

export const keyOf = (ports: readonly EndpointPort[] | undefined, addressType: string): string =>
  `${addressType}/${portKey(ports)}`;

function listOf(wanted: Map<string, Wanted>, ports: readonly EndpointPort[], addressType: 'IPv4' | 'IPv6'): Endpoint[] {
  const key = keyOf(ports, addressType);
  let one = wanted.get(key);
  if (one === undefined) wanted.set(key, (one = { ports, addressType, endpoints: [] }));
  return one.endpoints;
}

const portsOf = ({ ports = [] }: EndpointSubset): EndpointPort[] =>
  ports.map(({ name = '', port, protocol = 'TCP', appProtocol }) => ({
    name,
    port,
    protocol,
    ...(appProtocol === undefined ? {} : { appProtocol }),
  }));

function endpointOf({ ip, nodeName, hostname, targetRef }: EndpointAddress, ready: boolean): Endpoint {
  return {
    addresses: [ip],
    conditions: { ready },
    ...(hostname ? { hostname } : {}),
    ...(targetRef ? { targetRef } : {}),
    ...(nodeName ? { nodeName } : {}),
  };
}

/** Source: kubernetes v1.32 pkg/controller/endpointslicemirroring/utils.go, newEndpointSlice. */
export function mirroredSlice(
  object: EndpointsObject,
  { ports, addressType, endpoints }: Wanted,
  name: string | undefined,
): SliceObject {
  const { [TRIGGER_TIME]: _, [LAST_APPLIED]: __, ...annotations } = object.metadata.annotations ?? {};
  const labels = {
    ...object.metadata.labels,
    [SERVICE_NAME]: object.metadata.name!,
    [MANAGED_BY]: MIRRORING_CONTROLLER,
  };
  const named = name === undefined ? { generateName: `${object.metadata.name}-` } : { name };
  const metadata = {
    ...named,
    namespace: object.metadata.namespace,
    labels,
    annotations,
    ownerReferences: [controllerRef(object)],
  };
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata,
    addressType,
    endpoints,
    ports,
  } as unknown as SliceObject;
}

/** Returns whether a slice already has the desired endpoints, in any order. */
export function says(slice: SliceObject, { endpoints }: Wanted): boolean {
  const found = slice.endpoints ?? [];
  return (
    found.length === endpoints.length && endpoints.every((endpoint) => found.some((one) => deepEqual(one, endpoint)))
  );
}
