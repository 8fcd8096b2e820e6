import { limitMessage } from '../../apimachinery/limit-error.ts';
import { fatalSignals } from '../../contracts/signals.ts';
import { type Actor, Future, type Process, type Task } from '../../engine/index.ts';
import type { Tool } from '../tools/call.ts';
import { Leave } from '../shell/leave.ts';
import { baseName, type Files, type Job, type ProcessLine, type World } from '../shell/world.ts';
import { notSimulated } from './not-simulated.ts';

/** The memory limit of a shell on the user's machine. */
const MOST_BYTES = 32 * 1_048_576;

/** The files of a machine, as a terminal needs them. */
export interface TerminalFiles extends Files {
  isFolder(path: string): boolean;
  /** Returns when a file was last written. Undefined if times aren't tracked. */
  changedAtUs?(path: string): number;
  /** Whether the machine has become unavailable. Undefined for machines that can't. */
  readonly isLost?: boolean;
}

/** The host and user that a terminal's commands run as. */
export interface TerminalPlace {
  readonly hostname: string;
  readonly user: string;
  readonly home: string;
}

/** The World of a terminal's shell: the user's machine, or one reached through ssh. */
export class TerminalWorld implements World {
  readonly hostname: string;
  readonly user: string;
  readonly place: TerminalPlace;
  readonly isGnu: boolean = true;
  readonly files: TerminalFiles;
  readonly clear: () => void;
  /** True if the shell ran out of memory and was killed. */
  isExhausted = false;
  /** The processes of a cluster machine besides this shell's. */
  system: Pick<World, 'processes' | 'signal'> | undefined;
  readonly leniency: World['leniency'];
  private nextPid = 100;
  private readonly running = new Map<number, { readonly command: string; readonly task: Task; readonly job: Job }>();
  private readonly actor: Actor;
  readonly tools: ReadonlyMap<string, Tool>;
  private readonly err: (text: string) => void;

  constructor(
    actor: Actor,
    place: TerminalPlace,
    files: TerminalFiles,
    tools: ReadonlyMap<string, Tool>,
    clear: () => void,
    err: (text: string) => void,
  ) {
    this.actor = actor;
    this.leniency = actor.engine.leniency;
    this.place = place;
    this.hostname = place.hostname;
    this.user = place.user;
    this.files = files;
    this.tools = tools;
    this.clear = clear;
    this.err = err;
  }

  nowUs(): number {
    return this.actor.engine.nowUs;
  }

  random(bound: number): number {
    return this.actor.engine.random.stream('users/terminal').int(bound);
  }

  find(name: string): Tool | undefined {
    return name.includes('/') && !/^\/(usr\/)?(local\/)?s?bin\/[^/]+$/.test(name)
      ? undefined
      : this.tools.get(baseName(name));
  }

  explainMissing(name: string): string | undefined {
    return notSimulated(name);
  }

  spawn(command: string, process: Process<number>): Job {
    const done = new Future<number>();
    const pid = this.nextPid++;
    const task = this.actor.spawn(process);
    const end = (code: number): void => {
      this.running.delete(pid);
      done.resolve(code);
    };
    task.onDone = (code) => end(code as number);
    const job: Job = {
      pid,
      done,
      stop: (exitCode) => {
        if (task.finished) return;
        task.cancel();
        end(exitCode);
      },
    };
    this.running.set(pid, { command, task, job });
    return job;
  }

  /** Ends every process that was started here. */
  hangUp(): void {
    for (const { task } of this.running.values()) task.cancel();
    this.running.clear();
  }

  processes(): readonly ProcessLine[] {
    const all = [...this.running].filter(([, { command }]) => command !== '');
    return [
      ...(this.system?.processes() ?? [{ pid: 1, command: 'bash', user: this.user }]),
      ...all.map(([pid, { command }]) => ({ pid, command, user: this.user })),
    ];
  }

  signal(pid: number, signal: string): boolean {
    const job = this.running.get(pid)?.job;
    if (!job) return this.system?.signal(pid, signal) === true;
    if (signal in fatalSignals) job.stop(128 + fatalSignals[signal]);
    return true;
  }

  *hold(bytes: number): Process<void> {
    if (bytes <= MOST_BYTES) return;
    this.err(`bash: ${limitMessage(`xrealloc: cannot allocate ${bytes} bytes`, `${MOST_BYTES} bytes per shell`)}\n`);
    this.isExhausted = true;
    throw new Leave('exit', 2);
  }

  outlive(error: unknown): void {
    this.actor.engine.outlive(error);
  }

  work(us: number): number {
    return us;
  }

  changedAtUs(path: string): number {
    return this.files.changedAtUs?.(path) ?? 0;
  }

  can(): boolean {
    return this.user === 'root';
  }

  onTerminate(): void {}
}
