import { isInCidr } from '../../apimachinery/cidr.ts';
import type { CloudRoute } from '../../contracts/cloud.ts';

/** Returns `10.244.5.` for both `10.244.5.17` and `10.244.5.0/24`. All routes are for /24 networks. */
const networkOf = (address: string): string => address.slice(0, address.lastIndexOf('.') + 1);

/** The provider's route table, for addresses that aren't a machine's own. */
export class Routes {
  private readonly byName = new Map<string, CloudRoute>();
  private readonly networks = new Map<string, CloudRoute>();
  private readonly clusterCidr: string;

  /** `clusterCidr` is the address range for pods. */
  constructor(clusterCidr: string) {
    this.clusterCidr = clusterCidr;
  }

  get size(): number {
    return this.byName.size;
  }

  get list(): readonly CloudRoute[] {
    return [...this.byName.values()];
  }

  /** Records a route. Packets follow it only after `open`. */
  add(route: CloudRoute): void {
    this.delete(route.name);
    this.byName.set(route.name, route);
  }

  /** Activates a route once it has propagated, unless it was deleted in the meantime. */
  open(route: CloudRoute): void {
    if (this.byName.get(route.name) === route) this.networks.set(networkOf(route.destinationCidr), route);
  }

  /** Adds a preexisting route, which is active immediately. */
  restore(route: CloudRoute): void {
    this.add(route);
    this.open(route);
  }

  delete(name: string): void {
    const route = this.byName.get(name);
    if (!route) return;
    this.byName.delete(name);
    const network = networkOf(route.destinationCidr);
    if (this.networks.get(network) === route) this.networks.delete(network);
  }

  /** Whether a packet for that address can reach a machine. Pod addresses need a route. */
  leadTo(address: string): boolean {
    return this.networks.has(networkOf(address)) || !isInCidr(address, this.clusterCidr);
  }
}
