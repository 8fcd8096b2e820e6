// How much real time each part of a trip gets. The worker's Auto tempo and the page's replay both use it.
import { carriesPod, DELIVERY, isUnderWay, legAt, startOf, type TripRecord } from './trips.ts';

/** Real ms for each leg of a pod's trip. The first and the last cross the stage, and the others only reach etcd. */
const LEG_MS = [470, 150, 150, 520] as const;
/** The share of that time for anything but a pod. */
const MINOR = 0.56;
/** The traveler waits at its author for this long, so that the eye finds it. */
const DEPARTURE_MS = 300;
const FAILURE_MS = 1_100;
/** A wait at a component has no known end, so the clock speeds up by a factor of e in this many real ms. */
const WAIT_GROWTH_MS = 55;
const WAIT_START_US = 200;
/** A pod that follows another one is this many times faster. */
const FOLLOWER_HASTE = 2.5;
const MAX_SPARE_MS = 100;

/** What the clock reports while it follows a trip, in virtual ms per real ms. Each leg's own speed would flicker. */
export const TRIP_SPEED = 0.001;

/** A part of a trip with one speed. */
interface Stretch {
  readonly usPerMs: number;
  readonly untilUs: number;
}

function stretchOf(trip: TripRecord, us: number, isAlone: boolean): Stretch {
  const { legs, deliveries, failure, endUs = Infinity } = trip;
  if (failure && us >= failure.atUs) return { usPerMs: (endUs - failure.atUs) / FAILURE_MS, untilUs: endUs };
  const share = carriesPod(trip) ? 1 : MINOR;
  const limitUs = failure?.atUs ?? endUs;
  // A kubelet has no place for a traveler to wait.
  if (us === startOf(trip) && isAlone && trip.cargo.type !== 'ready')
    return { usPerMs: 1 / (DEPARTURE_MS * share), untilUs: us + 1 };
  const index = legAt(trip, us);
  const { sentUs, receivedUs } = index === DELIVERY ? { ...deliveries[0]!, receivedUs: endUs } : legs[index]!;
  const nextUs = (legs[index + 1] ?? deliveries[0])?.sentUs ?? Infinity;
  if (us >= receivedUs)
    return { usPerMs: (us - receivedUs + WAIT_START_US) / WAIT_GROWTH_MS, untilUs: Math.min(nextUs, limitUs) };
  // The last leg of a trip that can't be delivered crosses the stage too.
  const isLast = failure !== undefined && index === legs.length - 1;
  const legMs = LEG_MS[isLast && index === 2 ? DELIVERY : (index as 0)] * share;
  return { usPerMs: (receivedUs - sentUs) / legMs, untilUs: Math.min(receivedUs, limitUs) };
}

/** Converts real time to virtual time while trips are under way. */
export class TripClock {
  /** The time that the real time so far is worth, in fractional µs, and the speed at which it was worked out. */
  private dueUs = 0;
  private usPerMs = Infinity;

  /** The real ms that are left over at `us`, because the last call's stretch has ended there. */
  spareMs(us: number): number {
    return this.dueUs - us < 1 ? 0 : Math.min(MAX_SPARE_MS, (this.dueUs - us) / this.usPerMs);
  }

  /**
   * The virtual µs that pass in `elapsedMs` at time `us`, or undefined if none of the trips is under way. It stops at the
   * end of a stretch, and the next call gets the real time that is left. The slowest trip decides. `haste` makes all of
   * them that many times faster.
   */
  advance(trips: readonly TripRecord[], us: number, elapsedMs: number, haste = 1): number | undefined {
    const moving = trips.filter((trip) => isUnderWay(trip, us));
    if (moving.length === 0) return void (this.dueUs = 0);
    const stretches = moving.map((trip) => {
      const { usPerMs, untilUs } = stretchOf(trip, us, moving.length === 1 && !trip.isFollower);
      return { usPerMs: usPerMs * haste * (trip.isFollower ? FOLLOWER_HASTE : 1), untilUs };
    });
    const spareMs = this.spareMs(us);
    const restUs = Math.floor(this.dueUs) === us ? this.dueUs - us : 0;
    this.usPerMs = Math.min(...stretches.map(({ usPerMs }) => usPerMs));
    this.dueUs = us + restUs + (elapsedMs + spareMs) * this.usPerMs;
    const untilUs = Math.max(us + 1, Math.min(...stretches.map((stretch) => stretch.untilUs)));
    return Math.min(untilUs, Math.floor(this.dueUs)) - us;
  }
}
