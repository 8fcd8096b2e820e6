import type { MachineRecord } from '../../../protocol/index.ts';
import { isExternalEtcd, ROW, isEtcd, type ApiServer } from './control-plane.ts';
import { bottomOf, centerOf, rightOf, type Point, type Rect } from '../../kit/look/geometry.ts';
import type { Layout } from './layout.ts';
import { nameInset, nodeRegions, pathInNode, portOf } from './node-card.ts';
import type { GridZone } from './node-grid.ts';
import { MONO_WIDTH } from '../../kit/look/text-width.ts';

/** The path of a message: its points, and the distance from the start to each. */
export interface Route {
  readonly points: readonly Point[];
  readonly lengths: readonly number[];
  /** Whether all nodes of a zone share it. It then glows instead of showing single messages. */
  readonly crowded?: boolean;
}

/** The daemons of a node. The last one is its container runtime. */
export const daemonsOf = (machine: MachineRecord | undefined): readonly string[] => [
  'kubelet',
  'kube-proxy',
  machine?.runtime ?? 'containerd',
];

/** Processes that every machine can run. On a control plane machine, the machine's card stands for them. */
const MACHINE_PROCESSES =
  /^(kubelet|kube-proxy|linux|coredns|containerd|crio|dockerd|cri-dockerd|cni|ingress-nginx|nginx-gateway|webhook-certgen)$/;

/** The radius of a message marker, in stage pixels. */
const MARKER_RADIUS = 7;

/** Splits an actor ID into its machine and component. */
export function placeOf(actor: string): { readonly machine: string; readonly component: string } {
  const slash = actor.indexOf('/');
  return { machine: actor.slice(0, slash), component: actor.slice(slash + 1) };
}

/** Where an actor's messages start and end, the wire that connects it to the API server, and its node's card. */
interface Anchor {
  readonly at: Point;
  readonly wire?: string;
  readonly node?: Rect;
}

/** Finds the paths of messages in a layout. They are cached, because there are many messages but few pairs of actors. */
export class Routes {
  private readonly known = new Map<string, Route | undefined>();
  /** The zones of a large cluster, by their own name and by the names of their nodes. */
  private readonly zones = new Map<string, GridZone>();
  private readonly isHidden: (actor: string) => boolean;
  readonly layout: Layout;

  constructor(layout: Layout, isHidden: (actor: string) => boolean = () => false) {
    this.isHidden = isHidden;
    this.layout = layout;
    for (const zone of layout.grid?.zones ?? [])
      for (const name of [zone.name, ...zone.nodes]) this.zones.set(name, zone);
  }

  /** The ID under which an actor's messages are counted. In a large cluster, that is its zone's. */
  standIn(actor: string): string {
    if (this.zones.size === 0) return actor;
    const zone = this.zones.get(placeOf(actor).machine);
    return zone ? `${zone.name}/nodes` : actor;
  }

  /** Returns undefined if one of the actors isn't on the stage. */
  between(from: string, to: string): Route | undefined {
    const key = `${from}|${to}`;
    if (!this.known.has(key)) {
      const points = this.find(from, to);
      const crowded = this.standIn(from) !== from || this.standIn(to) !== to;
      this.known.set(key, points && { ...routeThrough(points), crowded });
    }
    return this.known.get(key);
  }

  /** The wire from the API server to an actor's card or node. Undefined if it has none on the stage. */
  wireOf(actor: string): readonly Point[] | undefined {
    return this.isHidden(actor) ? undefined : this.layout.wires.get(this.anchor(actor)?.wire ?? '');
  }

  private find(from: string, to: string): readonly Point[] | undefined {
    if (this.isHidden(from) || this.isHidden(to)) return undefined;
    if (placeOf(to).component === 'kube-apiserver') return this.fromServer(to, from, true)?.toReversed();
    if (placeOf(from).component === 'kube-apiserver') return this.fromServer(from, to, false);
    if (placeOf(to).component === 'cloud') return this.toCloudApi(from);
    if (placeOf(from).component === 'cloud') return this.toCloudApi(to)?.toReversed();
    return this.direct(from, to);
  }

  /** Along a client's arrow after its label, or from its card in the open control plane down the right margin. */
  private toCloudApi(client: string): readonly Point[] | undefined {
    const { cloud, width } = this.layout;
    const start = this.anchor(client)?.at;
    if (!cloud || !start) return cloud?.clients.find(({ id }) => id === placeOf(client).component)?.arrow.slice(1);
    const [x, { y }] = [width + 4, centerOf(cloud.api)];
    return [start, { x, y: start.y }, { x, y }, { x: rightOf(cloud.api), y }];
  }

