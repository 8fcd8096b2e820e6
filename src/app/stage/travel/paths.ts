// Where things travel: along the wires, and through the middle of the API server. Everything is in stage pixels.
import { serverNameWidth } from '../layout/control-plane.ts';
import { bottomOf, centerOf, clamp, rightOf, type Point, type Rect, type Size } from '../../kit/look/geometry.ts';
import { placeOf, type Routes } from '../layout/route.ts';

/** The API server's lane and its clients, as one server's travelers see them. */
export class Lane {
  readonly rect: Rect;
  /** Where a traveler waits for the API server: under etcd's wire. */
  readonly station: Point;
  private readonly routes: Routes;
  private readonly server: string;
  private readonly size: Size;

  /** `server` is an actor ID, and `size` that of the traveler. */
  constructor(routes: Routes, server: string, size: Size) {
    const { servers } = routes.layout;
    const { machine } = placeOf(server);
    this.routes = routes;
    this.server = server;
    this.size = size;
    this.rect = (servers.find((one) => one.machine === machine) ?? servers[0]!).rect;
    this.station = this.restAt(routes.wireOf(`${machine}/etcd`)?.[0]!.x ?? this.rect.x + this.rect.width * 0.75);
  }

  /** The point of the lane nearest to `x` at which a traveler doesn't cover the name. */
  restAt(x: number): Point {
    const { rect, size } = this;
    const name = serverNameWidth(rect);
    return { x: clamp(x, rect.x + name + size.width / 2, rightOf(rect) - size.width / 2), y: centerOf(rect).y };
  }

  /** From the edge of a client's card to the middle of the lane. Empty if the client isn't drawn. */
  linkOf(actor: string): Point[] {
    const wire = this.routes.wireOf(actor);
    if (!wire) return [];
    const { rect, station } = this;
    const [start, { bar }] = [wire[0]!, this.routes.layout];
    const touches = start.y <= bottomOf(rect) && start.x >= rect.x && start.x <= rightOf(rect);
    const outward = wire.toReversed();
    const link = this.routes.linkTo(this.server, actor);
    if (link[0]) return [...outward, ...link.toReversed(), { x: link[0].x, y: station.y }, station];
    // A wire can start beside the bar, or under a folded one.
    if (!touches)
      return [...outward, { x: start.x, y: centerOf(bar).y }, { x: station.x, y: centerOf(bar).y }, station];
    // The way runs along the lane's edge until it's past the name.
    const x = Math.max(start.x, Math.min(station.x, rect.x + serverNameWidth(rect)));
    const y = start.x === rect.x ? rect.y : start.y;
    return [...outward, ...(x > start.x ? [start.x, x].map((at) => ({ x: at, y })) : []), { x, y: station.y }];
  }

  /** Where a traveler waits at a client's card: on its edge, clear of the lane. */
  dockOf(actor: string): Point | undefined {
    const [edge, next] = this.linkOf(actor);
    if (!edge || !next) return undefined;
    const { rect, size } = this;
    // Under kubectl, because it would cover both names beside it.
    if (actor.startsWith('users/')) return { x: edge.x, y: bottomOf(rect) + size.height / 2 };
    if (edge.y > rect.y) return edge;
    if (next.x !== edge.x) return { x: edge.x - size.width / 2 + 8, y: edge.y };
    return { x: edge.x, y: Math.min(edge.y + 4, rect.y - size.height / 2 - 1) };
  }

  /** Keeps a traveler's center far enough from the stage's sides. */
  inside({ x, y }: Point): Point {
    const { width, height } = this.size;
    return { x: clamp(x, width / 2 - 4, this.routes.layout.width - width / 2 + 4), y: Math.max(y, height / 2 - 2) };
  }
}
