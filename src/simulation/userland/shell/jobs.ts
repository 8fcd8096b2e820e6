import type { Process } from '../../engine/index.ts';
import type { Shell } from './shell.ts';
import type { Job } from './world.ts';

/** A shell's background jobs, started with `&`. */
export class Jobs {
  /** The process that was started last: `$!`. */
  last: number | undefined;
  private readonly all: { readonly job: Job; readonly command: string }[] = [];
  private readonly shell: Shell;

  constructor(shell: Shell) {
    this.shell = shell;
  }

  start(command: string, process: Process<number>): Job {
    const { bell, world } = this.shell;
    const watched = function* (): Process<number> {
      try {
        return yield* process;
      } finally {
        bell.notify();
      }
    };
    const job = world.spawn(command, watched());
    this.last = job.pid;
    this.all.push({ job, command });
    return job;
  }

  /** Finds a job by PID or by a job spec such as `%1`. */
  find(text: string): Job | undefined {
    if (text.startsWith('%')) return (/^%\d+$/.test(text) ? this.all[Number(text.slice(1)) - 1] : this.all.at(-1))?.job;
    return this.all.find(({ job }) => job.pid === Number(text))?.job;
  }

  running(): readonly { readonly number: number; readonly job: Job; readonly command: string }[] {
    return this.all.map((one, i) => ({ number: i + 1, ...one })).filter(({ job }) => !job.done.ready);
  }

  /** Waits for one job or for all of them. A trapped signal interrupts the wait with 143. */
  *wait(job?: Job): Process<number> {
    const { shell } = this;
    while (job ? !job.done.ready : this.running().length > 0) {
      yield* shell.bell.wait();
      if (shell.heard.length > 0) return 143;
    }
    return job?.done.value ?? 0;
  }
}