  /** From an API server to a client, along the bar's edges so that its text stays readable. */
  private fromServer(actor: string, client: string, passesStages: boolean): readonly Point[] | undefined {
    const anchor = this.anchor(client);
    const wire = anchor?.wire === undefined ? undefined : this.layout.wires.get(anchor.wire);
    if (!anchor || !wire) return undefined;
    const { store, stages } = this.server(actor);
    const [exit, end] = [wire[0]!, wire.at(-1)!];
    // A request runs along the top of the stages, from the first to the last.
    const x = passesStages && stages[0] && !isEtcd(anchor.wire!) ? stages[0].x - 8 : store.x;
    const inNode =
      anchor.node && this.passesName(anchor.wire!, end)
        ? [
            { x: end.x, y: Math.min(anchor.at.y, end.y + 28) },
            { x: anchor.at.x, y: Math.min(anchor.at.y, end.y + 28) },
            anchor.at,
          ]
        : [];
    // Ending under etcd's card would look like a message to etcd, so the path ends where the wire meets the bar.
    if (this.layout.folded || (stages.length === 0 && this.layout.servers.length === 1)) return [...wire, ...inNode];
    const link = this.linkTo(actor, client);
    if (link.length > 0) return [...link, ...wire, ...inNode];
    // kubectl's wire starts on the bar's left edge.
    const y = exit.x === this.server(actor).rect.x ? store.y : exit.y;
    return [store, { x, y: store.y }, { x, y }, { x: exit.x, y }, ...wire, ...inNode];
  }

  /**
   * The way from one of several API servers to the start of a client's wire: along etcd's line, or through the load
   * balancer. Empty if the wire starts on that server.
   */
  linkTo(server: string, client: string): readonly Point[] {
    const { rect, toBalancer, toEtcd } = this.server(server);
    const start = this.wireOf(client)?.[0];
    if (!toBalancer || !start) return [];
    if (toEtcd && isExternalEtcd(client)) return toEtcd;
    if (start.y === rect.y && start.x >= rect.x && start.x <= rightOf(rect)) return [];
    const { y } = centerOf(this.layout.bar);
    return [...toBalancer, { x: toBalancer[0]!.x, y }, { x: start.x, y }];
  }

  /** Whether a message can go on from the end of a node's wire to its components without covering its name. */
  private passesName(node: string, end: Point): boolean {
    const { nodes, nodeLabels } = this.layout;
    const card = nodes.get(node)!;
    const nameEnd = card.x + nameInset(card) + nodeLabels.get(node)!.length * MONO_WIDTH;
    return end.x > nameEnd + MARKER_RADIUS && nodeRegions(card).daemons !== undefined;
  }

