import type { Task, Waitable } from '../engine/index.ts';
import {
  CORE_MILLICORES,
  CPU_PERIOD_US,
  type CpuAccount,
  type CpuStrain,
  type CpuThrottling,
  MOST_WAITING_US,
} from './cpu.ts';
import type { LinuxProcess } from './process.ts';

/** The demand from requests is measured over this long. */
export const WINDOW_US = 1_000_000;
/** The kernel's smallest quota is 1 ms in each period. */
const LEAST_LIMIT_MILLICORES = 10;

/** What an account needs from the machine's scheduler. */
interface Scheduler {
  readonly millicores: number;
  /** Brings all busy accounts up to date, runs `change`, and divides the CPUs again. */
  update(account: WeightedAccount, change?: () => void): void;
}

/** Threads that a task waits for. They stop if the task is canceled. */
class Computation implements Waitable {
  readonly ready = false;
  readonly value = undefined;
  task: Task | undefined;
  leftUs: number;
  readonly millicores: number;
  private readonly account: WeightedAccount;

  constructor(account: WeightedAccount, cpuUs: number, millicores: number) {
    this.account = account;
    this.leftUs = cpuUs;
    this.millicores = millicores;
  }

  subscribe(task: Task): void {
    const { account } = this;
    this.task = task;
    account.scheduler.update(account, () => account.computations.push(this));
  }

  unsubscribe(): void {
    const { account } = this;
    this.task = undefined;
    account.scheduler.update(account);
  }
}

/**
 * A container's CPU time: its idle usage, its computing threads and its queue of requests. Rates are in millicores and
 * constant between two updates. Reading never changes it, so an observer can't change the simulation.
 */
export class WeightedAccount implements CpuAccount {
  computations: Computation[] = [];
  /** What its threads want and get. */
  threadWant = 0;
  threadRate = 0;
  /** What its requests need on average, and the speed at which it works through them. */
  queueWant = 0;
  queueRate = 0;
  /** Whether its pod as a whole is at a pod-level limit. */
  isPodThrottled = false;
  readonly scheduler: Scheduler;
  readonly process: LinuxProcess;
  private usedUs = 0;
  private waitingUs = 0;
  /** For how long it has been at its limit, and how much CPU time that has held back. */
  private limitedUs = 0;
  private throttledUs = 0;
  private seenUs: number;
  private windowUs = -Infinity;
  private cameUs = 0;
  private cameBeforeUs = 0;

  constructor(scheduler: Scheduler, process: LinuxProcess) {
    this.scheduler = scheduler;
    this.process = process;
    this.seenUs = process.startedAtUs;
  }

  /** Infinity without a limit. */
  get limit(): number {
    return Math.max(LEAST_LIMIT_MILLICORES, this.process.options.cpuLimitMillicores || Infinity);
  }

  usageUs(nowUs: number): number {
    return Math.floor(this.usedUs + this.spentUs(nowUs));
  }

  backlogUs(nowUs: number): number {
    return Math.max(0, this.waitingUs - ((nowUs - this.seenUs) * this.queueRate) / 1_000);
  }

  work(nowUs: number, count: number, eachUs: number, maxWaitUs = MOST_WAITING_US): number | undefined {
    const isDue = nowUs - this.windowUs >= WINDOW_US || this.queueWant === 0;
    this.turn(nowUs);
    this.cameUs += count * eachUs;
    if (isDue) this.scheduler.update(this);
    else this.settle(nowUs);
    const waitUs = (this.waitingUs * 1_000) / this.queueRate;
    if (!(waitUs <= maxWaitUs)) return undefined;
    this.waitingUs += count * eachUs;
    // A request is single-threaded, so it can't use more than one core.
    return Math.floor(waitUs) + Math.floor((eachUs * 1_000) / Math.min(this.queueRate, CORE_MILLICORES));
  }

  compute(cpuUs: number, millicores: number): Waitable {
    return new Computation(this, cpuUs, millicores);
  }

  throttling(nowUs: number): CpuThrottling {
    const limitedUs = this.atLimitUs(nowUs);
    return {
      periods: this.limit === Infinity ? 0 : Math.ceil((nowUs - this.process.startedAtUs) / CPU_PERIOD_US),
      throttledPeriods: Math.floor((this.limitedUs + limitedUs) / CPU_PERIOD_US),
      throttledUs: Math.floor(this.throttledUs + this.heldBackUs(limitedUs)),
    };
  }

