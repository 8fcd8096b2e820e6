// Which pods the NetworkPolicies allow to connect to which Services, worked out from the API objects.
import type { ServicePort } from 'kubernetes-types/core/v1.d.ts';
import type { NetworkPolicyPeer, NetworkPolicyPort } from 'kubernetes-types/networking/v1.d.ts';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { containerPortOf } from '../../../read-cluster/containers.ts';
import { objectsOf, shownOf } from '../../../read-cluster/objects.ts';
import { selects } from '../../../read-cluster/selectors.ts';
import { isInCidr } from '../../../simulation/apimachinery/cidr.ts';
import { selectorFromLabelSelector } from '../../../simulation/apimachinery/labels.ts';
import { endpointsOf, portsOf } from '../../../read-cluster/endpoints.ts';
import type { World } from '../../state/index.ts';
import { servicesOf } from './services.ts';

export const DNS = 'services/kube-system/kube-dns';
const SYSTEM = /^(kube-[\w-]+|ingress-nginx|nginx-gateway)$/;

/** A port of a pod behind a Service. Policies see this port, not the Service's. */
export interface Destination {
  /** The pod's own key if it has no Service. */
  readonly service: string;
  readonly pod: ObjectRecord;
  readonly port: number;
  readonly protocol: string;
}

export interface Rule {
  readonly from?: readonly NetworkPolicyPeer[];
  readonly to?: readonly NetworkPolicyPeer[];
  readonly ports?: readonly NetworkPolicyPort[];
}

const isOwn = ({ object }: ObjectRecord): boolean => !SYSTEM.test(object.metadata.namespace ?? '');

/** One pod for each set of labels, because selectors can't tell the others from it. */
function distinct(pods: readonly ObjectRecord[]): ObjectRecord[] {
  const idOf = ({ object: { metadata } }: ObjectRecord): string =>
    JSON.stringify([metadata.namespace, metadata.labels]);
  return [...new Map(pods.map((pod) => [idOf(pod), pod])).values()];
}

export const clientsOf = (world: World): ObjectRecord[] =>
  distinct(
    shownOf(world, 'pods').filter(
      (pod) => isOwn(pod) && pod.object['status']?.phase === 'Running' && !pod.object['spec']?.hostNetwork,
    ),
  );

/** The ports behind the user's Services, and then DNS. */
const servicePorts = (world: World): Destination[] =>
  servicesOf(world)
    .filter((service) => service === DNS || isOwn(world.object(service)!))
    .flatMap((service) => {
      const pods = distinct(endpointsOf(world, service).flatMap(({ pod }) => world.object(pod) ?? []));
      const ports: readonly ServicePort[] =
        service === DNS ? [{ port: 53, protocol: 'UDP' }] : portsOf(world.object(service));
      return pods.flatMap((pod) =>
        ports.flatMap(({ port: own, targetPort = own, protocol = 'TCP' }) => {
          const port = containerPortOf(pod, targetPort);
          return port === undefined ? [] : [{ service, pod, port, protocol }];
        }),
      );
    });

/** The ports that ingress rules name, on the pods that their policies select. */
function policyPorts(world: World, pod: ObjectRecord): Destination[] {
  const service = `pods/${pod.object.metadata.namespace}/${pod.object.metadata.name}`;
  const named = objectsOf(world, 'networkpolicies')
    .filter((policy) => selects(policy, pod))
    .flatMap(({ object }) => ((object['spec'].ingress ?? []) as readonly Rule[]).flatMap(({ ports = [] }) => ports))
    .flatMap(({ port: name = '', protocol = 'TCP' }) => {
      const port = containerPortOf(pod, name);
      return port === undefined ? [] : [[`${port}/${protocol}`, { service, pod, port, protocol }] as const];
    });
  return [...new Map(named).values()];
}