  /** Between two processes of a node, between two etcd members, or over the network under the nodes. */
  private direct(from: string, to: string): readonly Point[] | undefined {
    const [a, b] = [this.anchor(from), this.anchor(to)];
    if (!a || !b) return undefined;
    if (a.node !== undefined && a.node === b.node)
      return pathInNode(a.node, placeOf(from).component, placeOf(to).component);
    // One card stands for both processes, so there is nothing to draw, as for a probe of a control plane's own pod.
    if (a.wire !== undefined && a.wire === b.wire && a.at.y < bottomOf(this.layout.bar)) return undefined;
    // So does a large cluster's zone.
    if (a.wire === b.wire && this.zones.has(placeOf(from).machine)) return undefined;
    if (isEtcd(a.wire ?? '') && isEtcd(b.wire ?? '')) {
      const [start, end] = [a, b]
        .map(({ wire }) => this.layout.cards.get(wire!)!)
        .map((card) => ({ x: centerOf(card).x, y: card.y }));
      const y = Math.min(start!.y, end!.y) - 2;
      return [start!, { x: start!.x, y }, { x: end!.x, y }, end!];
    }
    // The users reach a load balancer without entering the nodes' network.
    if ([from, to].every((actor) => /^(users|cloud)\//.test(actor))) return [a.at, { x: b.at.x, y: a.at.y }, b.at];
    return [a.at, ...this.toNetwork(a), ...this.toNetwork(b).reverse(), b.at];
  }

  /** From an anchor to the network under the nodes, without crossing a card. */
  private toNetwork({ at, node, wire }: Anchor): Point[] {
    const { networkY: y, bar, nodes, gap } = this.layout;
    const via = (x: number): Point[] => [
      { x, y: at.y },
      { x, y },
    ];
    if (at.y < bottomOf(bar)) return via(-4);
    if (wire !== undefined && this.layout.outside.has(wire) && this.layout.services.size > 0) {
      // Around the Services.
      const [x, above] = [this.layout.width + 4, at.y - 3];
      return [
        { x: at.x, y: above },
        { x, y: above },
        { x, y },
      ];
    }
    if (!node) return via(at.x);
    const hasNodeBelow = [...nodes.values()].some((other) => other.x === node.x && other.y > node.y);
    return via(at.y === bottomOf(node) && !hasNodeBelow ? at.x : rightOf(node) + gap / 2);
  }

  private anchor(actor: string): Anchor | undefined {
    const { machine, component } = placeOf(actor);
    const { nodes, outside, users, services, servers, cards, wires } = this.layout;
    const zone = this.zones.get(machine);
    if (zone) return { at: wires.get(`zone ${zone.name}`)!.at(-1)!, wire: `zone ${zone.name}` };
    const node = nodes.get(machine);
    const index = servers.findIndex((server) => server.machine === machine);
    const onMachine = index >= 0 && MACHINE_PROCESSES.test(component);
    // A control plane machine has a card among the nodes while it runs one of the user's pods.
    if (node && (index < 0 || onMachine)) return { at: portOf(node, component), wire: machine, node };
    if (machine === 'cloud') return balancersAnchor(this.layout);
    const [disk] = component === 'storage' ? this.layout.disks.values() : [];
    const system = disk ?? outside.get(machine === 'outside' ? component : machine);
    if (system) return { at: { x: rightOf(system) - 20, y: system.y }, wire: component };
    // Requests from the terminal leave from the users' machine too.
    if (component === 'traffic' || (machine === 'users' && component === 'linux'))
      return users && { at: usersPort(users, services) };
    // A single machine's daemons have no wire. Their packets leave from its header.
    if (onMachine && servers.length === 1 && !this.layout.folded) return { at: { x: 0, y: ROW / 2 }, wire: machine };
    const process = isExternalEtcd(machine) ? machine : onMachine ? 'control-plane' : component;
    const id = index > 0 ? `${process}:${index}` : process;
    return cards.has(id) ? { at: wires.get(id)!.at(-1)!, wire: id } : undefined;
  }

  private server(actor: string): ApiServer {
    const { machine } = placeOf(actor);
    return this.layout.servers.find((server) => server.machine === machine) ?? this.layout.servers[0]!;
  }
}

/** One actor runs all of a cloud's load balancers, so with several, its packets use the gap after the first. */
function balancersAnchor({ entries }: Layout): Anchor | undefined {
  const [first, second] = entries.values();
  return first && { at: { x: second ? rightOf(first) + 4 : first.x + Math.round(first.width * 0.72), y: first.y } };
}

/** Where the users' packets leave: under a gap between two Services, or near the end of a single one. */
function usersPort(users: Rect, services: ReadonlyMap<string, Rect>): Point {
  const gap = [...services.values()].map(({ x }) => x - 4).findLast((x) => x > 0 && x < rightOf(users));
  return { x: gap ?? users.x + Math.round(users.width * 0.72), y: users.y };
}

export function routeThrough(points: readonly Point[]): Route {
  const lengths: number[] = [0];
  for (let index = 1; index < points.length; index++) {
    const [a, b] = [points[index - 1]!, points[index]!];
    lengths.push(lengths[index - 1]! + Math.hypot(b.x - a.x, b.y - a.y));
  }
  return { points, lengths };
}

/** The points of a route from its start up to `share` of its length. */
export function startOfRoute(route: Route, share: number): Point[] {
  const distance = share * route.lengths.at(-1)!;
  return [...route.points.filter((_, index) => route.lengths[index]! < distance), pointAlong(route, share)];
}

/** The point at `share` of a route's length, from 0 to 1. */
export function pointAlong({ points, lengths }: Route, share: number): Point {
  const distance = Math.min(1, Math.max(0, share)) * lengths.at(-1)!;
  let index = 1;
  while (index < lengths.length - 1 && lengths[index]! < distance) index++;
  const [a, b] = [points[index - 1]!, points[index]!];
  const span = lengths[index]! - lengths[index - 1]!;
  const part = span === 0 ? 0 : (distance - lengths[index - 1]!) / span;
  return { x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part };
}
