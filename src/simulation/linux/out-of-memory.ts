import type { LinuxProcess } from './process.ts';

/** What the kernel logs about a process that it has killed. */
export interface OomKill {
  readonly atUs: number;
  /** What was out of memory. */
  readonly scope: 'container' | 'pod' | 'machine';
  readonly pid: number;
  readonly command: string;
  readonly cgroup: string;
  readonly heldBytes: number;
  readonly oomScoreAdj: number;
}

const NEVER = -1000;

/** Returns a process's OOM score, in thousandths of the machine's memory. Source: Linux mm/oom_kill.c, oom_badness. */
function badness({ options, heldBytes }: LinuxProcess, capacityBytes: number): number {
  return Math.floor((heldBytes * 1_000) / capacityBytes) + options.oomScoreAdj;
}

/**
 * Returns the process to kill when the machine is out of memory, or undefined if none can be. On a tie, it picks the
 * older one.
 */
export function outOfMemoryVictim(processes: Iterable<LinuxProcess>, capacityBytes: number): LinuxProcess | undefined {
  let victim: LinuxProcess | undefined;
  for (const process of processes) {
    if (!process.running || process.options.oomScoreAdj === NEVER) continue;
    if (!victim || badness(process, capacityBytes) > badness(victim, capacityBytes)) victim = process;
  }
  return victim;
}
