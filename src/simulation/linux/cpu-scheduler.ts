import type { Engine } from '../engine/index.ts';
import { idleMillicores, WeightedAccount, WINDOW_US } from './cpu-account.ts';
import { type Claim, cpuWeight, divide, kubepods } from './cpu-weights.ts';
import { CORE_MILLICORES, type Processors } from './cpu.ts';
import type { LinuxProcess } from './process.ts';

/**
 * Divides a machine's CPUs as cgroups do: requests are weights, limits cap, and unused time goes to the others. Source:
 * Linux Documentation/admin-guide/cgroup-v2.rst, cpu.weight and cpu.max. Differs: CPU time is shared continuously,
 * without time slices, so a CPU limit also slows a request that would fit into one period's quota. The node's own daemons
 * never wait for a CPU.
 */
export class CpuScheduler implements Processors {
  endedUs = 0;
  readonly millicores: number;
  private readonly busy = new Set<WeightedAccount>();
  private timer: ReturnType<Engine['after']> | undefined;
  private readonly engine: Engine;
  private readonly processes: ReadonlyMap<number, LinuxProcess>;

  constructor(engine: Engine, millicores: number, processes: ReadonlyMap<number, LinuxProcess>) {
    this.engine = engine;
    this.millicores = millicores;
    this.processes = processes;
  }

  accountOf(process: LinuxProcess): WeightedAccount {
    return (process.cpu ??= new WeightedAccount(this, process)) as WeightedAccount;
  }

  add(process: LinuxProcess): void {
    const { cpuMillicores, cpuLimitMillicores } = process.options;
    if (cpuMillicores >= Math.min(CORE_MILLICORES, cpuLimitMillicores || Infinity))
      this.update(this.accountOf(process));
    // Even an idle container changes the weights of the cgroups above it.
    else if (this.busy.size > 0) this.update();
  }

  remove(): void {
    if (this.busy.size > 0) this.update();
  }

  resize(process: LinuxProcess, _nowUs: number, change: () => void): void {
    this.update(this.accountOf(process), change);
  }

  update(changed?: WeightedAccount, change?: () => void): void {
    const { busy, engine } = this;
    if (changed) busy.add(changed);
    for (const account of busy) account.settle(engine.nowUs);
    change?.();
    for (const account of busy) if (!account.review(engine.nowUs)) busy.delete(account);
    const isPlain = this.grantAll();
    if (!isPlain) this.grantByWeight();
    let dueInUs = Infinity;
    // Nothing announces that requests have stopped, so their share is checked for as long as another could use it.
    for (const one of busy)
      dueInUs = Math.min(dueInUs, one.dueInUs, !isPlain && one.queueWant > 0 ? WINDOW_US : Infinity);
    if (this.timer?.atUs === engine.nowUs + dueInUs) return;
    if (this.timer) this.timer.target = null;
    this.timer = dueInUs === Infinity ? undefined : engine.after(dueInUs, () => this.update());
  }

  /** The usual case, in which nothing competes. Returns false if something does. */
  private grantAll(): boolean {
    let spare = this.millicores;
    for (const { threadWant, queueWant, limit, process } of this.busy) {
      if ((threadWant > 0 && queueWant > 0) || process.options.cpuShare?.podLimitMillicores) return false;
      spare -= Math.min(limit, threadWant + queueWant);
    }
    if (spare < Math.min(CORE_MILLICORES, this.millicores / 2)) return false;
    for (const account of this.busy) {
      account.threadRate = Math.min(account.limit, account.threadWant);
      account.queueRate = Math.min(account.limit, spare + account.queueWant);
    }
    return true;
  }

  private grantByWeight(): void {
    const running = [...this.processes.values()].filter((process) => process.running);
    const idle = running.filter(({ cpu }) => !(cpu as WeightedAccount | undefined)?.threadWant);
    const free = Math.max(
      1,
      idle.reduce((left, process) => left - idleMillicores(process), this.millicores),
    );
    const claims = [...this.busy].map(claimsOf);
    const tree = kubepods(running, new Map(claims.map(({ account, container }) => [account.process, container])));
    // A request runs as fast as its container could, however little that container needs on average.
    for (const { account, queue } of claims.filter((one) => one.queue.most > 0)) {
      queue.most = free;
      divide(free, tree);
      [account.queueRate, queue.most] = [queue.granted, account.queueWant];
    }
    divide(free, tree);
    const hasSpare = tree.reduce((left, { granted }) => left - granted, free) > 1;
    for (const { account, threads } of claims) {
      account.threadRate = threads.granted;
      account.isPodThrottled = hasSpare && !!account.process.options.cpuShare?.podLimitMillicores;
    }
  }
}

/** Within a container, every thread gets the same, and the requests count as one. */
function claimsOf(account: WeightedAccount) {
  const { threadWant, queueWant, limit, process } = account;
  const threads: Claim = { weight: Math.max(CORE_MILLICORES, threadWant), most: threadWant, granted: 0 };
  const queue: Claim = { weight: CORE_MILLICORES, most: queueWant, granted: 0 };
  const weight = cpuWeight(process.options.cpuShare?.requestMillicores ?? 0);
  return { account, threads, queue, container: { weight, most: limit, children: [threads, queue], granted: 0 } };
}
