import type { IPBlock, NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort } from 'kubernetes-types/networking/v1.d.ts';
import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import { isInCidr } from '../../../apimachinery/cidr.ts';
import { type Labels, type Selector, selectorFromLabelSelector } from '../../../apimachinery/labels.ts';
import type { Typed } from '../../../apimachinery/meta.ts';

export type Direction = 'ingress' | 'egress';

/** One end of a connection: an IP address and the pod that owns it, if any. */
export interface End {
  readonly ip: string;
  readonly pod: Typed<Pod> | undefined;
  /** Labels of the pod's namespace. */
  readonly namespaceLabels: Labels;
}

/** The destination port of a connection, in NetworkPolicy terms. */
export interface Door {
  readonly port: number;
  readonly protocol: 'TCP' | 'UDP';
  /** The pod used to resolve named ports. */
  readonly target: Typed<Pod> | undefined;
}

type PeerTest = (end: End) => boolean;
type DoorTest = (door: Door) => boolean;

interface Rule {
  readonly peers: readonly PeerTest[];
  readonly doors: readonly DoorTest[];
}

/**
 * A parsed NetworkPolicy. Source: the documentation of NetworkPolicySpec, kubernetes v1.32
 * staging/src/k8s.io/api/networking/v1/types.go. Differs: `ipBlock` matches every address, including pod addresses, as
 * in Calico. Cilium matches pods by label only.
 */
export class PolicyRules {
  readonly name: string;
  readonly namespace: string;
  private readonly pods: Selector;
  private readonly rules: Readonly<Record<Direction, readonly Rule[] | undefined>>;

  constructor({ metadata, spec }: Typed<NetworkPolicy>) {
    this.name = metadata.name ?? '';
    this.namespace = metadata.namespace ?? '';
    this.pods = selectorFromLabelSelector(spec?.podSelector ?? {});
    const types = spec?.policyTypes ?? ['Ingress'];
    const rule = (ports?: readonly NetworkPolicyPort[], peers?: readonly NetworkPolicyPeer[]): Rule => ({
      doors: (ports ?? []).map(doorTest),
      peers: (peers ?? []).map((peer) => peerTest(peer, this.namespace)),
    });
    this.rules = {
      ingress: types.includes('Ingress')
        ? (spec?.ingress ?? []).map(({ ports, from }) => rule(ports, from))
        : undefined,
      egress: types.includes('Egress') ? (spec?.egress ?? []).map(({ ports, to }) => rule(ports, to)) : undefined,
    };
  }

  /** Returns whether the policy selects a pod in its namespace for this direction. */
  isolates(labels: Labels, direction: Direction): boolean {
    return this.rules[direction] !== undefined && this.pods.matches(labels);
  }

  /**
   * Returns whether any rule allows the connection. If `door` is undefined, any port counts. An empty list of peers or
   * ports matches all of them.
   */
  allows(direction: Direction, peer: End, door: Door | undefined): boolean {
    return (this.rules[direction] ?? []).some(
      ({ peers, doors }) =>
        (!door || doors.length === 0 || doors.some((test) => test(door))) &&
        (peers.length === 0 || peers.some((test) => test(peer))),
    );
  }
}

function doorTest({ protocol = 'TCP', port, endPort }: NetworkPolicyPort): DoorTest {
  if (port == null) return (door) => door.protocol === protocol;
  if (typeof port === 'number')
    return (door) => door.protocol === protocol && door.port >= port && door.port <= (endPort ?? port);
  return (door) => door.protocol === protocol && portsNamed(port, protocol, door.target).includes(door.port);
}

const portsNamed = (name: string, protocol: string, pod: Typed<Pod> | undefined): readonly number[] =>
  (pod?.spec?.containers ?? []).flatMap(({ ports = [] }) =>
    ports
      .filter((port) => port.name === name && (port.protocol ?? 'TCP') === protocol)
      .map((port) => port.containerPort),
  );

function peerTest({ ipBlock, podSelector, namespaceSelector }: NetworkPolicyPeer, home: string): PeerTest {
  if (ipBlock) return blockTest(ipBlock);
  const pods = podSelector ? selectorFromLabelSelector(podSelector) : undefined;
  const namespaces = namespaceSelector ? selectorFromLabelSelector(namespaceSelector) : undefined;
  return ({ pod, namespaceLabels }) =>
    pod !== undefined &&
    (namespaces ? namespaces.matches(namespaceLabels) : pod.metadata.namespace === home) &&
    (!pods || pods.matches(pod.metadata.labels ?? {}));
}

const blockTest =
  ({ cidr, except = [] }: IPBlock): PeerTest =>
  ({ ip }) =>
    isInCidr(ip, cidr) && !except.some((range) => isInCidr(ip, range));
