import type { ProgramIo, ProgramMain, ProgramWait } from '../../contracts/programs.ts';

/** An invocation of an image's program by the pod, a shell or `kubectl exec`. */
export interface ProgramCall {
  /** The command line, starting with the program's name as it was written. */
  readonly words: readonly string[];
  /** Standard input, if a shell provided any. */
  readonly input: string;
  readonly out: (text: string) => void;
  /** Standard error. */
  readonly err: (text: string) => void;
  readonly io: ProgramIo;
  /** The working directory. */
  readonly folder: string;
  readonly variables: Map<string, string>;
  /** Replaces this program with another one in the container, like `exec`. */
  readonly become: (words: readonly string[]) => ProgramMain;
}

/** A program in an image. It returns its exit code. */
export interface ImageProgram {
  (call: ProgramCall): ProgramMain;
  /** Whether this command line reads its input. Otherwise that's left for the next command. The default is true. */
  readsInput?: (words: readonly string[]) => boolean;
}

/** The approximate resource usage of an image's server. */
export interface Appetite {
  readonly memoryBytes: number;
  /** CPU usage when idle. */
  readonly cpuMillicores: number;
  /** CPU time per request. Undefined means negligible. */
  readonly requestCpuUs?: number;
}

/** The contents and behavior of an image. Each family has one file, listed in `find.ts` or `families.ts`. */
export interface Image {
  /** The ENTRYPOINT, if it's a program. It's placed before the arguments. */
  readonly entrypoint?: readonly string[];
  /** Arguments that don't start with an option are a command, which runs instead of the entrypoint. */
  readonly takesCommand?: boolean;
  /**
   * The ENTRYPOINT, if it's a script that does setup and then execs its arguments. Returns the command to exec, or an
   * exit code if setup fails.
   */
  readonly prepare?: (call: ProgramCall) => Generator<ProgramWait, readonly string[] | number, unknown>;
  /** The CMD. If undefined, the entrypoint runs alone, or a shell runs. */
  readonly cmd?: readonly string[];
  /** The image's own programs by name, including clients that ship with a server. */
  readonly programs?: Readonly<Record<string, ImageProgram>>;
  /** The fallback for any other command name, for images whose contents aren't known. */
  readonly otherwise?: ImageProgram;
  /** Kubeglass doesn't recognize it, so what its programs do is a guess. */
  readonly isUnknown?: boolean;
  /** The image contains only its own programs: no shell, no `ls`. */
  readonly isBare?: boolean;
  /** Printed when someone runs a shell that the image lacks, although a tutorial tells them to. */
  readonly shellNote?: string;
  /** The server's resource usage. Defaults to that of a small tool. */
  readonly needs?: Appetite | ((words: readonly string[]) => Appetite);
  /**
   * Set if the program calls the API server: its name among the runtime's daemons, its ports, and how it terminates.
   */
  readonly daemon?: {
    readonly name: string;
    readonly ports: readonly number[];
    readonly terminate: { readonly exitCode: number; readonly afterUs: number };
    /** Whether this command starts the daemon. If undefined, any container command does. */
    readonly isCalled?: (words: readonly string[]) => boolean;
    /** Whether it reads files at startup, such as its ServiceAccount token. */
    readonly readsFiles?: boolean;
  };
  /** File contents by path. */
  readonly files?: Readonly<Record<string, string>>;
  readonly env?: Readonly<Record<string, string>>;
}

/** Creates an image from a tag such as `1.27-alpine` and a repository such as `docker.io/library/nginx`. */
export type Family = (tag: string, repository: string) => Image;
