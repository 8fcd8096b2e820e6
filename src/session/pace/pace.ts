import type { ClockState } from '../../protocol/index.ts';
import { Emphasis } from './emphasis.ts';
import { Familiarity } from './familiarity.ts';

/** Minimum time on screen, in real ms, for the first foreground message of its type since the last command. */
export const MESSAGE_ON_SCREEN_MS = 600;
/** Top speed during a wait in auto mode, in virtual ms per real ms. Minutes pass in a second or two. */
export const RACE_SPEED = 100;
/** The speed at the start of a wait. */
const RACE_START = 4;
/**
 * The speed doubles every this many real ms. The 50 s until a node is marked NotReady are slow enough to follow, and
 * the 300 s after that pass quickly.
 */
const RACE_DOUBLING_MS = 1_200;
/**
 * With more messages than this in flight, they can't be followed individually, so the clock speeds up proportionally.
 */
const FOLLOWED_MESSAGES = 40;
/** While a decision is shown, the clock covers about one message's latency, so that messages keep moving. */
const HOLD_SPEED = 0.0001;
const MIN_SPEED = 0.01;
const MAX_SPEED = 10_000;

/** The number of messages in flight, and the shortest latency among them after scaling by familiarity. */
export interface Traffic {
  readonly count: number;
  readonly shortestUs: number;
}

/** Decides how fast virtual time passes. The host passes in the elapsed real time and gets back how far to run. */
export class Pace {
  paused = true;
  mode: ClockState['mode'] = 'auto';
  readonly familiarity = new Familiarity();
  readonly emphasis = new Emphasis();
  private fixedSpeed = 1;
  private raceSpeed = RACE_START;
  /** The speed of the last tick, for display. */
  speed = 1;

  get state(): ClockState {
    return { paused: this.paused, mode: this.mode, speed: this.paused ? 0 : this.speed };
  }

  setSpeed(speed: number | 'auto' | 'max'): void {
    if (speed !== 'auto') this.emphasis.clear();
    if (speed === 'auto' || speed === 'max') {
      this.mode = speed;
      return;
    }
    this.mode = 'fixed';
    this.fixedSpeed = Math.min(MAX_SPEED, Math.max(MIN_SPEED, speed));
    this.speed = this.fixedSpeed;
  }

  /**
   * Returns the virtual µs to run for `elapsedMs` of real time (Infinity in max mode). `stopsAtTraffic` means to stop
   * at the first foreground message. `calm` means that nothing is pending, so the clock runs at 1×.
   */
  plan(elapsedMs: number, traffic: Traffic, calm = false): { runUs: number; stopsAtTraffic: boolean } {
    if (this.mode === 'max') return { runUs: Infinity, stopsAtTraffic: false };
    if (this.mode === 'fixed')
      return { runUs: Math.max(1, Math.round(this.fixedSpeed * elapsedMs * 1000)), stopsAtTraffic: false };
    if (this.emphasis.hold(elapsedMs)) return this.hold(elapsedMs);
    if (traffic.count > 0) return this.follow(elapsedMs, traffic);
    return this.emphasis.linger(elapsedMs) || calm ? this.walk(elapsedMs, true) : this.race(elapsedMs);
  }

  /**
   * Like `plan`, for a cluster with too many messages to follow. The clock runs at 1× while it's `busy`, and otherwise
   * fast-forwards to the next activity.
   */
  planCrowd(elapsedMs: number, busy: boolean): { runUs: number; stopsAtTraffic: boolean } {
    if (this.mode !== 'auto') return this.plan(elapsedMs, { count: 0, shortestUs: Infinity });
    if (!busy) return this.race(elapsedMs);
    return this.walk(elapsedMs, false);
  }

  private hold(elapsedMs: number): { runUs: number; stopsAtTraffic: boolean } {
    this.raceSpeed = RACE_START;
    this.speed = HOLD_SPEED;
    return { runUs: Math.max(1, Math.round(HOLD_SPEED * elapsedMs * 1000)), stopsAtTraffic: false };
  }

  private walk(elapsedMs: number, stopsAtTraffic: boolean): { runUs: number; stopsAtTraffic: boolean } {
    this.raceSpeed = RACE_START;
    this.speed = 1;
    return { runUs: Math.max(1, Math.round(elapsedMs * 1000)), stopsAtTraffic };
  }

  private follow(elapsedMs: number, traffic: Traffic): { runUs: number; stopsAtTraffic: boolean } {
    this.raceSpeed = RACE_START;
    const crowd = Math.max(1, traffic.count / FOLLOWED_MESSAGES);
    const usPerMs = (traffic.shortestUs / MESSAGE_ON_SCREEN_MS) * crowd;
    this.speed = usPerMs / 1000;
    return { runUs: Math.max(1, Math.round(usPerMs * elapsedMs)), stopsAtTraffic: false };
  }

  private race(elapsedMs: number): { runUs: number; stopsAtTraffic: boolean } {
    this.raceSpeed = Math.min(RACE_SPEED, this.raceSpeed * 2 ** (elapsedMs / RACE_DOUBLING_MS));
    this.speed = this.raceSpeed;
    return { runUs: Math.max(1, Math.round(this.raceSpeed * elapsedMs * 1000)), stopsAtTraffic: true };
  }
}
