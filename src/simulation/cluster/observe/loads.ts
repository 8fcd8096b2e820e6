import type { LoadReading } from '../../../protocol/insides/readings.ts';
import type { LoadGauge } from '../../contracts/load-gauge.ts';

const PERIOD_US = 1_000_000;
/** CPU use is the average of this many periods. */
const PERIODS = 3;
/** A pod is busy from the first share of its basis until it's under the second, so that it doesn't flicker. */
const [BUSY, IDLE] = [0.2, 0.1];
/** Probes alone can use much of a tiny request. */
const LEAST_MILLICORES = 20;
/** Smaller changes aren't sent, so that a steady load adds little to the history. */
const LEAST_CHANGE = 0.05;

type Usage = readonly [atUs: number, usedUs: number];

const shareOf = ({ millicores, basisMillicores }: LoadReading): number => millicores / basisMillicores;

const isSimilar = (a: LoadReading, b: LoadReading): boolean =>
  a.uid === b.uid &&
  a.basis === b.basis &&
  a.basisMillicores === b.basisMillicores &&
  a.isThrottled === b.isThrottled &&
  Math.abs(a.waiting - b.waiting) <= LEAST_CHANGE * a.waiting &&
  Math.abs(shareOf(a) - shareOf(b)) < LEAST_CHANGE;

/** Reads the gauges of the servers that get requests. It has no timer, because that would be an event in the simulation. */
export class Loads {
  private readonly watched = new Map<LoadGauge, Usage[]>();
  private readonly sent = new Map<string, LoadReading>();
  private dueUs = 0;
  private readonly send: (pod: string, reading: LoadReading | null) => void;

  constructor(send: Loads['send']) {
    this.send = send;
  }

  watch(gauge: LoadGauge, nowUs: number): void {
    if (!this.watched.has(gauge)) this.watched.set(gauge, [[nowUs, gauge.read(nowUs)?.usedUs ?? 0]]);
  }

  /** Call this whenever something happens. It does nothing until the next period. */
  sample(nowUs: number): void {
    if (nowUs < this.dueUs) return;
    this.dueUs = nowUs - (nowUs % PERIOD_US) + PERIOD_US;
    const busiest = new Map<string, LoadReading>();
    for (const [gauge, usages] of this.watched) {
      const [reading, other] = [this.read(gauge, usages, nowUs), busiest.get(gauge.about)];
      if (reading && (!other || (reading.waiting - other.waiting || shareOf(reading) - shareOf(other)) > 0))
        busiest.set(gauge.about, reading);
    }
    for (const pod of this.sent.keys()) if (!busiest.has(pod) && this.sent.delete(pod)) this.send(pod, null);
    for (const [pod, reading] of busiest) {
      const before = this.sent.get(pod);
      if (before && isSimilar(before, reading)) continue;
      this.sent.set(pod, reading);
      this.send(pod, reading);
    }
  }

  /** Undefined for an idle server, which is then left alone until its next request. */
  private read(gauge: LoadGauge, usages: Usage[], nowUs: number): LoadReading | undefined {
    const sample = gauge.read(nowUs);
    if (!sample) return void this.watched.delete(gauge);
    const { usedUs, ...state } = sample;
    const { about, uid } = gauge;
    const [fromUs, usedBeforeUs] = usages[0]!;
    if (usages.push([nowUs, usedUs]) > PERIODS) usages.shift();
    // It was idle before it was watched.
    const spanUs = Math.max(usages[0]![0] === fromUs ? PERIODS * PERIOD_US : 1, nowUs - fromUs);
    const average = Math.round(((usedUs - usedBeforeUs) * 1_000) / spanUs);
    const least = Math.max(LEAST_MILLICORES, state.basisMillicores * (this.sent.has(about) ? IDLE : BUSY));
    if (state.waiting > 0 || average >= least)
      return { type: 'load', about, uid, part: '@load', ...state, millicores: state.millicores ?? average };
    if (nowUs - fromUs >= PERIOD_US && average < LEAST_MILLICORES / PERIODS) this.watched.delete(gauge);
    return undefined;
  }
}
