import type { Actor } from './actor.ts';
import type { Delivery } from './delivery.ts';
import type { RandomStream } from './random.ts';

/** How long a message travels: `baseUs` plus a uniformly drawn [0, jitterUs]. */
export interface Latency {
  readonly baseUs: number;
  readonly jitterUs: number;
}

export interface NetworkOptions {
  /** Between processes of one machine. */
  readonly loopback: Latency;
  readonly sameZone: Latency;
  readonly crossZone: Latency;
}

export const defaultNetworkOptions: NetworkOptions = {
  // A call within one machine still pays for encoding and two context switches, not just the copy.
  loopback: { baseUs: 120, jitterUs: 60 },
  sameZone: { baseUs: 250, jitterUs: 150 },
  crossZone: { baseUs: 400, jitterUs: 200 },
};

/** The path from one actor to another. It's first in, first out, like a TCP connection. */
export class Route {
  lastArrivalUs = 0;
  cut = false;
  /** Added by a `slow` fault. */
  extraUs = 0;
  /** Messages sent while the link is cut. TCP retransmits them, so they arrive after the link heals. */
  readonly held: Delivery[] = [];
  /** The reverse route, set on first use. */
  back: Route | undefined;
  readonly from: Actor;
  readonly to: Actor;
  private readonly latency: Latency;
  private readonly random: RandomStream;

  constructor(from: Actor, to: Actor, latency: Latency, random: RandomStream) {
    this.from = from;
    this.to = to;
    this.latency = latency;
    this.random = random;
  }

  /** Draws the arrival time of a message sent now. It's never before that of an earlier message. */
  arrivalUs(nowUs: number): number {
    const drawn = nowUs + this.latency.baseUs + this.random.int(this.latency.jitterUs + 1) + this.extraUs;
    return (this.lastArrivalUs = drawn > this.lastArrivalUs ? drawn : this.lastArrivalUs);
  }
}

/** Returns the latency between two actors, based on their machines and zones. */
export function latencyBetween(from: Actor, to: Actor, options: NetworkOptions): Latency {
  if (from.machine === to.machine) return options.loopback;
  return from.machine.zone === to.machine.zone ? options.sameZone : options.crossZone;
}
