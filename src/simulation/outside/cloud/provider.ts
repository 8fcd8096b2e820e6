import type { CloudInspection } from '../../../protocol/insides/cloud.ts';
import { milliValue, value } from '../../apimachinery/quantity.ts';
import type { CloudBalancerSpec, CloudError, CloudInstance, CloudQuota, CloudRoute } from '../../contracts/cloud.ts';
import type { Actor, Engine, Machine } from '../../engine/index.ts';
import type { Balancer } from './balancer.ts';
import { BalancerNetwork } from './network.ts';
import type { NodeGroup } from './node-group.ts';
import { Quotas } from './quotas.ts';
import { Routes } from './routes.ts';

/** The time that a new route takes to propagate through the network. */
const ROUTE_US = 2_000_000;
/** The time that it takes to create a load balancer. */
const MAKING_US = 30_000_000;

/**
 * Invented prices, comparable to those of large providers, in thousandths of a dollar per hour for a core, a GiB of
 * memory and a load balancer.
 */
const PRICES = { core: 32, gibibyte: 4, balancer: 25 } as const;

const GIBIBYTE = 1_073_741_824;

/** The size of a requested machine. */
export interface MachineOrder {
  readonly cpu: string;
  readonly memory: string;
}

/** The cloud account that rents the machines. */
interface Account {
  readonly region: string;
  /** Returns a zone's name as it appears in labels. */
  readonly labelOf: (zone: string) => string;
  /** The address range for pods. */
  readonly clusterCidr: string;
  /** The initial number of machines. */
  readonly machines: number;
}

/** The provider's persistent state: machines, load balancers and routes. It outlives the processes of its API. */
export class Provider {
  readonly region: string;
  /** Called when the state that viewers see has changed. */
  onChange: () => void = () => {};
  /** The autoscaled group of machines, or undefined if there is none. */
  group: NodeGroup | undefined;
  readonly routes: Routes;
  private haveMachinesChanged = false;
  private readonly quotas: Quotas;
  private readonly engine: Engine;
  private readonly labelOf: (zone: string) => string;
  private readonly machines = new Map<string, { readonly machine: Machine; readonly order: MachineOrder }>();
  private readonly balancers = new Map<string, Balancer>();
  private readonly network: BalancerNetwork;

  constructor(engine: Engine, { region, labelOf, clusterCidr, machines }: Account) {
    this.engine = engine;
    this.region = region;
    this.labelOf = labelOf;
    this.routes = new Routes(clusterCidr);
    this.quotas = new Quotas(region, machines);
    this.network = new BalancerNetwork(engine, (name) => this.machines.get(name)?.machine);
  }

  /** The entry point for packets to its load balancers. */
  get gate(): { readonly machine: Machine; readonly kernel: Actor } {
    const { actor } = this.network.kernel;
    return { machine: actor.machine, kernel: actor };
  }

  addMachine(machine: Machine, order: MachineOrder): void {
    this.machines.set(machine.name, { machine, order });
    this.haveMachinesChanged ||= this.engine.nowUs > 0;
    this.onChange();
  }

  /** Returns why no more machines can be created, or undefined if one can. */
  refuseMachine(): CloudError | undefined {
    return this.quotas.refuse('machines', this.machineCount);
  }

  /** Adds machines to the group. Returns the error if not all of them can be created. */
  order(by: number): CloudError | undefined {
    const refusal = this.group?.increase(by);
    this.onChange();
    return refusal;
  }

  /** Sets a quota. Without `limit`, restores the initial one. */
  setQuota(quota: CloudQuota, limit?: number): void {
    this.quotas.set(quota, limit);
    this.onChange();
  }

  removeMachine(name: string): void {
    this.machines.delete(name);
    this.haveMachinesChanged = true;
    this.onChange();
  }

  /** Finds an instance by name or provider ID. Returns undefined if it no longer exists. */
  instance(name: string): CloudInstance | undefined {
    const found = this.machines.get(name.slice(name.lastIndexOf('/') + 1));
    if (!found) return undefined;
    const { machine, order } = found;
    const zone = this.labelOf(machine.zone);
    return {
      providerId: `kubeglass://${this.region}/${zone}/${machine.name}`,
      name: machine.name,
      type: `standard-${order.cpu}-${order.memory.replace(/Gi$/, '')}`,
      zone,
      region: this.region,
      running: machine.powered,
    };
  }

  balancer(name: string): Balancer | undefined {
    return this.balancers.get(name);
  }

  /** Creates or updates a load balancer. It's ready at its `readyAtUs`. The caller has downloaded its class. */
  ensureBalancer(spec: CloudBalancerSpec, LoadedBalancer: typeof Balancer): Balancer | CloudError {
    const known = this.balancers.get(spec.name);
    if (known) {
      known.change(spec);
      return known;
    }
    const refusal = this.quotas.refuse('load-balancers', this.balancers.size);
    if (refusal) return refusal;
    const balancer = new LoadedBalancer(this.network, spec, this.engine.nowUs + MAKING_US, () => this.onChange());
    this.balancers.set(spec.name, balancer);
    this.onChange();
    return balancer;
  }

  deleteBalancer(name: string): void {
    this.balancers.get(name)?.end();
    this.balancers.delete(name);
    this.onChange();
  }

  /** Returns the time until packets follow the route, or a quota error. */
  addRoute(route: CloudRoute): number | CloudError {
    const refusal = this.quotas.refuse('routes', this.routes.size);
    if (refusal) return refusal;
    this.routes.add(route);
    this.engine.after(ROUTE_US, () => this.routes.open(route));
    this.onChange();
    return ROUTE_US;
  }

  deleteRoute(name: string): void {
    this.routes.delete(name);
    this.onChange();
  }

  inspect(): Omit<CloudInspection, 'calls'> {
    return {
      machines: this.machineCount,
      machinesComing: this.group?.coming ?? 0,
      machinesVary: this.group !== undefined || this.haveMachinesChanged,
      machineQuota: this.quotas.limitOf('machines'),
      loadBalancers: this.balancers.size,
      loadBalancerQuota: this.quotas.limitOf('load-balancers'),
      routes: this.routes.size,
      routeQuota: this.quotas.limitOf('routes'),
      dollarsPerHour: this.price() / 1_000,
      routeTable: this.routes.list.map(({ destinationCidr, targetNode }) => ({
        destination: destinationCidr,
        machine: targetNode,
      })),
      list: [...this.balancers.values()].map((balancer) => balancer.inspect()),
    };
  }

  private get machineCount(): number {
    return this.machines.size + (this.group?.coming ?? 0);
  }

  /**
   * Returns the total cost per hour, in thousandths of a dollar. A machine is billed as long as it exists, even if it's
   * powered off.
   */
  private price(): number {
    let sum = this.balancers.size * PRICES.balancer;
    for (const { order } of this.machines.values())
      sum += (milliValue(order.cpu) * PRICES.core) / 1_000 + (value(order.memory) / GIBIBYTE) * PRICES.gibibyte;
    return Math.round(sum);
  }
}
