import { TRIP_SPEED, type ClockState, type PaceMessage, type TripRecord } from '../../protocol/index.ts';
import { Director } from './director.ts';
import { Emphasis } from './emphasis.ts';
import { Familiarity } from './familiarity.ts';
import { SlowMotion } from './slow-motion.ts';
import { TripPace } from './trip-pace.ts';

/** Minimum time on screen, in real ms, for the first foreground message of its type. */
export const MESSAGE_ON_SCREEN_MS = 450;
/** Top speed during a wait in auto mode, in virtual ms per real ms. */
export const RACE_SPEED = 1_000;
/** The speed at the start of a wait, and of one in which nothing will play slowly. */
const RACE_START = 8;
const RUSH_START = 32;
/** The speed doubles every this many real ms, so that 50 s pass in one second and ten minutes in two. */
const RACE_DOUBLING_MS = 240;
/** Top speed in a cluster that never settles, such as one with a CronJob, once the user has seen that. */
const CRUISE_SPEED = 30;
/** The speed while the wait itself is the point, so that a node's grace period takes 12 to 15 seconds. */
const READING_SPEED = 4.3;
/**
 * With more messages than this in flight, they can't be followed individually, so the clock speeds up proportionally.
 */
const FOLLOWED_MESSAGES = 40;
const MIN_SPEED = 0.01;
const MAX_SPEED = 10_000;

/** The number of messages in flight, and the shortest latency among those that are drawn, scaled by familiarity. */
export interface Traffic {
  readonly count: number;
  readonly shortestUs: number;
}

/** How far a turn runs. `stopsAtTraffic` means that a foreground message ends it early. */
interface Plan {
  readonly runUs: number;
  readonly stopsAtTraffic: boolean;
}

/** Decides how fast virtual time passes. The host passes in the elapsed real time and gets back how far to run. */
export class Pace {
  paused = true;
  mode: ClockState['mode'] = 'auto';
  readonly familiarity = new Familiarity();
  readonly emphasis = new Emphasis();
  readonly slowMotion = new SlowMotion();
  readonly trips = new TripPace();
  readonly director = new Director(this.emphasis);
  /** The last command was long ago, so the user isn't waiting for anything. */
  isCruising = false;
  /** Nothing is in progress. */
  isIdle = false;
  /** The user is reading why the cluster waits. */
  isReading = false;
  /** Whether the last turn was a race. */
  isRacing = false;
  /** Whether the last directed turn was part of a beat. */
  isEmphasizing = false;
  private fixedSpeed = 1;
  private raceSpeed = RACE_START;
  /** The speed of the last tick, for display. */
  speed = 1;

  get state(): ClockState {
    return {
      paused: this.paused,
      mode: this.mode,
      speed: this.paused ? 0 : this.mode === 'fixed' ? this.fixedSpeed : this.speed,
      ...(this.mode === 'auto' && this.trips.isShowing && { showsTrips: true }),
      ...(this.isIdle && !this.paused && { isIdle: true }),
    };
  }

  /** Whether the page's direction decides the speed. */
  get isDirected(): boolean {
    const { direction, isRushing } = this.director;
    return this.mode === 'auto' ? direction !== undefined || isRushing : direction?.skips === true;
  }

  setSpeed(speed: number | 'auto' | 'max'): void {
    if (speed !== 'auto') this.emphasis.clear();
    this.isRacing = false;
    if (speed === 'auto' || speed === 'max') {
      this.mode = speed;
      return;
    }
    this.mode = 'fixed';
    this.fixedSpeed = Math.min(MAX_SPEED, Math.max(MIN_SPEED, speed));
    this.speed = this.fixedSpeed;
  }

  receive(message: PaceMessage): void {
    if (message.type === 'draws') return void (this.trips.drawn = message);
    if (message.type === 'hurry') {
      this.emphasis.clear();
      return this.trips.hurry();
    }
    this.director.receive(message);
    if (message.type === 'direct') this.restartRace();
  }

