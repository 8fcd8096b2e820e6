import type { LoadGauge, LoadSample } from '../../contracts/load-gauge.ts';
import { CORE_MILLICORES } from '../../linux/index.ts';
import type { Runtime } from './runtime.ts';
import type { ContainerRecord } from './store.ts';

class ServerGauge implements LoadGauge {
  readonly type = 'gauge';
  readonly about: string;
  readonly uid: string;
  /** Heavy traffic comes in batches that stand for evenly spread requests, so one batch isn't a queue. */
  private batch = 1;
  private batchAtUs = 0;
  private eachUs = 1;
  private readonly record: ContainerRecord;

  constructor(record: ContainerRecord) {
    const { podNamespace, podName } = record.sandbox.status;
    this.about = `pods/${podNamespace}/${podName}`;
    this.uid = record.status.podUid;
    this.record = record;
  }

  /** A probe between two batches doesn't change their size. */
  receive(count: number, eachUs: number, nowUs: number): void {
    this.eachUs = eachUs;
    if (count > 1 || nowUs - this.batchAtUs > 1_000_000) [this.batch, this.batchAtUs] = [count, nowUs];
  }

  read(nowUs: number): LoadSample | undefined {
    const { process } = this.record;
    if (!process?.running || !process.cpu) return undefined;
    const { cpu, options } = process;
    const [limit, request] = [options.cpuLimitMillicores, options.cpuShare?.requestMillicores];
    const queued = Math.floor((cpu.backlogUs?.(nowUs) ?? 0) / this.eachUs) - this.batch;
    const strain = queued > 0 ? cpu.strain?.(nowUs) : undefined;
    return {
      usedUs: cpu.usageUs(nowUs),
      millicores: strain?.millicores,
      basis: limit ? 'limit' : request ? 'request' : 'core',
      basisMillicores: limit || request || CORE_MILLICORES,
      waiting: strain ? queued : 0,
      isThrottled: strain?.cause === 'throttled',
    };
  }
}

const gauges = new WeakMap<ContainerRecord, ServerGauge>();

/** Tells observers that a container's server has received `count` requests. A usual one takes `eachUs` of CPU time. */
export function reportLoad({ self, nowUs }: Runtime, record: ContainerRecord, count: number, eachUs: number): void {
  self.report((): LoadGauge => {
    const gauge = gauges.get(record) ?? gauges.set(record, new ServerGauge(record)).get(record)!;
    gauge.receive(count, eachUs, nowUs);
    return gauge;
  });
}
