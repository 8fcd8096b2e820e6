import type { TallyRecord, TargetTally, TrafficStreamInspection } from '../../../protocol/index.ts';
import { bottomOf, clamp, rightOf, type Point, type Rect } from '../../kit/look/geometry.ts';
import type { Layout } from '../layout/layout.ts';
import { nodeRegions } from '../layout/node-card.ts';
import { DISK_WIDTH } from '../layout/service-row.ts';
import { DISK_TRACKS } from '../layout/spacing.ts';
import { portKeyOf, type Backend } from './backends.ts';
import { rulesFor, type Entry } from '../../kit/traffic/entries.ts';
import { entryLine, INSET, usersLine } from './traffic-lines.ts';

/** The path from a Service to one of its backends. */
export interface EndpointPath {
  readonly backend: Backend;
  /** From the Service's top edge to the node's bottom edge, or to a row's right edge. */
  readonly line: readonly Point[];
  /** From there to the pod. */
  readonly inside: readonly Point[];
}

/** Requests that took the same path and ended the same way. */
export interface RequestPath {
  readonly id: string;
  /** The wires from the users to where the requests were answered or failed. A card is between each and the next. */
  readonly wires: readonly (readonly Point[])[];
  /** Whether the last wire leads to a node. Undefined if the Service had no endpoint to go to. */
  readonly reachesNode?: boolean | undefined;
  readonly count: number;
  /** The version that answered. Undefined if the requests failed. */
  readonly version: string | undefined;
}

/** The distance between a node and a line that runs along its bottom edge, in pixels. */
const UNDER_NODE = 3;

/** A disk's wires end on its cylinder's top: under its own pod if possible, and not where another disk's wire comes down. */
function inletOf(disk: Rect, own: number, others: readonly number[]): number {
  const middle = rightOf(disk) - (disk.width > DISK_WIDTH.small ? DISK_WIDTH.cylinder : DISK_WIDTH.small) / 2;
  const choices = [Math.abs(own - middle) <= INSET ? own : middle, middle - INSET, middle + INSET];
  return choices.find((x) => others.every((other) => Math.abs(other - x) > 7)) ?? middle;
}

/** Finds the path of each backend whose pod has reported its port. */
export function endpointPaths(
  layout: Layout,
  backends: readonly Backend[],
  ports: ReadonlyMap<string, readonly Point[]>,
): EndpointPath[] {
  const disks = [...layout.disks.keys()];
  const ways = backends.flatMap((backend) => {
    const service = layout.services.get(backend.service) ?? layout.disks.get(backend.service);
    const [node, port] = [layout.nodes.get(backend.node), ports.get(portKeyOf(backend))];
    if (!service || !node || !port) return [];
    const { pods } = nodeRegions(node);
    // The card's border is 1 px wide.
    const inside = port.map((at) => ({ x: node.x + 1 + pods.x + at.x, y: node.y + 1 + pods.y + at.y })).reverse();
    return [{ backend, service, node, inside, exit: inside[0]! }];
  });
  return ways.flatMap(({ backend, service, node, inside, exit }) => {
    const others = ways.flatMap((way) => (way.backend.disk && way.service !== service ? way.exit.x : []));
    const inlet = backend.disk && inletOf(service, node.isRow ? 0 : exit.x, node.isRow ? [] : others);
    const track = backend.disk ? 1 + (disks.indexOf(backend.service) % DISK_TRACKS.count) : 0;
    // Beside rows, the disks' wires are outermost, so they get the lowest tracks.
    const y =
      layout.networkY - DISK_TRACKS.pitch * (node.isRow ? Math.min(disks.length, DISK_TRACKS.count) - track : track);
    if (node.isRow) {
      const [start, edge] = [inlet ?? rightOf(service) - INSET, rightOf(node)];
      const margin = edge + (backend.disk ? 7 : disks.length > 0 ? 3 : layout.gap / 2);
      const line = [
        { x: start, y: service.y },
        { x: start, y },
        { x: margin, y },
        { x: margin, y: exit.y },
        { x: edge, y: exit.y },
      ];
      return [{ backend, inside, line }];
    }
    const hasNodeBelow = [...layout.nodes.values(), layout.moreNodes?.rect].some(
      (other) => other?.x === node.x && other.y > node.y,
    );
    // The middle of the gap is taken by the wires to the API server.
    const side = rightOf(node) + layout.gap / 4;
    const around = hasNodeBelow
      ? [
          { x: side, y },
          { x: side, y: bottomOf(node) + UNDER_NODE },
          { x: exit.x, y: bottomOf(node) + UNDER_NODE },
        ]
      : [{ x: exit.x, y }];
    const from = inlet ?? clamp(hasNodeBelow ? side : exit.x, service.x + INSET, rightOf(service) - INSET);
    const end = { x: exit.x, y: bottomOf(node) };
    return [{ backend, inside, line: [{ x: from, y: service.y }, { x: from, y }, ...around, end] }];
  });
}

