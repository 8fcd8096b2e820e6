import { Leave } from './leave.ts';
import type { Shell } from './shell.ts';
import type { Output } from './streams.ts';
import type { Job } from './world.ts';

/** The cgroup's limit on the number of processes that a container's shells can have at once. */
const MOST = 1_000;

/** The processes that the shells of a container or of a terminal have started. */
export class Forks {
  /** Each process, and the leader of its process group. */
  private readonly started = new Map<Job, Job | undefined>();
  /**
   * After the limit is hit, no fork succeeds until all processes have exited. Otherwise a fork bomb would run forever.
   */
  private isFull = false;

  /** Call before starting `count` processes. Exits the shell if that would exceed the limit. */
  check(count: number, shell: Shell, err: Output): void {
    if (!this.isFull && this.started.size + count <= MOST) return;
    for (const job of this.started.keys()) if (job.done.ready) this.started.delete(job);
    this.isFull = this.started.size + count > MOST || (this.isFull && this.started.size > 0);
    if (!this.isFull) return;
    err(`${shell.name}: ${shell.isBash ? 'fork' : "can't fork"}: Resource temporarily unavailable\n`);
    throw new Leave('exit', shell.isBash ? 254 : 2);
  }

  add(job: Job, leader?: Job): void {
    this.started.set(job, leader);
  }

  /** Ends the jobs in a process group. Differs: `nohup` and `setsid` don't protect a command from signals. */
  stopGroup(leader: Job, exitCode: number): void {
    for (const [job, own] of this.started) if (own === leader) job.stop(exitCode);
  }
}
