import type { ServicePort, ServiceSpec } from 'kubernetes-types/core/v1.d.ts';
import { formatIPv4 } from '../../../apimachinery/cidr.ts';
import { type FieldError, goText, internal, invalid as invalidField, path } from '../../../apimachinery/field.ts';
import { goStrings } from '../../../apimachinery/go-format.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { invalid, type Status } from '../../../apimachinery/status.ts';
import { validateClusterIPs, validateOnIPv4Cluster } from '../../../kinds/core/service/cluster-ips.ts';
import type { Release } from '../../../versions/index.ts';
import type { CacheListener } from '../cacher/cacher.ts';
import type { CacheEvent } from '../cacher/event.ts';
import type { Allocation, Allocator } from './allocation.ts';
import { NumberPool, parseIPv4 } from './number-pool.ts';

interface ServiceRanges {
  /** Decides how an address outside the range is reported. */
  readonly release?: Release;
  /** `10.96.0.0/16` */
  readonly serviceCidr: string;
  readonly nodePorts: { readonly first: number; readonly last: number };
}

const hasClusterIP = (spec: ServiceSpec): boolean => spec.type !== 'ExternalName' && spec.clusterIP !== 'None';
const wantsNodePorts = (spec: ServiceSpec): boolean =>
  spec.type === 'NodePort' || (spec.type === 'LoadBalancer' && spec.allocateLoadBalancerNodePorts !== false);
const wantsHealthCheckPort = (spec: ServiceSpec): boolean =>
  spec.type === 'LoadBalancer' && spec.externalTrafficPolicy === 'Local';

/**
 * Allocates cluster IPs and node ports for Services. Values in use come from the watch cache, and values for in-flight
 * writes are reserved here. Source: kubernetes v1.32 pkg/registry/core/service/storage/alloc.go. Differs: Service
 * addresses are IPv4 only. Each API server tracks allocations in memory instead of in etcd, so two Services created on
 * different servers within a millisecond could get the same address or node port.
 */
export class ServiceAllocator implements Allocator, CacheListener {
  private readonly addresses: NumberPool;
  private readonly ports: NumberPool;
  private readonly ranges: ServiceRanges;
  private readonly chanceFor: (about: string) => (bound: number) => number;

  /** `chanceFor` picks where the search starts for a key such as `default/web/address` or `default/web/port/80/TCP`. */
  constructor(ranges: ServiceRanges, chanceFor: (about: string) => (bound: number) => number) {
    this.ranges = ranges;
    this.chanceFor = chanceFor;
    const [base, bits] = ranges.serviceCidr.split('/');
    const size = 0x1_0000_0000 / (1 << Number(bits));
    const network = parseIPv4(base)!;
    // The network and broadcast addresses are never allocated. The lower band is kept for explicit requests.
    this.addresses = new NumberPool(network + 1, network + size - 2, network + 1 + band(size, 16, 256, 16));
    const { first, last } = ranges.nodePorts;
    this.ports = new NumberPool(first, last, first + band(last - first + 1, 16, 128, 32));
  }

  filled(services: readonly KubeObject[]): void {
    this.addresses.clear();
    this.ports.clear();
    for (const service of services) this.occupy(service);
  }

  changed(event: CacheEvent): void {
    if (event.previous !== undefined) this.release(event.previous);
    if (event.type !== 'DELETED') this.occupy(event.object);
  }

  forCreate(service: KubeObject): Allocation | Status {
    return this.allocate(service, undefined);
  }

  forUpdate(next: KubeObject, current: KubeObject): Allocation | Status {
    return this.allocate(next, current);
  }

  private release(service: KubeObject): void {
    for (const address of addressesOf(service)) this.addresses.release(address);
    for (const port of portsOf(service)) this.ports.release(port);
  }

  private occupy(service: KubeObject): void {
    for (const address of addressesOf(service)) this.addresses.take(address);
    for (const port of portsOf(service)) this.ports.take(port);
  }

  private allocate(service: KubeObject, current: KubeObject | undefined): Allocation | Status {
    const { namespace, name } = service.metadata;
    const draft = new Draft(
      `${namespace}/${name}`,
      (service.spec ?? {}) as ServiceSpec,
      current && new Set(addressesOf(current)),
      current && new Set(portsOf(current)),
    );
    const wrong = validateClusterIPs(draft.spec);
    draft.errors.push(...(wrong.length > 0 ? wrong : validateOnIPv4Cluster(draft.spec)));
    if (draft.errors.length > 0) return invalid('', 'Service', service.metadata.name ?? '', draft.errors);
    if (hasClusterIP(draft.spec)) this.allocateAddress(draft);
    else draft.spec = withoutAddress(draft.spec);
    if (wantsNodePorts(draft.spec)) this.allocatePorts(draft);
    if (wantsHealthCheckPort(draft.spec)) this.allocateHealthCheckPort(draft);
    const revert = (): void => this.revert(draft);
    if (draft.errors.length === 0)
      return { object: service.spec === undefined ? service : { ...service, spec: draft.spec }, revert };
    revert();
    return invalid('', 'Service', service.metadata.name ?? '', draft.errors);
  }

  private revert(draft: Draft): void {
    for (const address of draft.takenAddresses) this.addresses.release(address);
    for (const port of draft.takenPorts) this.ports.release(port);
  }

