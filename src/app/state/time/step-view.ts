import { startOf, type ActionRecord, type TripRecord } from '../../../protocol/index.ts';
import type { Store } from '../store.ts';

/** The time that shows a step of "What happened" best. */
export interface StepMoment {
  /** The record as it is in the present, with all its steps. */
  readonly action: ActionRecord;
  readonly id: string;
  /** Its place in the list, counted from 1, and the list's length. */
  readonly number: number;
  readonly count: number;
  /** In virtual µs. */
  readonly atUs: number;
  /** The trip of the write that the step made. */
  readonly trip: TripRecord | undefined;
  /** While the stage moves here from another step, that step's trip. */
  readonly from?: { readonly trip: TripRecord | undefined };
}

/** Real ms for each leg of a trip or gap between trips, and for the whole way from one step to another. */
const [STRETCH_MS, LONGEST_MS] = [280, 1_500];

const turnsOf = (trip: TripRecord | undefined): number[] =>
  trip ? [startOf(trip), ...[...trip.legs, ...trip.deliveries].map(({ sentUs }) => sentUs), trip.endUs ?? 0] : [];

/** The times from `fromUs` to `toUs`, in that order, at which one of the trips starts, turns or ends. */
function wayBetween(fromUs: number, toUs: number, trips: readonly (TripRecord | undefined)[]): number[] {
  const between = [...new Set(trips.flatMap(turnsOf))].filter((us) => (us - fromUs) * (toUs - us) > 0);
  return [fromUs, ...between.sort((a, b) => (a - b) * (toUs - fromUs)), toUs];
}

/**
 * Shows a step's moment on the stage while the guide stays in the present. Unlike in any other past, a command returns
 * to the present first. Moving the playhead in another way ends the moment, which is kept in `highlight.moment`.
 */
export class StepView {
  /** Set by a guide that can stay in the present. It's called with an action's ID just before the present is left. */
  holdGuide: ((action: number) => void) | undefined;
  private readonly store: Store;
  private isSeeking = false;

  constructor(store: Store) {
    this.store = store;
    store.playback.subscribe(({ playheadUs }, before) => {
      if (playheadUs !== before.playheadUs && !this.isSeeking && this.moment)
        store.highlight.setState({ moment: undefined, selectedStep: undefined });
    });
  }

  get moment(): StepMoment | undefined {
    return this.store.highlight.getState().moment;
  }

  /** Goes to a moment before the present. With `moves`, the stage plays what lies between it and the one that is shown. */
  show(moment: StepMoment, moves: boolean): void {
    const { highlight, playback, motion, replay } = this.store;
    const before = this.moment;
    replay.pause();
    if (!before) this.holdGuide?.(moment.action.id);
    const shown = before && moves && motion.drawn.trips ? { ...moment, from: { trip: before.trip } } : moment;
    highlight.setState({ moment: shown, selectedStep: { action: moment.action.id, id: moment.id } });
    if (!shown.from) return this.seek(moment.atUs);
    this.move(shown, wayBetween(playback.getState().playheadUs!, moment.atUs, [shown.from.trip, moment.trip]));
  }

  /** Returns to the present, if a moment is shown. The clock continues as it was. */
  leave(): void {
    if (this.moment) this.store.toPresent();
  }

  private move(moment: StepMoment, way: readonly number[]): void {
    const [startMs, stretches] = [performance.now(), way.length - 1];
    const stretchMs = Math.min(STRETCH_MS, LONGEST_MS / stretches);
    const advance = (): void => {
      if (this.moment !== moment) return;
      const place = Math.min(stretches, (performance.now() - startMs) / stretchMs);
      const [fromUs, toUs = fromUs] = way.slice(Math.floor(place)) as [number, number?];
      this.seek(fromUs + (toUs - fromUs) * (place % 1));
      if (place < stretches) return this.store.options.nextFrame(advance);
      const { from: _, ...arrived } = moment;
      this.store.highlight.setState({ moment: arrived });
    };
    advance();
  }

  private seek(us: number): void {
    this.isSeeking = true;
    this.store.seek(us);
    this.isSeeking = false;
  }
}
