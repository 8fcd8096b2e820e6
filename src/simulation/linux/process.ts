import type { Process, Task } from '../engine/index.ts';
import type { CpuAccount } from './cpu.ts';

/** How a process responds to SIGTERM. */
export interface Termination {
  readonly exitCode: number;
  /** The delay before it exits. Infinity means that the program exits by itself. */
  readonly afterUs: number;
  /** Called when the signal comes. */
  readonly heard?: () => void;
}

/** Where a container's cgroup is, and the settings of the pod's cgroup above it if they aren't its containers' sum. */
interface CpuShare extends Partial<Record<'podRequestMillicores' | 'podLimitMillicores', number | undefined>> {
  readonly qosClass: string;
  readonly requestMillicores: number;
}

/** The kernel's description of a process. */
export interface ProcessOptions {
  readonly command: string;
  /** The cgroup it runs in: `/kubepods/burstable/pod<uid>/<container>`. */
  readonly cgroup: string;
  /** The network namespace, '' for the machine's own. */
  readonly namespace: string;
  /** Its main routine; the value is the exit code. Absent: it runs until a signal ends it. */
  readonly main?: (process: LinuxProcess) => Process<number>;
  /** What SIGTERM does at first. Undefined: the signal is ignored, as for a process 1 without a handler. */
  readonly onTerminate: Termination | undefined;
  /** True when it listens on a port at an instant. */
  readonly listens: (port: number, packet?: unknown) => boolean;
  /** The baseline usage, without any requests. */
  readonly cpuMillicores: number;
  readonly memoryBytes: number;
  /** The OOM score adjustment, from -1000 (never killed) to 1000. */
  readonly oomScoreAdj: number;
  /** The quota of its cgroup, 0: none. */
  readonly cpuLimitMillicores: number;
  /** Without it, the process counts as a BestEffort container. */
  readonly cpuShare?: CpuShare | undefined;
  /** Its cgroup's `memory.max`. 0 or absent: none. */
  readonly memoryLimitBytes?: number;
  /** Handles a packet for a port that the process listens on. */
  readonly answer: (packet: unknown, process: LinuxProcess) => unknown;
  /** If set, the process passes every probe once it has run for this long, unless it hangs. */
  readonly passesProbesAfterUs?: number | undefined;
  /** How its servers differ from the real ones. */
  readonly notes?: readonly string[];
  /** Called once, when the process has exited. */
  readonly onExit: (process: LinuxProcess) => void;
}

export type Signal = 'SIGTERM' | 'SIGKILL';

/** One process on a machine. An exited process stays in the table until it's reaped. */
export class LinuxProcess {
  exitCode: number | undefined;
  exitedAtUs = 0;
  /** Runs `main`. */
  task: Task | undefined;
  /** Set once SIGTERM was seen. */
  terminating = false;
  /** True if the process accepts connections but never responds. */
  hangs = false;
  /** Called when it starts to hang and when it ends. */
  watchers: (() => void)[] | undefined;
  /** What SIGTERM does now; the process may change it. */
  onTerminate: Termination | undefined;
  /** Created on first use, by an observer or a request. */
  cpu: CpuAccount | undefined;
  /** True if the kernel OOM-killed it. */
  oomKilled = false;
  /** The memory that it wants beyond the initial amount, including its cgroup's memory-backed volumes. */
  grownBytes = 0;
  /** The memory that it really has, which is its cgroup's `memory.current`. */
  heldBytes = 0;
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