  strain(nowUs: number): CpuStrain | undefined {
    const backlogUs = this.backlogUs(nowUs);
    const waitUs = backlogUs > 0 ? Math.floor((backlogUs * 1_000) / this.queueRate) : 0;
    if (waitUs < CPU_PERIOD_US && this.threadRate >= this.threadWant) return undefined;
    const millicores = Math.min(this.limit, Math.ceil(this.threadRate + (backlogUs > 0 ? this.queueRate : 0)));
    const isThrottled = this.isPodThrottled || this.reachesLimit;
    const cause = isThrottled ? 'throttled' : millicores < 0.9 * this.scheduler.millicores ? 'contended' : 'overloaded';
    return { cause, millicores };
  }

  /** Counts the time since the last call at the current rates. */
  settle(nowUs: number): void {
    if (nowUs <= this.seenUs) return;
    const limitedUs = this.atLimitUs(nowUs);
    this.limitedUs += limitedUs;
    this.throttledUs += this.heldBackUs(limitedUs);
    this.usedUs += this.spentUs(nowUs);
    this.waitingUs = this.backlogUs(nowUs);
    for (const one of this.computations) one.leftUs -= (nowUs - this.seenUs) * this.speedOf(one);
    this.seenUs = nowUs;
  }

  /** Wakes the tasks whose computations are done, and works out what the rest want. Returns whether it's busy. */
  review(nowUs: number): boolean {
    const { running, options } = this.process;
    if (this.computations.length > 0) {
      for (const { leftUs, task } of this.computations) if (leftUs < 0.5 || !running) task?.wake(undefined);
      this.computations = this.computations.filter(({ leftUs, task }) => leftUs >= 0.5 && task && running);
    }
    const spinning = options.cpuMillicores - idleMillicores(this.process);
    const ageUs = nowUs - this.windowUs;
    const cameUs = ageUs >= 2 * WINDOW_US ? 0 : Math.max(this.cameUs, this.cameBeforeUs);
    this.threadWant = running ? this.computations.reduce((sum, { millicores }) => sum + millicores, spinning) : 0;
    this.queueWant = running ? (cameUs + this.waitingUs) / 1_000 : 0;
    this.threadRate = 0;
    this.isPodThrottled = false;
    return this.threadWant + this.queueWant > 0;
  }

  /** The µs until its next computation is done, or Infinity. */
  get dueInUs(): number {
    return this.computations.reduce((us, one) => Math.min(us, Math.ceil(one.leftUs / this.speedOf(one))), Infinity);
  }

  /** In CPUs. */
  private speedOf({ millicores }: Computation): number {
    return (millicores * this.threadRate) / this.threadWant / 1_000;
  }

  private spentUs(nowUs: number): number {
    const elapsedMs = (nowUs - this.seenUs) / 1_000;
    const steadyUs = elapsedMs * (this.threadWant > 0 ? this.threadRate : idleMillicores(this.process));
    const most = Math.min(this.limit, this.scheduler.millicores);
    return elapsedMs > 0 ? Math.min(elapsedMs * most, steadyUs + this.waitingUs - this.backlogUs(nowUs)) : 0;
  }

  private get reachesLimit(): boolean {
    const queue = this.threadWant > 0 ? Math.min(this.queueWant, this.queueRate) : this.queueRate;
    return this.threadRate + queue > this.limit - 0.5;
  }

  /** For how long since the last update it has wanted more than its quota. */
  private atLimitUs(nowUs: number): number {
    if (!this.reachesLimit) return 0;
    if (this.threadWant > this.threadRate) return nowUs - this.seenUs;
    return Math.min(nowUs - this.seenUs, Math.max(0, (this.waitingUs * 1_000) / this.limit - CPU_PERIOD_US));
  }

  /** The kernel adds up the throttled time of every CPU that had something to run. */
  private heldBackUs(limitedUs: number): number {
    const want = Math.min(this.scheduler.millicores, Math.max(CORE_MILLICORES, this.threadWant + this.queueWant));
    return (limitedUs * Math.max(0, want - this.limit)) / 1_000;
  }

  private turn(nowUs: number): void {
    if (nowUs - this.windowUs < WINDOW_US) return;
    this.cameBeforeUs = nowUs - this.windowUs < 2 * WINDOW_US ? this.cameUs : 0;
    this.cameUs = 0;
    this.windowUs = nowUs;
  }
}

/** What a process uses while it has nothing to do. A baseline of whole cores is busy threads, which have to compete. */
export const idleMillicores = ({ options: { cpuMillicores } }: LinuxProcess): number =>
  cpuMillicores < CORE_MILLICORES ? cpuMillicores : 0;
