import type {
  TrafficOutcome,
  RequestRecord,
  TallyRecord,
  TargetTally,
  TrafficStreamInspection,
} from '../../../protocol/insides/traffic.ts';
import { isQueueTimeout } from '../../contracts/queue-timeout.ts';

export type Outcome = keyof TrafficOutcome;

type Counts = { -readonly [Name in Outcome]: number };
const none = (): Counts => ({ answered: 0, failed: 0, refused: 0, lost: 0 });

const MAX_TARGETS = 40;
export const SLOW_US = 500_000;
/** A request that is lost sooner was reported as unreachable. */
const TIMEOUT_US = 10_000_000;

const hasTimedOut = (request: RequestRecord): boolean =>
  request.outcome === 'lost' ? request.tookUs >= TIMEOUT_US : isQueueTimeout(request);

/** Counts request outcomes, in total and per second. */
export class Tally {
  private readonly all = none();
  private second = none();
  private waitedUs = 0;
  private slowestUs = 0;
  private answeredUs = 0;
  private slow = 0;
  private timedOut = 0;
  private last: TrafficStreamInspection['last'] = { ...none(), latencyUs: 0, slowestUs: 0 };
  /** The first request of this second that failed, or else the first. */
  private example: RequestRecord | undefined;
  private readonly targets = new Map<string, TargetTally>();

  /** Counts one packet that represents `requests` requests. Returns true if it's now this second's example. */
  add(request: RequestRecord, requests: number): boolean {
    const { outcome, tookUs } = request;
    this.all[outcome] += requests;
    this.second[outcome] += requests;
    this.addToTarget(request, requests);
    if (this.example === undefined || (this.example.outcome === 'answered' && outcome !== 'answered'))
      this.example = request;
    if (outcome === 'answered' || outcome === 'failed') {
      this.waitedUs += requests * tookUs;
      if (tookUs > this.slowestUs) this.slowestUs = tookUs;
    }
    if (outcome === 'answered') this.answeredUs += requests * tookUs;
    if (outcome === 'answered' && tookUs > SLOW_US) this.slow += requests;
    if (hasTimedOut(request)) this.timedOut += requests;
    return this.example === request;
  }

  private addToTarget({ ip = '', outcome }: RequestRecord, requests: number): void {
    const known = this.targets.get(ip);
    if (!known && this.targets.size >= MAX_TARGETS) return;
    const { answered = 0, failed = 0 } = known ?? {};
    const [good, bad] = outcome === 'answered' ? [requests, 0] : [0, requests];
    this.targets.set(ip, { ip, answered: answered + good, failed: failed + bad });
  }

  /** Returns the current second's outcomes, or undefined if no request ended in it. Call it before `close`. */
  record(): Omit<TallyRecord, 'atUs' | 'service' | 'port'> | undefined {
    const { example, second, slow, timedOut } = this;
    if (example === undefined) return undefined;
    return {
      answered: second.answered,
      failed: second.failed + second.refused + second.lost,
      ...(slow > 0 && { slow }),
      ...(timedOut > 0 && { timedOut }),
      ...(second.answered > 0 && { latencyUs: Math.floor(this.answeredUs / second.answered) }),
      example,
      targets: [...this.targets.values()],
    };
  }

  /**
   * Ends the current second. Returns false if it was similar to the previous one, so that a steady stream causes few
   * viewer updates.
   */
  close(): boolean {
    const { second, last } = this;
    const { answered, failed, refused, lost } = second;
    const answers = answered + failed;
    const latencyUs = answers === 0 ? 0 : Math.floor(this.waitedUs / answers);
    this.last = { answered, failed, refused, lost, latencyUs, slowestUs: this.slowestUs };
    this.second = none();
    this.waitedUs = this.slowestUs = this.answeredUs = this.slow = this.timedOut = 0;
    this.example = undefined;
    this.targets.clear();
    const same = answered === last.answered && failed === last.failed && refused === last.refused && lost === last.lost;
    return !same || latencyUs > last.latencyUs * 1.25 || latencyUs < last.latencyUs * 0.8;
  }

  inspect(): TrafficOutcome & Pick<TrafficStreamInspection, 'last'> {
    const { answered, failed, refused, lost } = this.all;
    return { answered, failed, refused, lost, last: this.last };
  }
}