  private allocateAddress(draft: Draft): void {
    const { spec } = draft;
    const asked = spec.clusterIP;
    const address = asked
      ? this.addressAsked(draft, asked)
      : this.addresses.takeAny(this.chanceFor(`${draft.about}/address`));
    const at = path('spec', 'clusterIPs');
    if (address === undefined) {
      if (!asked) draft.errors.push(internal(at, `failed to allocate a serviceIP: range is full`));
      return;
    }
    if (!asked) draft.takenAddresses.push(address);
    const text = formatIPv4(address);
    draft.spec = {
      ...spec,
      clusterIP: text,
      clusterIPs: [text],
      ipFamilies: spec.ipFamilies ?? ['IPv4'],
      ipFamilyPolicy: spec.ipFamilyPolicy ?? 'SingleStack',
    };
  }

  private addressAsked(draft: Draft, asked: string): number | undefined {
    const address = parseIPv4(asked);
    if (address !== undefined && draft.ownAddresses.has(address)) return address;
    const refuse = (reason: string): undefined => {
      draft.errors.push(
        invalidField(
          path('spec', 'clusterIPs'),
          goText(goStrings([asked])),
          `failed to allocate IP ${asked}: ${reason}`,
        ),
      );
      return undefined;
    };
    if (address === undefined || !this.addresses.contains(address)) {
      return refuse(
        this.ranges.release?.has('MultiCIDRServiceAllocator')
          ? 'the provided network does not match the current range'
          : `the provided IP (${asked}) is not in the valid range. The range of valid IPs is ${this.ranges.serviceCidr}`,
      );
    }
    if (!this.addresses.take(address)) return refuse('provided IP is already allocated');
    draft.takenAddresses.push(address);
    return address;
  }

  private allocatePorts(draft: Draft): void {
    const ports = (draft.spec.ports ?? []).map((port, index) => this.withNodePort(draft, port, index));
    draft.spec = { ...draft.spec, ports };
  }

  private withNodePort(draft: Draft, port: ServicePort, index: number): ServicePort {
    const at = path('spec', 'ports').index(index).child('nodePort');
    const nodePort = port.nodePort
      ? this.portAsked(draft, port.nodePort, at)
      : this.anyPort(draft, `${port.port}/${port.protocol}`);
    if (nodePort === undefined) return port;
    return port.nodePort === nodePort ? port : { ...port, nodePort };
  }

  private portAsked(draft: Draft, asked: number, at: FieldErrorPath): number | undefined {
    // One Service may use a port for TCP and UDP.
    if (draft.ownPorts.has(asked) || draft.takenPorts.includes(asked)) return asked;
    if (!this.ports.contains(asked)) {
      const { first, last } = this.ranges.nodePorts;
      draft.errors.push(
        invalidField(
          at,
          asked,
          `provided port is not in the valid range. The range of valid ports is ${first}-${last}`,
        ),
      );
    } else if (!this.ports.take(asked))
      draft.errors.push(invalidField(at, asked, 'provided port is already allocated'));
    else draft.takenPorts.push(asked);
    return asked;
  }

  private anyPort(draft: Draft, purpose: string): number | undefined {
    const port = this.ports.takeAny(this.chanceFor(`${draft.about}/port/${purpose}`));
    if (port === undefined)
      draft.errors.push(internal(path('spec', 'ports'), 'failed to allocate a nodePort: range is full'));
    else draft.takenPorts.push(port);
    return port;
  }

  private allocateHealthCheckPort(draft: Draft): void {
    const asked = draft.spec.healthCheckNodePort;
    const port = asked
      ? this.portAsked(draft, asked, path('spec', 'healthCheckNodePort'))
      : this.anyPort(draft, 'health');
    if (port !== undefined) draft.spec = { ...draft.spec, healthCheckNodePort: port };
  }
}

type FieldErrorPath = Parameters<typeof invalidField>[0];

/** The allocation in progress for one Service. */
class Draft {
  readonly errors: FieldError[] = [];
  readonly takenAddresses: number[] = [];
  readonly takenPorts: number[] = [];
  /** The Service's key, such as `default/web`. */
  readonly about: string;
  spec: ServiceSpec;
  /** The addresses and ports that the Service already has. */
  readonly ownAddresses: ReadonlySet<number>;
  readonly ownPorts: ReadonlySet<number>;

  constructor(
    about: string,
    spec: ServiceSpec,
    ownAddresses: ReadonlySet<number> = new Set(),
    ownPorts: ReadonlySet<number> = new Set(),
  ) {
    this.about = about;
    this.spec = spec;
    this.ownAddresses = ownAddresses;
    this.ownPorts = ownPorts;
  }
}

function withoutAddress(spec: ServiceSpec): ServiceSpec {
  if (spec.type === 'ExternalName') return spec;
  return {
    ...spec,
    clusterIPs: ['None'],
    ipFamilies: spec.ipFamilies ?? ['IPv4'],
    ipFamilyPolicy: spec.ipFamilyPolicy ?? 'SingleStack',
  };
}

function addressesOf(service: KubeObject): number[] {
  const address = parseIPv4((service.spec as ServiceSpec | undefined)?.clusterIP ?? '');
  return address === undefined ? [] : [address];
}

function portsOf(service: KubeObject): number[] {
  const spec = service.spec as ServiceSpec | undefined;
  const ports = (spec?.ports ?? []).flatMap(({ nodePort }) => (nodePort ? [nodePort] : []));
  return spec?.healthCheckNodePort ? [...ports, spec.healthCheckNodePort] : ports;
}

/** Returns the size of the lower band kept for explicit requests: size/step, clamped to [`least`, `most`]. */
function band(size: number, least: number, most: number, step: number): number {
  return Math.min(Math.max(least, Math.floor(size / step)), most);
}
