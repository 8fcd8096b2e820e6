import type { TallyRecord, TargetTally, TrafficStreamInspection } from '../../../protocol/index.ts';
import { bottomOf, clamp, rightOf, type Point, type Rect } from '../layout/geometry.ts';
import type { Layout } from '../layout/layout.ts';
import { nodeRegions } from '../layout/node-card.ts';
import type { Backend } from './backends.ts';
import { rulesFor, type Entry } from './entries.ts';
import { clearOfText, entryLine, INSET, usersLine } from './traffic-lines.ts';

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
  /** From the users to where the requests were answered or failed. */
  readonly points: readonly Point[];
  readonly count: number;
  /** The version that answered. Undefined if the requests failed. */
  readonly version: string | undefined;
}

/** The distance between a node and a line that runs along its bottom edge, in pixels. */
const UNDER_NODE = 3;

/** Finds the path of each backend whose pod has reported its port. */
export function endpointPaths(
  layout: Layout,
  backends: readonly Backend[],
  ports: ReadonlyMap<string, readonly Point[]>,
): EndpointPath[] {
  const services = [...layout.services.keys()];
  return backends.flatMap((backend) => {
    const [service, node, port] = [
      layout.services.get(backend.service),
      layout.nodes.get(backend.node),
      ports.get(backend.pod),
    ];
    if (!service || !node || !port) return [];
    const { pods } = nodeRegions(node);
    // The card's border is 1 px wide.
    const inside = port.map((at) => ({ x: node.x + 1 + pods.x + at.x, y: node.y + 1 + pods.y + at.y })).reverse();
    const exit = inside[0]!;
    const y = layout.networkY + ((services.indexOf(backend.service) + 1) % 3) * 3 - 3;
    if (node.isRow) {
      const [start, edge] = [rightOf(service) - INSET, rightOf(node)];
      const margin = edge + layout.gap / 2;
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
    const from = clamp(hasNodeBelow ? side : exit.x, service.x + INSET, rightOf(service) - INSET);
    const end = { x: exit.x, y: bottomOf(node) };
    return [{ backend, inside, line: [{ x: from, y: service.y }, { x: from, y }, ...around, end] }];
  });
}

/** One way that the requests to a Service take. `service` differs from it behind an Ingress or a Gateway. */
export interface Leg {
  readonly service: string;
  readonly share: number;
  /** The line that leaves the users. */
  readonly first: readonly Point[];
  /** From the users to the bottom edge of `service`. */
  readonly points: readonly Point[];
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
    const first = usersLine(layout, users, card);
    const onward = entryLine(layout, card, services.get(service)!);
    // Along the card's edge, so that its text stays readable.
    return {
      service,
      share: weight / total,
      first,
      points: [...first, { x: onward[0]!.x, y: bottomOf(card) }, ...onward],
    };
  });
  if (legs.length > 0 || !services.has(front)) return legs;
  const first = usersLine(layout, users, services.get(front)!);
  return [{ service: front, share: 1, first, points: first }];
}

/** The usual width of the text at each end of a Service's card, in pixels. */
const TEXT_WIDTH = 96;

/** From where a request reaches a Service's card to its top edge, clear of its name. */
function across(service: Rect, { x, y }: Point, exit: Point): Point[] {
  const isClear = exit.x - service.x > TEXT_WIDTH && rightOf(service) - exit.x > TEXT_WIDTH;
  const clear = isClear ? exit.x : Math.max(x, clearOfText(service));
  return [
    { x: clear, y },
    { x: clear, y: service.y },
  ];
}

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
 * at the node's edge if that has no power, and otherwise at the pod, which refused it or is behind a NetworkPolicy.
 */
export function requestPaths(
  layout: Layout,
  endpoints: readonly EndpointPath[],
  tallies: readonly TallyRecord[],
  legsFor = (tally: TallyRecord): readonly Leg[] => legsOf(layout, [], tally),
): RequestPath[] {
  const ways = tallies.flatMap((tally) => legsFor(tally).map((leg) => ({ tally, ...leg })));
  return ways.flatMap(({ tally, service: key, share, points: entry }) => {
    const service = layout.services.get(key)!;
    const own = endpoints.filter(({ backend }) => backend.service === key);
    const targets = key === `services/${tally.service}` ? (tally.targets ?? []) : spread(tally, share, own);
    return targets.flatMap(({ ip, answered, failed }): RequestPath[] => {
      const id = `${tally.service}:${tally.port} ${key} ${ip}`;
      if (ip === '')
        return own.length === 0 && failed > 0 ? [{ id, points: entry, count: failed, version: undefined }] : [];
      // Timeouts are counted 10 s late, when the pod may no longer be an endpoint.
      const path = own.find(({ backend }) => backend.ip === ip);
      if (!path) return [];
      const toNode = [...entry, ...across(service, entry.at(-1)!, path.line[0]!), ...path.line];
      const toPod = [...toNode, ...path.inside];
      return [
        { id, points: toPod, count: path.backend.dead ? 0 : answered, version: path.backend.version },
        { id: `${id} failed`, points: path.backend.dead ? toNode : toPod, count: failed, version: undefined },
      ].filter(({ count }) => count > 0);
    });
  });
}
