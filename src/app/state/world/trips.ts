import { indexAfter, isUnderWay, startOf, type TripRecord } from '../../../protocol/index.ts';

const KEPT = 1_000;
/** An episode has fewer trips than this, so no older one is still under way. */
const SEARCHED = 48;

interface Entry {
  readonly atUs: number;
  trip: TripRecord;
}

/** The trips that the page knows, in the order in which they started. */
export class Trips {
  private all: Entry[] = [];

  take(trips: readonly TripRecord[]): void {
    for (const trip of trips) {
      const known = this.all.slice(-SEARCHED).find((entry) => entry.trip.id === trip.id);
      if (known) known.trip = trip;
      else if (trip.id > (this.all.at(-1)?.trip.id ?? 0)) this.all.push({ atUs: startOf(trip), trip });
    }
    if (this.all.length > KEPT * 1.1) this.all = this.all.slice(-KEPT);
  }

  /** The latest trips that started at or before `us`, oldest first. */
  upTo(us: number): TripRecord[] {
    const end = indexAfter(this.all, us);
    return this.all.slice(Math.max(0, end - SEARCHED), end).map(({ trip }) => trip);
  }

  /** The trips that are under way at `us`, oldest first. */
  at(us: number): TripRecord[] {
    return this.upTo(us).filter((trip) => isUnderWay(trip, us));
  }

  /** When the first trip after `us` starts. */
  nextStartUs(us: number): number | undefined {
    return this.all[indexAfter(this.all, us)]?.atUs;
  }

  /** Removes the trips that started after `us`. The host sends those that were under way again. */
  truncate(us: number): void {
    this.all.length = indexAfter(this.all, us);
  }
}