  /**
   * Returns the virtual µs to run for `elapsedMs` of real time (Infinity in max mode). `calm` means that nothing is
   * pending, so the clock runs at 1×.
   */
  plan(elapsedMs: number, traffic: Traffic, calm = false): Plan {
    if (this.mode === 'max') return { runUs: Infinity, stopsAtTraffic: false };
    if (this.mode === 'fixed') return this.steady(this.fixedSpeed, elapsedMs);
    if (this.emphasis.hold(elapsedMs)) {
      if (this.slowMotion.spend('decisions', elapsedMs)) return this.steady(this.emphasis.holdSpeed, elapsedMs);
      this.emphasis.endHold();
    }
    if (traffic.count > 0) return this.follow(elapsedMs, traffic);
    return this.emphasis.linger(elapsedMs) || calm ? this.steady(1, elapsedMs, true) : this.race(elapsedMs);
  }

  /** Like `plan`, while a trip is followed. Undefined otherwise. See `TripPace.advance` for `isWanted`. */
  planTrips(elapsedMs: number, isWanted?: (trip: TripRecord) => boolean): Plan | undefined {
    const runUs = this.mode === 'auto' ? this.trips.advance(elapsedMs, isWanted) : undefined;
    if (runUs === undefined) return undefined;
    this.emphasis.lingerFor(this.trips.lingerMs);
    return { ...this.steady(TRIP_SPEED, elapsedMs), runUs };
  }

  /**
   * Like `plan`, for a cluster with too many messages to follow. The clock runs at 1× while it's `busy`, and otherwise
   * fast-forwards to the next activity.
   */
  planCrowd(elapsedMs: number, busy: boolean): Plan {
    if (this.mode !== 'auto') return this.plan(elapsedMs, { count: 0, shortestUs: Infinity });
    return busy ? this.steady(1, elapsedMs) : this.race(elapsedMs);
  }

  /** Like `plan`, under a direction. Without `restSpeed`, the clock races between the beats of the cues. */
  planDirected(elapsedMs: number, restSpeed: number | undefined): Plan {
    const { emphasis } = this;
    if (restSpeed !== undefined) emphasis.clear();
    const speed = emphasis.hold(elapsedMs) ? emphasis.holdSpeed : emphasis.linger(elapsedMs) ? 1 : undefined;
    this.isEmphasizing = speed !== undefined;
    const steadySpeed = speed ?? restSpeed;
    if (steadySpeed !== undefined) return this.steady(steadySpeed, elapsedMs);
    if (!this.director.hasCues) this.raceSpeed = Math.max(this.raceSpeed, RUSH_START);
    const plan = this.race(elapsedMs);
    return { ...plan, runUs: Math.min(plan.runUs, this.director.direction?.strideUs ?? Infinity) };
  }

  /** Makes the next race start slowly again, because a new wait has started. */
  restartRace(): void {
    this.raceSpeed = RACE_START;
  }

  private steady(speed: number, elapsedMs: number, stopsAtTraffic = false): Plan {
    this.restartRace();
    this.isRacing = false;
    this.speed = speed;
    return { runUs: Math.max(1, Math.round(speed * elapsedMs * 1000)), stopsAtTraffic };
  }

  private follow(elapsedMs: number, traffic: Traffic): Plan {
    if (traffic.shortestUs === Infinity) return this.steady(1, elapsedMs);
    const crowd = Math.max(1, traffic.count / FOLLOWED_MESSAGES);
    const speed = ((traffic.shortestUs / MESSAGE_ON_SCREEN_MS) * crowd) / 1000;
    return this.steady(speed >= 1 || this.slowMotion.spend('messages', elapsedMs) ? speed : 1, elapsedMs);
  }

  private race(elapsedMs: number): Plan {
    if (this.isReading) return this.steady(READING_SPEED, elapsedMs, true);
    const topSpeed = this.isCruising ? CRUISE_SPEED : RACE_SPEED;
    this.raceSpeed = Math.min(topSpeed, this.raceSpeed * 2 ** (elapsedMs / RACE_DOUBLING_MS));
    this.isRacing = true;
    this.speed = this.raceSpeed;
    return { runUs: Math.max(1, Math.round(this.raceSpeed * elapsedMs * 1000)), stopsAtTraffic: true };
  }
}