/** One way that the requests to a Service take. `service` differs from it behind an Ingress or a Gateway. */
export interface Leg {
  readonly service: string;
  readonly share: number;
  /** The wire that leaves the users, and the one from its entry, if it has one, to the bottom edge of `service`. */
  readonly wires: RequestPath['wires'];
}

/** The ways of a stream of requests: through the entry whose rules match it, or else straight to its Service. */
export function legsOf(
  layout: Layout,
  entries: readonly Entry[],
  stream: Pick<TrafficStreamInspection, 'service' | 'host' | 'path' | 'via'>,
): Leg[] {
  const { users, services } = layout;
  const front = `services/${stream.service}`;
  if (!users) return [];
  const rules = rulesFor(entries, stream).filter(
    ({ entry, service }) => layout.entries.has(entry) && services.has(service),
  );
  const total = rules.reduce((sum, { weight }) => sum + weight, 0);
  const legs = rules.map(({ entry, service, weight }) => {
    const card = layout.entries.get(entry)!;
    const wires = [usersLine(layout, users, card), entryLine(layout, card, services.get(service)!)];
    return { service, share: weight / total, wires };
  });
  if (legs.length > 0 || !services.has(front)) return legs;
  return [{ service: front, share: 1, wires: [usersLine(layout, users, services.get(front)!)] }];
}

/** How far a request gets from a Service. A node without power doesn't let it in. */
export const wayOf = ({ backend, line, inside }: EndpointPath): readonly Point[] =>
  backend.dead ? line : [...line, ...inside];

/** The users see only the controller of an Ingress or Gateway, which spreads requests evenly over the endpoints. */
function spread({ answered, failed }: TallyRecord, share: number, own: readonly EndpointPath[]): TargetTally[] {
  if (own.length === 0) return [{ ip: '', answered: 0, failed }];
  const dead = own.filter(({ backend }) => backend.dead).length;
  return own.map(({ backend }) => ({
    ip: backend.ip,
    answered: (share * answered) / Math.max(1, own.length - dead),
    failed: dead > 0 && !backend.dead ? 0 : (share * failed) / (dead || own.length),
  }));
}

/**
 * Turns the last second's request counts into paths. A request fails at the Service if it had no endpoint to go to,
 * at the node's edge if that has no power, and otherwise at the pod. Where no wire is drawn, its path ends early.
 */
export function requestPaths(
  layout: Layout,
  endpoints: readonly EndpointPath[],
  tallies: readonly TallyRecord[],
  legsFor = (tally: TallyRecord): readonly Leg[] => legsOf(layout, [], tally),
): RequestPath[] {
  const ways = tallies.flatMap((tally) => legsFor(tally).map((leg) => ({ tally, ...leg })));
  return ways.flatMap(({ tally, service: key, share, wires: entry }) => {
    const own = endpoints.filter(({ backend }) => backend.service === key);
    const targets = key === `services/${tally.service}` ? (tally.targets ?? []) : spread(tally, share, own);
    return targets.flatMap(({ ip, answered, failed }): RequestPath[] => {
      const id = `${tally.service}:${tally.port} ${key} ${ip}`;
      if (ip === '')
        return own.length === 0 && failed > 0 ? [{ id, wires: entry, count: failed, version: undefined }] : [];
      // Timeouts are counted 10 s late, when the pod may no longer be an endpoint.
      const path = own.find(({ backend }) => backend.ip === ip);
      if (!path) return [];
      const reachesNode = path.backend.hasLine;
      const wires = reachesNode ? [...entry, wayOf(path)] : entry;
      return [
        { id, wires, reachesNode, count: path.backend.dead ? 0 : answered, version: path.backend.version },
        { id: `${id} failed`, wires, reachesNode, count: failed, version: undefined },
      ].filter(({ count }) => count > 0);
    });
  });
}
