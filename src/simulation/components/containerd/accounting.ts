// Every program's CPU time and memory go through here to its container's cgroup.
import type { ProgramAccount } from '../../contracts/program-account.ts';
import type { Process } from '../../engine/index.ts';
import { CORE_MILLICORES } from '../../linux/index.ts';
import { enforceMemoryLimits } from './cgroups.ts';
import { reportLoad } from './load-gauge.ts';
import { reportContainer } from './reading.ts';
import type { Runtime } from './runtime.ts';
import type { ContainerRecord } from './store.ts';

const MIB = 1_048_576;
const SECOND_US = 1_000_000;
/** A server holds memory for at most this many requests, and at most this much for each. */
const [MOST_REQUESTS, MOST_REQUEST_BYTES] = [16_384, 65_536];
const COLLECT_US = 5_000_000;

/** Returns a function that sets the size of one more allocation in a container. */
function allocation(runtime: Runtime, record: ContainerRecord): (bytes: number) => void {
  let ownBytes = 0;
  return (bytes) => {
    // The last usage explains an OOM kill.
    if (record.process?.running === false) return;
    record.grownBytes += bytes - ownBytes;
    ownBytes = bytes;
    enforceMemoryLimits(runtime, record);
  };
}

/** The account of a command in a container. `isFirst` is true for its main process. */
export function accountOf(runtime: Runtime, record: ContainerRecord, isFirst: boolean): ProgramAccount {
  const { kernel, options } = runtime;
  // A restored container has been running for a while, and a hollow node runs nothing.
  const startsNow = isFirst && runtime.nowUs === record.status.startedAtUs && !options.instant;
  const compute: ProgramAccount['compute'] = (cpuUs, millicores = CORE_MILLICORES) => {
    const cpu = options.leniency?.ignoresCgroups || !record.process ? undefined : kernel.cpuOf(record.process);
    return cpu?.compute?.(cpuUs, millicores) ?? cpuUs;
  };
  return {
    compute,
    work: (us) => (record.process && kernel.cpuOf(record.process).work(runtime.nowUs, 1, us)) ?? us,
    useMemory: allocation(runtime, record),
    allocate: () => allocation(runtime, record),
    startServer(cpuUs) {
      if (!startsNow || options.leniency?.ignoresCgroups) return undefined;
      const { serverBytes } = record.program;
      if (serverBytes) loadOf(runtime, record).holdServer(serverBytes);
      if (cpuUs >= (record.status.cpuLimitMillicores || CORE_MILLICORES) * 1_000 || cpuUs >= SECOND_US) {
        record.startsSlowly = true;
        reportContainer(runtime, record);
      }
      return compute(Math.max(1, cpuUs - kernel.usedUs(record.process!)));
    },
  };
}

/** The CPU time of one request that isn't a probe. */
export const requestCpuUsOf = ({ extension, program }: ContainerRecord): number | undefined =>
  extension?.attached.requestCpuUs ?? program.requestCpuUs;

/** Queues requests for a container's server. Returns the µs until the first is done, or undefined if it's rejected. */
export function chargeRequests(
  runtime: Runtime,
  record: ContainerRecord,
  count: number,
  eachUs: number,
  maxWaitUs?: number,
): number | undefined {
  const afterUs = runtime.kernel.cpuOf(record.process!).work(runtime.nowUs, count, eachUs, maxWaitUs);
  if (!runtime.options.leniency?.ignoresCgroups) loadOf(runtime, record).add(count);
  reportLoad(runtime, record, { count, eachUs: requestCpuUsOf(record) || eachUs, afterUs });
  return afterUs;
}

const loads = new WeakMap<ContainerRecord, ServerLoad>();
const loadOf = (runtime: Runtime, record: ContainerRecord): ServerLoad =>
  loads.get(record) ?? loads.set(record, new ServerLoad(runtime, record)).get(record)!;

/**
 * The memory that a server needs for its requests. Differs: a built-in server's memory is an estimate: a fixed amount,
 * and a thousandth of that (at most 64 KiB) for each request that is queued or came in the last second. Stored data and
 * the page cache aren't counted.
 */
class ServerLoad {
  private sinceUs: number;
  private count = 0;
  private bytes = 0;
  private serverBytes = 0;
  private isCollecting = false;
  private readonly hold: (bytes: number) => void;
  private readonly runtime: Runtime;
  private readonly record: ContainerRecord;

  constructor(runtime: Runtime, record: ContainerRecord) {
    this.runtime = runtime;
    this.record = record;
    this.sinceUs = runtime.nowUs;
    this.hold = allocation(runtime, record);
  }

  holdServer(bytes: number): void {
    this.hold((this.serverBytes = bytes) + this.bytes);
  }

  add(count: number): void {
    this.measure();
    this.count += count;
    if (this.bytes === 0 || this.isCollecting) return;
    this.isCollecting = true;
    this.runtime.kernel.actor.spawn(this.collect(), 0);
  }

  private measure(): void {
    const [{ nowUs }, { program, process }] = [this.runtime, this.record];
    if (nowUs - this.sinceUs < SECOND_US) return;
    const queued = (process?.cpu?.backlogUs?.(nowUs) ?? 0) / (requestCpuUsOf(this.record) ?? 1);
    const requests = Math.min(MOST_REQUESTS, queued + (this.count * SECOND_US) / (nowUs - this.sinceUs));
    const eachBytes = Math.min(MOST_REQUEST_BYTES, (program.memoryBytes + this.serverBytes) / 1_024);
    const bytes = Math.floor((requests * eachBytes) / MIB) * MIB;
    [this.sinceUs, this.count] = [nowUs, 0];
    if (bytes !== this.bytes) this.hold(this.serverBytes + (this.bytes = bytes));
  }

  /** Gives the memory back once the requests stop. */
  private *collect(): Process<void> {
    while (this.bytes > 0 && this.record.process?.running) {
      yield COLLECT_US;
      this.measure();
    }
    this.isCollecting = false;
  }
}
