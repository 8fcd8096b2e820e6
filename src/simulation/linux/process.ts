import type { Process, Task } from '../engine/index.ts';
import type { CpuAccount } from './cpu.ts';

/** How a process ends when it is asked to. */
export interface Termination {
  readonly exitCode: number;
  /** Infinity: it ends by itself. */
  readonly afterUs: number;
  /** Called when the signal comes. */
  readonly heard?: () => void;
}

/** What a process is to the kernel. */
export interface ProcessOptions {
  readonly command: string;
  /** The control group it runs in: `/kubepods/burstable/pod<uid>/<container>`. */
  readonly cgroup: string;
  /** The network namespace, '' for the machine's own. */
  readonly namespace: string;
  /** Its main routine; the value is the exit code. Absent: it runs until a signal ends it. */
  readonly main?: (process: LinuxProcess) => Process<number>;
  /** What SIGTERM does at first. Undefined: the signal is ignored, as for a process 1 without a handler. */
  readonly onTerminate: Termination | undefined;
  /** True when it listens on a port at an instant. */
  readonly listens: (port: number, process: LinuxProcess) => boolean;
  /** What it uses without being asked anything. */
  readonly cpuMillicores: number;
  readonly memoryBytes: number;
  /** How much sooner than its size says it is killed when the machine has no memory left: -1000 (never) to 1000. */
  readonly oomScoreAdj: number;
  /** The quota of its control group, 0: none. */
  readonly cpuLimitMillicores: number;
  /** Answers a packet that reached a port on which it listens. */
  readonly answer: (packet: unknown, process: LinuxProcess) => unknown;
  /** Set only for a stand-in: how long it takes to pass its probes. */
  readonly standInStartupUs?: number | undefined;
  /** Told once, when the process has ended. */
  readonly onExit: (process: LinuxProcess) => void;
}

export type Signal = 'SIGTERM' | 'SIGKILL';

/** One process of a machine. Ended ones stay in the table until somebody reaps them. */
export class LinuxProcess {
  exitCode: number | undefined;
  exitedAtUs = 0;
  /** Runs `main`. */
  task: Task | undefined;
  /** Set once SIGTERM was seen. */
  terminating = false;
  /** It accepts connections and answers none. */
  hangs = false;
  /** Called when it starts to hang and when it ends. */
  watchers: (() => void)[] | undefined;
  /** What SIGTERM does now; the process may change it. */
  onTerminate: Termination | undefined;
  /** Opened when somebody first looks, or asks it something. */
  cpu: CpuAccount | undefined;
  /** The kernel killed it for its memory. */
  oomKilled = false;
  /** Memory that it took beyond what it begins with, and what lies in its control group's volumes. */
  grownBytes = 0;
  readonly pid: number;
  readonly startedAtUs: number;
  readonly options: ProcessOptions;

  constructor(pid: number, startedAtUs: number, options: ProcessOptions) {
    this.pid = pid;
    this.startedAtUs = startedAtUs;
    this.options = options;
    this.onTerminate = options.onTerminate;
  }

  notifyWatchers(): void {
    for (const watcher of this.watchers?.splice(0) ?? []) watcher();
  }

  get running(): boolean {
    return this.exitCode === undefined;
  }
}
