import type { Future, Process } from '../../engine/index.ts';
import type { Tool } from '../tools/call.ts';
import type { Shell } from './shell.ts';
import type { Output, Streams } from './streams.ts';

/** The files that a shell and its programs see. Paths are absolute and normal; problems are errno texts such as `No such file or directory`. */
export interface Files {
  read(path: string): string | undefined;
  /** Undefined when it worked, else the problem. */
  write(path: string, text: string, append: boolean): string | undefined;
  /** False when there is no such file. */
  remove(path: string): boolean;
  makeDirectory(path: string): string | undefined;
  /** With all that is in it. */
  removeDirectory(path: string): void;
  /** The names in a directory, sorted; undefined when there is none. */
  list(path: string): readonly string[] | undefined;
  sizeOf(path: string): number;
}

/** A process beside the one that began it. */
export interface Job {
  readonly pid: number;
  readonly done: Future<number>;
  /** Ends it as a signal does; its exit code is then 128 and the signal's number. */
  stop(exitCode: number): void;
}

/** A process as `ps` tells of it. */
export interface ProcessLine {
  readonly pid: number;
  readonly user: string;
  readonly command: string;
  readonly startedAtUs?: number;
  /** Frozen, as by SIGSTOP. */
  readonly isStopped?: boolean;
  /** CPU time since the start, and resident memory. Absent if the simulation doesn't track them for this process. */
  readonly usage?: { readonly cpuUs: number; readonly memoryBytes: number; readonly memoryPercent: number };
}

/** Whose a file is, by name and by number. */
export interface Owner {
  readonly user: string;
  readonly group: string;
  readonly uid: string;
  readonly gid: string;
}

/** Where a shell runs: a container, or the users' machine. */
export interface World {
  readonly files: Files;
  readonly hostname: string;
  readonly user: string;
  /** Its tools speak as GNU's do, not as busybox's. */
  readonly isGnu: boolean;
  nowUs(): number;
  /** An integer in [0, bound). */
  random(bound: number): number;
  /** A program by its name or path; undefined: there is none. */
  find(name: string): Tool | undefined;
  /** What to print instead of "command not found" for a program that isn't simulated. */
  explainMissing?(name: string): string | undefined;
  spawn(command: string, process: Process<number>): Job;
  processes(): readonly ProcessLine[];
  /** Sends a signal to a process that is not one of the shell's own jobs. False: there is none. */
  signal(pid: number, signal: string): boolean;
  /** Holds so many bytes in all from now on. Who may not have them does not go on. */
  hold(bytes: number): Process<void>;
  /** So much processor time is used: how long that takes. */
  work(us: number): number;
  /** When a file was last written. */
  changedAtUs(path: string): number;
  /** `rw-r--r--`. */
  modeOf(path: string): string;
  ownerOf(path: string): Owner;
  /** Absent: nobody may say so. */
  setMode?(path: string, mode: string): void;
  canWrite(path: string): boolean;
  /** The output of the first process, when a path names it: `/proc/1/fd/1`. */
  firstOutput?(path: string): Output | undefined;
  /** Reads commands from a terminal. Absent: there is none. */
  interact?: (shell: Shell, streams: Streams) => Process<number>;
  /** Takes a directory to be there, where nobody knows what the image holds. Absent: everything is known. */
  assumes?(path: string): boolean;
  /** Empties the screen. Absent: there is none. */
  clear?: () => void;
  /** Takes what a program threw and did not mean to. Throws it on when the simulation cannot go on. */
  outlive(error: unknown): void;
  /** SIGTERM is told to the shell instead of ending it, or not any more. */
  onTerminate(heard: (() => void) | undefined): void;
}

/** The absolute path of one that was written in `folder`. */
export function normal(path: string, folder: string): string {
  const steps: string[] = [];
  for (const step of (path.startsWith('/') ? path : `${folder}/${path}`).split('/')) {
    if (step === '..') steps.pop();
    else if (step !== '' && step !== '.') steps.push(step);
  }
  return `/${steps.join('/')}`;
}

export const parentOf = (path: string): string => path.slice(0, Math.max(1, path.lastIndexOf('/')));
export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
export const isDirectory = (files: Files, path: string): boolean => files.list(path) !== undefined;
export const exists = (files: Files, path: string): boolean =>
  files.read(path) !== undefined || isDirectory(files, path);
