// How CPU time was shared before revision 6. Saved results from then depend on every number here.
import { CORE_MILLICORES, type CpuAccount, MOST_WAITING_US, type Processors } from './cpu.ts';
import type { LinuxProcess } from './process.ts';

const WINDOW_US = 1_000_000;

/** A machine's CPUs. When demand exceeds capacity, every process gets the same fraction of its demand. */
export class DemandProcessors implements Processors {
  /** The total baseline usage of all processes, in millicores. */
  steady = 0;
  /** The CPU time used by processes that have exited. */
  endedUs = 0;
  private readonly busy = new Set<DemandAccount>();
  /** The fraction of demand that can be met, in per mille. */
  private share = 1_000;
  private knownUntilUs = -1;
  readonly millicores: number;

  constructor(millicores: number) {
    this.millicores = millicores;
  }

  join(account: DemandAccount): void {
    this.busy.add(account);
  }

  accountOf(process: LinuxProcess): DemandAccount {
    const { cpuMillicores, cpuLimitMillicores } = process.options;
    return (process.cpu ??= new DemandAccount(
      this,
      process.startedAtUs,
      cpuMillicores,
      cpuLimitMillicores,
    )) as DemandAccount;
  }

  add(process: LinuxProcess): void {
    const wanted = this.steadyOf(process);
    this.steady += wanted;
    // Only an account throttles a process to its limit, or to its share of a busy machine.
    if (wanted < process.options.cpuMillicores || wanted >= CORE_MILLICORES) this.accountOf(process);
  }

  remove(process: LinuxProcess): void {
    this.steady -= this.steadyOf(process);
    this.busy.delete(process.cpu as DemandAccount);
  }

  resize(process: LinuxProcess, nowUs: number, change: () => void): void {
    const account = this.accountOf(process);
    this.steady -= this.steadyOf(process);
    change();
    this.steady += this.steadyOf(process);
    account.setLimit(nowUs, process.options.cpuMillicores, process.options.cpuLimitMillicores);
  }

  /** What a process uses without any requests, up to its limit and the machine's capacity. */
  private steadyOf({ options: { cpuMillicores, cpuLimitMillicores } }: LinuxProcess): number {
    return Math.min(cpuMillicores, cpuLimitMillicores || Infinity, this.millicores);
  }

  /** Returns the share, recomputing it on demand at most once a second. */
  shareAt(nowUs: number): number {
    if (nowUs < this.knownUntilUs) return this.share;
    this.knownUntilUs = nowUs + WINDOW_US;
    let wanted = this.steady;
    for (const account of this.busy) {
      const work = account.wantedForWork(nowUs);
      if (work === 0) this.busy.delete(account);
      wanted += work;
    }
    this.share = wanted <= this.millicores ? 1_000 : Math.floor((this.millicores * 1_000) / wanted);
    return this.share;
  }
}

/**
 * One process's CPU time as its cgroup counts it: its baseline usage plus the work from requests. Work queues up when
 * it arrives faster than the cgroup's limit or the machine allows.
 */
export class DemandAccount implements CpuAccount {
  private usedUs = 0;
  private waitingUs = 0;
  private seenUs: number;
  private windowUs: number;
  private cameUs = 0;
  private cameBeforeUs = 0;
  private readonly processors: DemandProcessors;
  private steady = 0;
  /** The most it may use, in millicores. */
  private most = 0;

  constructor(processors: DemandProcessors, startedAtUs: number, steady: number, limit: number) {
    this.processors = processors;
    this.seenUs = this.windowUs = startedAtUs;
    this.setLimit(startedAtUs, steady, limit);
  }

  /** `limit` is in millicores. 0 means that only the machine's capacity applies. */
  setLimit(nowUs: number, steady: number, limit: number): void {
    const { millicores } = this.processors;
    this.settle(nowUs);
    this.most = limit > 0 && limit < millicores ? limit : millicores;
    this.steady = steady < this.most ? steady : this.most;
  }

  /** Returns the process's total CPU time in µs. */
  usageUs(nowUs: number): number {
    this.settle(nowUs);
    return this.usedUs;
  }

  /**
   * Queues `count` requests of `eachUs` CPU time each. Returns the µs until the first completes, or undefined if the
   * backlog is too long.
   */
  work(nowUs: number, count: number, eachUs: number, maxWaitUs = MOST_WAITING_US): number | undefined {
    this.processors.join(this);
    this.settle(nowUs);
    const rate = this.rateAt(nowUs);
    const waitUs = Math.floor((this.waitingUs * 1_000) / rate);
    if (waitUs > maxWaitUs) return undefined;
    this.waitingUs += count * eachUs;
    this.cameUs += count * eachUs;
    // A request is single-threaded, so it can't use more than one core.
    return waitUs + Math.floor((eachUs * 1_000) / (rate < 1_000 ? rate : 1_000));
  }

  /** Returns the CPU demand from requests, in millicores. */
  wantedForWork(nowUs: number): number {
    this.turn(nowUs);
    const came = this.cameBeforeUs > this.cameUs ? this.cameBeforeUs : this.cameUs;
    const wanted = Math.ceil((came + this.waitingUs) / 1_000);
    return wanted < this.most - this.steady ? wanted : this.most - this.steady;
  }

  /** Returns the currently available rate in millicores, at least 1. */
  private rateAt(nowUs: number): number {
    const share = this.processors.shareAt(nowUs);
    const rate = share === 1_000 ? this.most : Math.floor(((this.steady + this.wantedForWork(nowUs)) * share) / 1_000);
    return rate > 1 ? rate : 1;
  }

  private turn(nowUs: number): void {
    if (nowUs - this.windowUs < WINDOW_US) return;
    this.cameBeforeUs = nowUs - this.windowUs < 2 * WINDOW_US ? this.cameUs : 0;
    this.cameUs = 0;
    this.windowUs = nowUs;
  }

  private settle(nowUs: number): void {
    const elapsedUs = nowUs - this.seenUs;
    if (elapsedUs <= 0) return;
    this.seenUs = nowUs;
    const couldUs = Math.floor((elapsedUs * this.rateAt(nowUs)) / 1_000);
    const alwaysUs = Math.floor((elapsedUs * this.steady) / 1_000);
    const steadyUs = alwaysUs < couldUs ? alwaysUs : couldUs;
    const doneUs = this.waitingUs < couldUs - steadyUs ? this.waitingUs : couldUs - steadyUs;
    this.waitingUs -= doneUs;
    this.usedUs += steadyUs + doneUs;
  }
}
