import type { EndpointAddress, EndpointSubset } from 'kubernetes-types/core/v1.d.ts';
import type { Endpoint, EndpointPort } from 'kubernetes-types/discovery/v1.d.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import { isIPv4, isIPv6 } from '../../../apimachinery/validation.ts';
import { portKey, type SliceObject } from '../endpointslice/endpoint.ts';
import { MANAGED_BY, SERVICE_NAME } from '../endpointslice/slice.ts';
import { TRIGGER_TIME } from '../trigger-times.ts';
import { controllerRef } from '../pod-control.ts';
import { isFailure, resources } from '../../../client-go/index.ts';
import type { Process } from '../../../engine/index.ts';
import type { ControllerContext, SyncResult } from '../context.ts';
import { isNamespaceTerminating, textOf } from '../failures.ts';
import { type EndpointSliceMirroringController, type EndpointsObject, MIRRORING_CONTROLLER } from './controller.ts';

/** --mirroring-max-endpoints-per-subset. */
const MAX_PER_SUBSET = 1_000;
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** The desired endpoints of one slice, which share an address family and ports. */
interface Wanted {
  readonly ports: readonly EndpointPort[];
  readonly addressType: 'IPv4' | 'IPv6';
  readonly endpoints: Endpoint[];
}

interface Mirror {
  readonly wanted: ReadonlyMap<string, Wanted>;
  readonly invalid: number;
  readonly skipped: number;
}

/**
 * Computes the desired slices for manually created Endpoints. Source: kubernetes v1.32
 * pkg/controller/endpointslicemirroring/reconciler.go, reconcile; reconciler_helpers.go, desiredCalc.
 */
function mirrorOf(object: EndpointsObject): Mirror {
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

const keyOf = (ports: readonly EndpointPort[] | undefined, addressType: string): string =>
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
function mirroredSlice(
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
function says(slice: SliceObject, { endpoints }: Wanted): boolean {
  const found = slice.endpoints ?? [];
  return (
    found.length === endpoints.length && endpoints.every((endpoint) => found.some((one) => deepEqual(one, endpoint)))
  );
}

function complain(
  { recorder }: EndpointSliceMirroringController,
  object: EndpointsObject,
  { invalid, skipped }: Mirror,
): void {
  if (invalid > 0)
    recorder.event(
      object,
      'Warning',
      'InvalidIPAddress',
      `Skipped ${invalid} invalid IP addresses when mirroring to EndpointSlices`,
    );
  if (skipped > invalid)
    recorder.event(
      object,
      'Warning',
      'TooManyAddressesToMirror',
      `A max of ${MAX_PER_SUBSET} addresses can be mirrored to EndpointSlices per Endpoints subset. ${skipped} addresses were skipped`,
    );
}

/** Maintains one slice for each set of ports, reusing slices that are no longer needed. */
export function* mirrorEndpoints(
  controller: EndpointSliceMirroringController,
  object: EndpointsObject,
  existing: readonly SliceObject[],
): Process<SyncResult> {
  const mirror = mirrorOf(object);
  complain(controller, object, mirror);
  const spare = [...existing];
  const missing: SliceObject[] = [];
  const changed: SliceObject[] = [];
  for (const [key, one] of mirror.wanted) {
    const found = spare.findIndex((slice) => keyOf(slice.ports, slice.addressType) === key);
    const [slice] = found < 0 ? [] : spare.splice(found, 1);
    if (slice === undefined) missing.push(mirroredSlice(object, one, undefined));
    else if (!says(slice, one) || !sameLabels(slice, mirroredSlice(object, one, slice.metadata.name)))
      changed.push(mirroredSlice(object, one, slice.metadata.name));
  }
  while (
    missing.length > 0 &&
    spare.length > 0 &&
    spare.some(({ addressType }) => addressType === missing[0].addressType)
  ) {
    const [old] = spare.splice(
      spare.findIndex(({ addressType }) => addressType === missing[0].addressType),
      1,
    );
    const { generateName: _, ...metadata } = missing[0].metadata;
    changed.push({ ...missing.shift()!, metadata: { ...metadata, name: old.metadata.name } } as SliceObject);
  }
  return (yield* write(controller.context, object, missing, changed)) ?? (yield* controller.remove(spare));
}

function* write(
  context: ControllerContext,
  { metadata }: EndpointsObject,
  missing: readonly SliceObject[],
  changed: readonly SliceObject[],
): Process<SyncResult> {
  const door = context.client.resource(resources.endpointSlices);
  const about = `EndpointSlice for Endpoints ${metadata.namespace}/${metadata.name}`;
  for (const slice of metadata.deletionTimestamp ? [] : missing) {
    const reply = yield* door.create(slice);
    if (isFailure(reply) && isNamespaceTerminating(reply)) return undefined;
    if (isFailure(reply)) return `failed to create ${about}: ${textOf(reply)}`;
  }
  for (const slice of changed) {
    const reply = yield* door.update(slice);
    if (isFailure(reply)) return `failed to update ${slice.metadata.name} ${about}: ${textOf(reply)}`;
  }
  if (missing.length + changed.length > 0)
    context.why('endpointslice.mirrored', `endpoints/${metadata.namespace}/${metadata.name}`, {
      service: metadata.name!,
    });
  return undefined;
}

const sameLabels = (slice: SliceObject, next: SliceObject): boolean =>
  deepEqual(slice.metadata.labels, next.metadata.labels) &&
  deepEqual(slice.metadata.annotations ?? {}, next.metadata.annotations ?? {});
