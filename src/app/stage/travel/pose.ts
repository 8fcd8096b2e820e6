// A traveler's position and trail as a function of virtual time.
import { DELIVERY, legAt, type MessageRecord, type TripRecord } from '../../../protocol/index.ts';
import type { Point } from '../../kit/look/geometry.ts';
import { pointAlong, routeThrough, startOfRoute } from '../layout/route.ts';
import type { Lane } from './paths.ts';
import { isServer } from '../../kit/steps/travelers.ts';

export interface Pose {
  readonly at: Point;
  /** The way from its author to here. */
  readonly trail: readonly Point[];
  /** The rest of the way that is known. */
  readonly ahead: readonly Point[];
}

/** What a pose depends on, apart from the time. */
export interface Journey {
  readonly trip: TripRecord;
  readonly delivery: MessageRecord | undefined;
  readonly lane: Lane;
  /** Where the trip starts and ends inside a card, if that is known: a pod's slot or a daemon. */
  readonly origin: Point | undefined;
  readonly target: Point | undefined;
}

const present = (points: readonly (Point | undefined)[]): Point[] => points.filter((point) => point !== undefined);

/** From a client to the station. `inner` is a point inside its card. */
function wayIn(lane: Lane, actor: string, inner?: Point): Point[] {
  const link = lane.linkOf(actor);
  const dock = inner ?? lane.dockOf(actor);
  const [edge] = link;
  // A dock can be on the wire already.
  const isPastEdge = dock && edge && !inner && dock.x === edge.x && dock.y > edge.y;
  return present([dock, ...link.slice(isPastEdge ? 1 : 0), lane.station]);
}

/** Where a failed trip's traveler stops, and the way from there to the point at which it fails. */
export function breakOf({ failure, legs }: TripRecord, lane: Lane): readonly Point[] | undefined {
  if (!failure) return undefined;
  if (failure.reason === 'refused') return [lane.station];
  if (isServer(failure.actor) && legs.length === 1) {
    const link = lane.linkOf(legs[0]!.from);
    return present([lane.dockOf(legs[0]!.from) ?? lane.station, ...link.slice(1, -1)]);
  }
  const link = lane.linkOf(failure.actor).toReversed();
  const stop = legs.length < DELIVERY || !link[0] ? lane.station : lane.restAt(link[0].x);
  return [stop, ...link];
}

/** The points of each leg. A leg that can't arrive ends where the traveler stops. */
function legsOf(journey: Journey): Point[][] {
  const { trip, delivery, lane, origin, target } = journey;
  const stop = breakOf(trip, lane)?.[0];
  const request = wayIn(lane, trip.legs[0]!.from, origin);
  const fromEtcd = wayIn(lane, trip.legs[1]?.to ?? '');
  if (stop && trip.legs.length === 1) return [stop === lane.station ? request : [stop]];
  if (stop && trip.legs.length === 2) return [request, [stop]];
  const onward = delivery && !stop ? wayIn(lane, delivery.to, target).reverse() : [stop ?? lane.station];
  return [request, fromEtcd.toReversed(), present([...fromEtcd, stop]), onward];
}

export function poseAt(journey: Journey, us: number): Pose {
  const { trip, delivery, lane } = journey;
  const legs = legsOf(journey);
  const index = Math.min(legAt(trip, us), legs.length - 1, delivery ? DELIVERY : DELIVERY - 1);
  const { sentUs, receivedUs } = (index === DELIVERY ? delivery : trip.legs[index])!;
  const share = Math.min(1, Math.max(0, (us - sentUs) / Math.max(1, receivedUs - sentUs)));
  const points = legs[index]!;
  const route = routeThrough(points.length > 1 ? points : [points[0]!, points[0]!]);
  // Trails run from card to card, so that they cross no text inside one.
  const [edge] = lane.linkOf(trip.legs[0]!.from);
  const way = [...legs.slice(0, index).flat(), ...points];
  const outside = present([edge, ...way.slice(1, index === DELIVERY && journey.target ? -1 : undefined)]);
  const passed = way.length - points.length + startOfRoute(route, share).length - 1;
  const at = pointAlong(route, share);
  const isOutside = passed < outside.length && (passed > 1 || !journey.origin);
  return {
    at: lane.inside(at),
    trail: present([...outside.slice(0, passed), isOutside ? at : undefined]),
    ahead: present([isOutside ? at : undefined, ...outside.slice(passed)]),
  };
}
