import { TripClock, type Drawn, type TripRecord } from '../../protocol/index.ts';
import type { Highlight } from '../../simulation/cluster/observe/highlights.ts';
import type { RunningSession } from '../../simulation/cluster/running-session.ts';

/** An action of a kind that was shown before plays this many times faster. */
const REPEAT_HASTE = 5.5;
/** Once a command's trips have taken this many real ms, the rest play `LATE_HASTE` times faster. */
const LATE_MS = 6_000;
const LATE_HASTE = 1.6;
/** After a trip, the clock runs at 1× for this many real ms, in which a container usually starts. */
const LINGER_MS = 600;
/** The pause between two trips of one action is shorter than this, in real ms. */
const BETWEEN_MS = 2_000;

/** The decisions that a trip shows, so that the clock doesn't have to stop for them. */
const CARRIED = /\.((created|deleted)-pod|bound(-only)?|ready|updated|rescaled|unknown)$|^tainteviction\.evicted$/;

/** Decides which trips Auto tempo follows, and how fast. */
export class TripPace {
  /** A host whose page hasn't said what it draws slows down for every message. */
  drawn: Drawn = { trips: false, messages: true };
  private readonly clock = new TripClock();
  private readonly seenTopics = new Set<string>();
  private run: RunningSession | undefined;
  private episode = -1;
  private haste = 1;
  /** The length of the log when the user last skipped, and the latest episode that this applied to. */
  private skippedCommands = -1;
  private skippedEpisode = -1;
  private idleMs = Infinity;
  private spentMs = 0;

  /** Whether an action is playing at its full length. */
  get isShowing(): boolean {
    return this.idleMs < BETWEEN_MS && this.haste === 1 && !this.isSkipped;
  }

  /** Whether nothing of the latest action plays slowly anymore. */
  get isSkipped(): boolean {
    return this.isHurrying || this.skippedEpisode === this.run?.observer.trips.episode;
  }

  /** Whether the last turn has left real time over, because a trip reached the end of a stretch. */
  get hasTimeLeft(): boolean {
    return this.idleMs === 0 && this.clock.spareMs(this.run!.cluster.nowUs) > 0;
  }

  get lingerMs(): number {
    return LINGER_MS / this.haste;
  }

  /** Whether the user has skipped since the latest command, which may also be one that only reads. */
  get isHurrying(): boolean {
    return this.skippedCommands === this.run?.log.length;
  }

  private get isOn(): boolean {
    return this.drawn.trips && this.run?.observer.trips.isOn === true;
  }

  hurry(): void {
    this.skippedCommands = this.run?.log.length ?? -1;
  }

  /** Call this before each turn. */
  look(run: RunningSession): void {
    if (run !== this.run)
      [this.episode, this.skippedCommands, this.skippedEpisode, this.idleMs] = [-1, -1, -1, Infinity];
    this.run = run;
    if (this.isHurrying) this.skippedEpisode = run.observer.trips.episode;
  }

  /** Whether a decision needs a beat of its own. */
  needsBeat({ kind, name }: Highlight): boolean {
    return !this.isSkipped && !(this.isOn && kind === 'why' && CARRIED.test(name));
  }

  /**
   * The virtual µs to run for `elapsedMs`, or undefined if there is no trip to follow. With `isWanted`, only those trips
   * are followed, and always at their full length.
   */
  advance(elapsedMs: number, isWanted?: (trip: TripRecord) => boolean): number | undefined {
    const { observer, cluster } = this.run!;
    const all = this.isOn && !this.isSkipped ? observer.trips.underWay() : [];
    // The load has a slider, and a slider never slows the clock.
    const trips = all.filter(isWanted ?? (({ topic }) => topic !== 'load'));
    const latest = trips.at(-1);
    if (latest && latest.episode > this.episode) this.begin(latest, isWanted !== undefined);
    const isLate = this.spentMs > LATE_MS && !isWanted && this.run!.log.at(-1)?.command.type !== 'fault';
    const runUs = this.clock.advance(trips, cluster.nowUs, elapsedMs, this.haste * (isLate ? LATE_HASTE : 1));
    if (runUs !== undefined) this.spentMs += elapsedMs;
    this.idleMs = runUs === undefined ? this.idleMs + elapsedMs : 0;
    return runUs;
  }

  private begin({ episode, topic }: TripRecord, isDirected: boolean): void {
    [this.episode, this.spentMs] = [episode, 0];
    this.haste = this.seenTopics.has(topic) && !isDirected ? REPEAT_HASTE : 1;
    this.seenTopics.add(topic);
  }
}
