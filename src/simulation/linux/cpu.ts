import type { Waitable } from '../engine/index.ts';
import type { LinuxProcess } from './process.ts';

/** What one thread can use. */
export const CORE_MILLICORES = 1_000;
/** The period of a CPU quota. Source: the kubelet's `cpuCFSQuotaPeriod`. */
export const CPU_PERIOD_US = 100_000;
/** Every client times out before this wait for a CPU, so a server rejects requests until its backlog is shorter. */
export const MOST_WAITING_US = 60_000_000;

/** Why a container's work is waiting for CPU time. */
export interface CpuStrain {
  /** `throttled`: it's at its limit. `contended`: others take the rest of the node. `overloaded`: it has all there is. */
  readonly cause: 'throttled' | 'contended' | 'overloaded';
  /** What it gets. */
  readonly millicores: number;
}

/** The throttling counters of `cpu.stat`. Without a limit, they stay at 0. */
export interface CpuThrottling {
  readonly periods: number;
  readonly throttledPeriods: number;
  readonly throttledUs: number;
}

/** A container's CPU time, as its cgroup counts it. Accounts from before revision 6 lack the optional members. */
export interface CpuAccount {
  /** Its total CPU time in µs. */
  usageUs(nowUs: number): number;
  /**
   * Queues `count` requests of `eachUs` CPU time each. Returns the µs until the first completes, or undefined if the
   * backlog is too long.
   */
  work(nowUs: number, count: number, eachUs: number, maxWaitUs?: number): number | undefined;
  /** Runs threads that want `millicores` for as long as a task waits for the result, until they have had `cpuUs`. */
  compute?(cpuUs: number, millicores: number): Waitable;
  /** The CPU time that the queued requests still need. */
  backlogUs?(nowUs: number): number;
  throttling?(nowUs: number): CpuThrottling;
  /** Undefined if it gets what it wants. */
  strain?(nowUs: number): CpuStrain | undefined;
}

/** Divides a machine's CPUs among its processes. */
export interface Processors {
  readonly millicores: number;
  /** The CPU time used by processes that have exited. */
  endedUs: number;
  /** Returns a process's account, creating it if needed. An idle process needs none. */
  accountOf(process: LinuxProcess): CpuAccount;
  add(process: LinuxProcess): void;
  remove(process: LinuxProcess): void;
  /** Runs `change`, which gives a process another request or limit. Its usage so far counts under the old ones. */
  resize(process: LinuxProcess, nowUs: number, change: () => void): void;
}
