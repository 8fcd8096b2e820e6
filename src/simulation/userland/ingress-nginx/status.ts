import type { IngressLoadBalancerIngress } from 'kubernetes-types/networking/v1.d.ts';
import type { Pod, Service } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { type Client, isFailure, LeaderElector, resources } from '../../client-go/index.ts';
import type { Process } from '../../engine/index.ts';
import type { Flags } from './flags.ts';
import type { IngressObject } from './ingresses.ts';

const EVERY_US = 60_000_000;
const SECOND_US = 1_000_000;

/** The controller pod's namespace and name. */
export interface Own {
  readonly namespace: string;
  readonly name: string;
}

type Address = IngressLoadBalancerIngress;

/**
 * Writes the controller's addresses into each Ingress's status. The leader does so when it's elected and then every
 * minute. Source: ingress-nginx v1.12 internal/ingress/status/status.go (behavior only). Differs: the addresses in an
 * Ingress's status remain after the last controller replica stops.
 */
export class StatusSync {
  private readonly client: Client;
  private readonly own: Own;
  private readonly flags: Flags;
  private readonly ingresses: () => Iterable<IngressObject>;

  constructor(client: Client, own: Own, flags: Flags, ingresses: () => Iterable<IngressObject>) {
    this.client = client;
    this.own = own;
    this.flags = flags;
    this.ingresses = ingresses;
  }

  /** `told` is called when this replica becomes the leader. */
  *run(told: () => void): Process<void> {
    const { namespace, name: identity } = this.own;
    const elector = new LeaderElector(this.client, {
      namespace,
      name: this.flags.electionId,
      identity,
      leaseDurationUs: 30 * SECOND_US,
      renewDeadlineUs: 15 * SECOND_US,
      retryPeriodUs: 7.5 * SECOND_US,
    });
    for (;;) {
      yield* elector.acquire();
      told();
      this.client.actor.spawn(this.lead(elector));
      yield* elector.keep();
    }
  }

  private *lead(elector: LeaderElector): Process<void> {
    while (elector.isLeader) {
      yield* this.sync();
      yield EVERY_US;
    }
  }

  private *sync(): Process<void> {
    const addresses = yield* this.addresses();
    if (!addresses) return;
    const text = JSON.stringify(addresses);
    for (const ingress of [...this.ingresses()]) {
      if (JSON.stringify(ingress.status?.loadBalancer?.ingress ?? []) === text) continue;
      const loadBalancer = addresses.length === 0 ? {} : { ingress: addresses };
      yield* this.client.resource(resources.ingresses).updateStatus({ ...ingress, status: { loadBalancer } });
    }
  }

  /** Returns undefined if an API request fails. */
  private *addresses(): Process<Address[] | undefined> {
    const { publishService } = this.flags;
    if (publishService === '') return yield* this.nodeAddresses();
    const [namespace, name] = publishService.split('/');
    const service = yield* this.client.resource(resources.services).get(namespace, name);
    return isFailure(service) ? undefined : addressesOf(service);
  }

  /** Returns the addresses of the nodes that run the controller's replicas. */
  private *nodeAddresses(): Process<Address[] | undefined> {
    const { namespace, name } = this.own;
    const pods = yield* this.client.resource(resources.pods).list(namespace);
    if (isFailure(pods)) return undefined;
    const labels = pods.items.find((pod) => pod.metadata.name === name)?.metadata.labels;
    const found = new Set<string>();
    for (const pod of pods.items) {
      if (!isReplica(pod, labels)) continue;
      const node = yield* this.client.resource(resources.nodes).get('', pod.spec!.nodeName!);
      const address = isFailure(node) ? undefined : node.status?.addresses?.find(({ type }) => type === 'InternalIP');
      if (address) found.add(address.address);
    }
    return [...found].sort((a, b) => (a < b ? -1 : 1)).map((ip) => ({ ip }));
  }
}

const isReplica = ({ metadata, status }: Typed<Pod>, labels: Readonly<Record<string, string>> = {}): boolean =>
  status?.phase === 'Running' &&
  metadata.deletionTimestamp === undefined &&
  Object.entries(labels).every(([key, value]) => metadata.labels?.[key] === value);

/** Source: ingress-nginx v1.12 internal/ingress/status/status.go, statusAddressFromService. */
function addressesOf({ spec, status }: Typed<Service>): Address[] {
  const external = (spec?.externalIPs ?? []).map((ip) => ({ ip }));
  if (spec?.type === 'LoadBalancer') {
    const given = (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) =>
      ip ? { ip } : { hostname: hostname! },
    );
    return [...given, ...external];
  }
  if (spec?.type === 'ExternalName') return [{ hostname: spec.externalName! }];
  return spec?.type === 'NodePort' && external.length > 0 ? external : [{ ip: spec!.clusterIP! }];
}
