import type { Service, ServicePort } from 'kubernetes-types/core/v1.d.ts';
import type { Endpoint, EndpointPort, EndpointSlice } from 'kubernetes-types/discovery/v1.d.ts';
import { getOrInsert } from '../../../../protocol/collections.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { nodeHints } from '../../../kinds/discovery/hints.ts';
import type { NodeObject } from '../node-conditions.ts';
import { isPodFinished, isPodReady, type PodObject } from '../pod-state.ts';

export type ServiceObject = Typed<Service>;
export type SliceObject = Typed<EndpointSlice>;

/**
 * A pod that has terminated or has no IP yet isn't an endpoint. Source: kubernetes v1.32 staging endpointslice/util,
 * ShouldPodBeInEndpoints.
 */
export const isEndpoint = (pod: PodObject): boolean => !isPodFinished(pod) && Boolean(pod.status?.podIP);

/** Source: kubernetes v1.32 staging/src/k8s.io/endpointslice/utils.go, podToEndpoint. */
export function podToEndpoint(pod: PodObject, node: NodeObject | undefined, service: ServiceObject): Endpoint {
  const serving = isPodReady(pod);
  const terminating = pod.metadata.deletionTimestamp !== undefined;
  const ready = service.spec?.publishNotReadyAddresses === true || (serving && !terminating);
  const { namespace, name, uid } = pod.metadata;
  const zone = node?.metadata.labels?.['topology.kubernetes.io/zone'];
  return {
    addresses: [pod.status!.podIP!],
    conditions: { ready, serving, terminating },
    targetRef: { kind: 'Pod', namespace, name, uid },
    ...(pod.spec?.nodeName ? { nodeName: pod.spec.nodeName } : {}),
    ...(zone ? { zone } : {}),
    ...(hasOwnName(pod, service) ? { hostname: pod.spec!.hostname } : {}),
    ...hintsFor(service.spec?.trafficDistribution, zone, pod.spec?.nodeName),
  };
}

/**
 * PreferClose is the older name of PreferSameZone. PreferSameNode sets zone hints too, which nodes without an endpoint
 * fall back to. Source: kubernetes v1.34 staging/src/k8s.io/endpointslice/trafficdist/trafficdist.go.
 */
function hintsFor(distribution: string | undefined, zone: string | undefined, nodeName: string | undefined) {
  if (!distribution) return undefined;
  const hints = {
    ...(zone && { forZones: [{ name: zone }] }),
    ...(nodeName && distribution === 'PreferSameNode' && { forNodes: [{ name: nodeName }] }),
  };
  return Object.keys(hints).length > 0 ? { hints } : undefined;
}

/** Pods of a headless service under its subdomain have DNS names of their own. Source: endpointslice/util, ShouldSetHostname. */
function hasOwnName(pod: PodObject, service: ServiceObject): boolean {
  return (
    Boolean(pod.spec?.hostname) &&
    pod.spec?.subdomain === service.metadata.name &&
    pod.metadata.namespace === service.metadata.namespace
  );
}

export function sameEndpoint(a: Endpoint, b: Endpoint): boolean {
  return (
    a.addresses[0] === b.addresses[0] &&
    a.conditions?.ready === b.conditions?.ready &&
    a.conditions?.serving === b.conditions?.serving &&
    a.conditions?.terminating === b.conditions?.terminating &&
    a.nodeName === b.nodeName &&
    a.zone === b.zone &&
    a.hostname === b.hostname &&
    a.targetRef?.uid === b.targetRef?.uid &&
    a.hints?.forZones?.[0]?.name === b.hints?.forZones?.[0]?.name &&
    nodeHints(a)[0]?.name === nodeHints(b)[0]?.name
  );
}

/** The ports of one endpoint, and a key that is equal for equal ports. */
interface PortSet {
  readonly ports: readonly EndpointPort[];
  readonly key: string;
}

const sharedPorts = new WeakMap<object, PortSet>();

/** Returns the ports on which a pod serves a Service. Without named target ports, they're the same for all pods. */
export function portsFor(service: ServiceObject, pod: PodObject, withSidecars: boolean): PortSet {
  const ports = service.spec?.ports ?? [];
  if (ports.some((port) => typeof port.targetPort === 'string')) return portSet(ports, pod, withSidecars);
  return getOrInsert(sharedPorts, service, () => portSet(ports, pod, withSidecars));
}

/** Source: endpointslice/utils.go, getEndpointPorts. */
function portSet(servicePorts: readonly ServicePort[], pod: PodObject, withSidecars: boolean): PortSet {
  const ports = servicePorts.flatMap((port) => {
    const number = targetPort(port, pod, withSidecars);
    if (number === undefined) return [];
    const appProtocol = port.appProtocol === undefined ? {} : { appProtocol: port.appProtocol };
    return [{ name: port.name ?? '', port: number, protocol: port.protocol ?? 'TCP', ...appProtocol }];
  });
  return { ports, key: portKey(ports) };
}

export const portKey = (ports: readonly EndpointPort[] | undefined): string =>
  (ports ?? [])
    .map(({ name, port, protocol, appProtocol }) => `${name ?? ''}:${port}/${protocol ?? 'TCP'}/${appProtocol ?? ''}`)
    .join(',');

/** Source: kubernetes v1.32 pkg/api/v1/pod/util.go, FindPort. */
export function targetPort(port: ServicePort, { spec }: PodObject, withSidecars: boolean): number | undefined {
  const target = port.targetPort ?? port.port;
  if (typeof target === 'number') return target === 0 ? port.port : target;
  const sidecars = spec?.initContainers?.filter(({ restartPolicy }) => withSidecars && restartPolicy === 'Always');
  for (const container of [...(spec?.containers ?? []), ...(sidecars ?? [])])
    for (const one of container.ports ?? [])
      if (one.name === target && (one.protocol ?? 'TCP') === (port.protocol ?? 'TCP')) return one.containerPort;
  return undefined;
}
