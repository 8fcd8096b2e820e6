import { cleanPath } from '../../apimachinery/clean-path.ts';
import type { ProgramWait } from '../../contracts/program-account.ts';
import type { Leniency } from '../../contracts/leniency.ts';
import type { FileAccess, FileAttributes, ProgramInput, ProgramSpace } from '../../contracts/programs.ts';
import type { Future, Process } from '../../engine/index.ts';
import type { Tool } from '../tools/call.ts';
import type { Shell } from './shell.ts';
import type { Output, Streams } from './streams.ts';

/**
 * The file system that a shell and its programs see. Paths are absolute and normalized. Errors are errno messages such
 * as `No such file or directory`.
 */
export interface Files {
  read(path: string): string | undefined;
  /** Returns an error message, or undefined on success. */
  write(path: string, text: string, append: boolean): string | undefined;
  /** See `ProgramFiles`. Absent if a file is never larger than its text. */
  pad?(path: string, bytes: number): string | undefined;
  space?(path: string): ProgramSpace;
  /** False when there is no such file. */
  remove(path: string): boolean;
  makeDirectory(path: string): string | undefined;
  /** Removes a directory and its contents. */
  removeDirectory(path: string): void;
  /** The names in a directory, sorted; undefined when there is none. */
  list(path: string): readonly string[] | undefined;
  sizeOf(path: string): number;
  ownerOf(path: string): FileAttributes;
  /** Changes the mode, or the owner and group. Returns an error message, or undefined on success. */
  change(path: string, change: Partial<FileAttributes>): string | undefined;
  /** Returns why the user can't access a file. `read` and `list` don't check. Absent if modes aren't enforced. */
  denial?(path: string, access: FileAccess): string | undefined;
  /** Creates a symbolic link. Absent if there are no links. */
  link?(path: string, target: string): string | undefined;
  /** Returns the target of a symbolic link, or undefined for any other path. */
  linkOf?(path: string): string | undefined;
}

/** A process that runs concurrently with its parent. */
export interface Job {
  readonly pid: number;
  readonly done: Future<number>;
  /** Kills the process. `exitCode` is 128 plus the signal's number. */
  stop(exitCode: number): void;
}

/** A process as `ps` lists it. */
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

/** The environment that a shell runs in: a container or the user's machine. */
export interface World {
  readonly files: Files;
  readonly hostname: string;
  readonly user: string;
  /** Whether its tools behave like GNU's instead of BusyBox's. */
  readonly isGnu: boolean;
  /** Whether `sh` words its errors like Debian's dash instead of BusyBox's ash. */
  readonly hasDash?: boolean;
  readonly leniency?: Leniency;
  nowUs(): number;
  /** An integer in [0, bound). */
  random(bound: number): number;
  /** Finds a program by name or path. Returns undefined if there is none. */
  find(name: string): Tool | undefined;
  /** What to print instead of "command not found" for a program that isn't simulated. */
  explainMissing?(name: string): string | undefined;
  spawn(command: string, process: Process<number>): Job;
  processes(): readonly ProcessLine[];
  /** Sends a signal to a process that isn't one of the shell's own jobs. Returns false if there is no such process. */
  signal(pid: number, signal: string): boolean;
  /** Sets the total memory in use. Doesn't return if that exceeds the limit. */
  hold(bytes: number): Process<void>;
  /** Yield the result to use `us` of CPU time. */
  work(us: number): ProgramWait;
  /** When a file was last written. */
  changedAtUs(path: string): number;
  /** Whether the user has a capability, such as `SYS_TIME`. */
  can(capability: string): boolean;
  /** False if /etc/passwd and /etc/group may lack accounts that the real image has. */
  knowsAccounts?(): boolean;
  /** The output of the first process, when a path names it: `/proc/1/fd/1`. */
  firstOutput?(path: string): Output | undefined;
  /** Reads commands from a terminal. Undefined if there is no terminal. */
  interact?: (shell: Shell, streams: Streams) => Process<number>;
  /** The container's terminal, which sends Ctrl-C. Undefined if there is none. */
  readonly stdin?: ProgramInput | undefined;
  /** Treats a directory as existing, for images whose contents aren't known. Undefined if all contents are known. */
  assumes?(path: string): boolean;
  /** Clears the screen. Undefined if there is no screen. */
  clear?: () => void;
  /** Handles an unexpected exception from a program. Rethrows it if the simulation can't continue. */
  outlive(error: unknown): void;
  /** Sets a handler that receives SIGTERM instead of the shell being terminated. Undefined removes it. */
  onTerminate(heard: (() => void) | undefined): void;
}

/** Resolves a path relative to `folder` into a normalized absolute path. */
export const normal = (path: string, folder: string): string =>
  cleanPath(path.startsWith('/') ? path : `/${folder}/${path}`);

export const parentOf = (path: string): string => path.slice(0, Math.max(1, path.lastIndexOf('/')));
export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
export const isDirectory = (files: Files, path: string): boolean => files.list(path) !== undefined;
export const exists = (files: Files, path: string): boolean =>
  files.read(path) !== undefined || isDirectory(files, path);

/** The zeros that count toward a file's size, but aren't in its text. */
export const paddingOf = (files: Files, path: string): number =>
  Math.max(0, files.sizeOf(path) - (files.read(path)?.length ?? 0));
