import type { ProgramMain, ProgramProcesses, StartedProcess } from '../../contracts/programs.ts';
import { fatalSignals } from '../../contracts/signals.ts';
import type { Process, Task } from '../../engine/index.ts';
import type { Kernel, LinuxProcess } from '../../linux/index.ts';

/** The main process has PID 1. Child processes are numbered from here. */
const FIRST_PID = 7;

/** The processes in a container other than its main process. They all exit when the main process does. */
export class ContainerProcesses implements ProgramProcesses {
  private nextPid = FIRST_PID;
  private readonly commands = new Map<number, string>();
  private readonly started = new Map<number, StartedProcess>();
  private readonly kernel: Kernel;
  private readonly first: LinuxProcess | undefined;
  /** The main process's command line. */
  private title: string;

  constructor(kernel: Kernel, first: LinuxProcess | undefined, words?: readonly string[]) {
    this.kernel = kernel;
    this.first = first;
    this.title = words?.join(' ') || (first?.options.command ?? '');
  }

  start(command: string, main: ProgramMain, ended: (exitCode: number) => void): StartedProcess {
    const pid = this.nextPid++;
    const task: Task = this.kernel.actor.spawn(main as Process<number>);
    const end = (exitCode: number): void => {
      this.commands.delete(pid);
      this.started.delete(pid);
      ended(exitCode);
    };
    task.onDone = (exitCode) => end(exitCode as number);
    const process: StartedProcess = {
      pid,
      stop: (exitCode) => {
        if (task.finished) return;
        task.cancel();
        end(exitCode);
      },
    };
    if (command !== '') this.commands.set(pid, command);
    this.started.set(pid, process);
    return process;
  }

  enter(command: string): () => void {
    const pid = this.nextPid++;
    this.commands.set(pid, command);
    return () => void this.commands.delete(pid);
  }

  rename(title: string): void {
    this.title = title;
  }

  list(): { readonly pid: number; readonly command: string }[] {
    const first = this.first ? [{ pid: 1, command: this.title }] : [];
    return [...first, ...[...this.commands].map(([pid, command]) => ({ pid, command }))];
  }

  signal(pid: number, signal: string): boolean {
    if (pid === 1 && this.first) {
      // PID 1 can't be force-killed from inside its container.
      if (signal === 'TERM') this.kernel.kill(this.first, 'SIGTERM');
      return true;
    }
    const process = this.started.get(pid);
    if (process && signal in fatalSignals) process.stop(128 + fatalSignals[signal]);
    return process !== undefined || this.commands.has(pid);
  }

  /** Kills all processes after the main process exits. */
  end(): void {
    for (const process of [...this.started.values()]) process.stop(137);
  }
}
