import type { LoadGauge, LoadSample } from '../../contracts/load-gauge.ts';
import { CORE_MILLICORES } from '../../linux/index.ts';
import type { Runtime } from './runtime.ts';
import type { ContainerRecord } from './store.ts';

interface Arrival {
  readonly count: number;
  /** The CPU time of a usual request. */
  readonly eachUs: number;
  /** The time until the first is done, or undefined if they were rejected. */
  readonly afterUs: number | undefined;
}

/** Among a hundred endpoints, each gets a batch this often. */
const BATCH_GAP_US = 10_000_000;
const LEAST_WAIT_US = 100_000;

class ServerGauge implements LoadGauge {
  readonly type = 'gauge';
  readonly about: string;
  readonly uid: string;
  /** How many requests the latest ones found waiting. A batch stands for evenly spread requests, so it isn't a queue. */
  private found = 0;
  private batchAtUs = -Infinity;
  private eachUs = 1;
  private readonly record: ContainerRecord;

  constructor(record: ContainerRecord) {
    const { podNamespace, podName } = record.sandbox.status;
    this.about = `pods/${podNamespace}/${podName}`;
    this.uid = record.status.podUid;
    this.record = record;
  }

  receive({ count, eachUs, afterUs }: Arrival, nowUs: number): void {
    if (count > 1) this.batchAtUs = nowUs;
    // A probe between two batches would find the rest of the first one.
    else if (nowUs - this.batchAtUs < BATCH_GAP_US) return;
    this.eachUs = eachUs;
    if (afterUs === undefined) this.found = this.backlog(nowUs);
    else this.found = afterUs < LEAST_WAIT_US ? 0 : this.backlog(nowUs) - count;
  }

  private backlog(nowUs: number): number {
    return Math.floor((this.record.process?.cpu?.backlogUs?.(nowUs) ?? 0) / this.eachUs);
  }

  read(nowUs: number): LoadSample | undefined {
    const { process } = this.record;
    if (!process?.running || !process.cpu) return undefined;
    const { cpu, options } = process;
    const [limit, request] = [options.cpuLimitMillicores, options.cpuShare?.requestMillicores];
    const queued = Math.min(this.found, this.backlog(nowUs));
    const strain = queued > 0 ? cpu.strain?.(nowUs) : undefined;
    return {
      usedUs: cpu.usageUs(nowUs),
      millicores: strain?.millicores,
      basis: limit ? 'limit' : request ? 'request' : 'core',
      basisMillicores: limit || request || CORE_MILLICORES,
      waiting: strain ? queued : 0,
      ...(strain && { waitUs: Math.round((queued * this.eachUs * CORE_MILLICORES) / Math.max(1, strain.millicores)) }),
      isThrottled: strain?.cause === 'throttled',
    };
  }
}

const gauges = new WeakMap<ContainerRecord, ServerGauge>();

/** Tells observers that a container's server has received requests. */
export function reportLoad({ self, nowUs }: Runtime, record: ContainerRecord, arrival: Arrival): void {
  self.report((): LoadGauge => {
    const gauge = gauges.get(record) ?? gauges.set(record, new ServerGauge(record)).get(record)!;
    gauge.receive(arrival, nowUs);
    return gauge;
  });
}