/** Without any Service of the user's, the destinations are the pods that policies protect. */
export function destinationsOf(world: World): Destination[] {
  const clients = clientsOf(world);
  // A Service's pods can differ in labels that no policy looks at, such as those of their zones.
  const idOf = (to: Destination): string =>
    JSON.stringify([to.service, to.port, to.protocol, clients.map((client) => blockedAt(world, client, to))]);
  const served = [...new Map(servicePorts(world).map((to) => [idOf(to), to])).values()];
  return served.some(({ service }) => service !== DNS)
    ? served
    : [...clients.flatMap((pod) => policyPorts(world, pod)), ...served];
}

function isPeer(world: World, peer: NetworkPolicyPeer, policy: ObjectRecord, { object }: ObjectRecord): boolean {
  const { ipBlock, namespaceSelector, podSelector = {} } = peer;
  const contains = (cidr: string): boolean => isInCidr(String(object['status']?.podIP), cidr);
  if (ipBlock) return contains(ipBlock.cidr) && !ipBlock.except?.some(contains);
  const { namespace, labels = {} } = object.metadata;
  const namespaceLabels = world.object(`namespaces/${namespace}`)?.object.metadata.labels ?? {};
  const isInNamespace = namespaceSelector
    ? selectorFromLabelSelector(namespaceSelector).matches(namespaceLabels)
    : namespace === policy.object.metadata.namespace;
  return isInNamespace && selectorFromLabelSelector(podSelector).matches(labels);
}

/** The first of a policy's pod selectors that matches no pod, which is usually a mistake. */
export function unmatchedPeer(world: World, policy: ObjectRecord): NetworkPolicyPeer | undefined {
  const { podSelector, ingress = [], egress = [] } = policy.object['spec'];
  const peers = ([...ingress, ...egress] as Rule[]).flatMap(({ from = [], to = from }) => to);
  const pods = objectsOf(world, 'pods');
  return [{ podSelector }, ...peers].find(
    (peer) => peer.podSelector && !pods.some((pod) => isPeer(world, peer, policy, pod)),
  );
}

function isPort({ protocol = 'TCP', port, endPort }: NetworkPolicyPort, to: Destination): boolean {
  const first = containerPortOf(to.pod, port ?? to.port);
  return protocol === to.protocol && first !== undefined && to.port >= first && to.port <= (endPort ?? first);
}

const DIRECTIONS = ['egress', 'ingress'] as const;
type Direction = (typeof DIRECTIONS)[number];

/** The policies that allow a connection at one of its ends. Undefined if none selects the pod there. */
function allowing(
  world: World,
  client: ObjectRecord,
  destination: Destination,
  direction: Direction,
): ObjectRecord[] | undefined {
  const [own, other] = direction === 'egress' ? [client, destination.pod] : [destination.pod, client];
  const type = direction === 'egress' ? 'Egress' : 'Ingress';
  const policies = objectsOf(world, 'networkpolicies').filter(
    (policy) => policy.object['spec']?.policyTypes?.includes(type) && selects(policy, own),
  );
  const allows = (policy: ObjectRecord): boolean =>
    ((policy.object['spec'][direction] ?? []) as readonly Rule[]).some(
      ({ from, to: peers = from, ports }) =>
        (!peers?.length || peers.some((peer) => isPeer(world, peer, policy, other))) &&
        (!ports?.length || ports.some((port) => isPort(port, destination))),
    );
  return policies.length > 0 ? policies.filter(allows) : undefined;
}

/** The ends of a connection at which policies select the pod and none of them allows it. */
export const blockedAt = (world: World, client: ObjectRecord, to: Destination): Direction[] =>
  DIRECTIONS.filter((direction) => allowing(world, client, to, direction)?.length === 0);

/** The names of the policies that allow a connection, those of the client first. */
export function allowedBy(world: World, client: ObjectRecord, to: Destination): string[] {
  const policies = DIRECTIONS.flatMap((direction) => allowing(world, client, to, direction) ?? []);
  return [...new Set(policies)].map(({ object }) => object.metadata.name!);
}

/** Whether the client would only connect to itself. With more replicas, it stands for a pod that calls another one. */
export const isOnlyItself = (world: World, client: ObjectRecord, to: Destination): boolean =>
  client === to.pod && endpointsOf(world, to.service).length <= 1;
