import type { LoadBalancerIngress, Service } from 'kubernetes-types/core/v1.d.ts';
import { objectKey, type Typed } from '../../apimachinery/meta.ts';
import { Client, isFailure, resources, SharedInformerFactory } from '../../client-go/index.ts';
import { Actor, type Process, Signal } from '../../engine/index.ts';
import { hostAddress } from '../../linux/index.ts';
import type { AssembledCluster } from '../assembly/cluster-parts.ts';

const RETRY_US = 1_000_000;
const NODE_PORTS = { min: 30_000, max: 32_767 };
/** What `minikube ip` prints with the Docker driver. Courses often have it in their commands. */
const USUAL_ADDRESS = '192.168.49.2';

type ServiceObject = Typed<Service>;
export interface Address {
  readonly ip: string;
  readonly port: number;
}

const isBalanced = ({ spec }: ServiceObject): boolean => spec?.type === 'LoadBalancer' && !spec.loadBalancerClass;
const addressIn = (ingress: readonly LoadBalancerIngress[] = []): string | undefined =>
  ingress[0]?.ip ?? ingress[0]?.hostname;

/**
 * Publishes LoadBalancer Services on the user's machine. As with Docker Desktop, their address is `localhost`, and one
 * whose port is taken stays pending. While `minikube tunnel` runs, each has its cluster IP instead, as on Linux.
 */
export class LoadBalancers {
  private readonly actor: Actor;
  private readonly node: string;
  private readonly changed = new Signal();
  /** The Service that has each port of localhost. */
  private ports = new Map<number, ServiceObject>();
  private tunnels = 0;
  private isStale = false;

  constructor({ engine, assembly, topology }: AssembledCluster) {
    this.node = topology.nodes[0].name;
    this.actor = new Actor(engine, assembly.kubectl.machine, 'minikube-tunnel', (self) =>
      this.run(new Client(self, assembly.connect(), { user: 'kubernetes-admin', userAgent: 'minikube' })),
    );
  }

  get hasStarted(): boolean {
    return this.actor.starts > 0;
  }

  restart(): void {
    this.actor.crash();
    this.actor.start();
  }

  /** Runs until it's canceled. */
  *tunnel(): Process<never> {
    this.tunnels++;
    this.invalidate();
    try {
      for (;;) yield* new Signal().wait();
    } finally {
      this.tunnels--;
      this.invalidate();
    }
  }

  /** Where a connection from the user's machine goes, if no program there listens on its port. */
  destination({ ip, port }: Address): Address {
    const node = hostAddress(this.node);
    if (ip === USUAL_ADDRESS) return { ip: node, port };
    if (!ip.startsWith('127.')) return { ip, port };
    const spec = this.ports.get(port)?.spec;
    const nodePort = spec?.ports?.find((one) => one.port === port)?.nodePort;
    if (spec) return nodePort ? { ip: node, port: nodePort } : { ip: spec.clusterIP!, port };
    const isForwarded = port === 80 || port === 443 || (port >= NODE_PORTS.min && port <= NODE_PORTS.max);
    return { ip: isForwarded ? node : ip, port };
  }

  private invalidate(): void {
    this.isStale = true;
    this.changed.notify();
  }

  private *run(client: Client): Process<void> {
    const informers = new SharedInformerFactory(client);
    const services = informers.informer(resources.services);
    const invalidate = (): void => this.invalidate();
    services.addHandler({ onAdd: invalidate, onUpdate: invalidate, onDelete: invalidate });
    informers.start();
    yield* informers.waitForSync();
    for (;;) {
      this.isStale = false;
      if (!(yield* this.sync(client, [...services.store.values()].filter(isBalanced)))) yield RETRY_US;
      else if (!this.isStale) yield* this.changed.wait();
    }
  }

  /** Returns false if a status couldn't be written. */
  private *sync(client: Client, services: readonly ServiceObject[]): Process<boolean> {
    const published = this.assignPorts(services);
    let isDone = true;
    for (const service of services) {
      const local = published.has(service) ? [{ hostname: 'localhost' }] : undefined;
      const ingress = this.tunnels > 0 ? [{ ip: service.spec!.clusterIP! }] : local;
      if (addressIn(service.status?.loadBalancer?.ingress) === addressIn(ingress)) continue;
      const status = { ...service.status, loadBalancer: ingress ? { ingress } : {} };
      if (isFailure(yield* client.resource(resources.services).updateStatus({ ...service, status }))) isDone = false;
    }
    return isDone;
  }

  /** A Service keeps the ports that it has. Returns the Services that got all of theirs. */
  private assignPorts(services: readonly ServiceObject[]): ReadonlySet<ServiceObject> {
    const holders = new Set([...this.ports.values()].map(objectKey));
    const rank = (service: ServiceObject): number => Number(!holders.has(objectKey(service)));
    this.ports = new Map();
    for (const service of services.toSorted((a, b) => rank(a) - rank(b))) {
      const ports = service.spec!.ports ?? [];
      if (!ports.some(({ port }) => this.ports.has(port))) for (const { port } of ports) this.ports.set(port, service);
    }
    return new Set(this.ports.values());
  }
}
