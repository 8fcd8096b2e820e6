import type { ProgramIo, ProgramMain, ProgramWait } from '../../contracts/programs.ts';

/** How a program of an image is called: by the pod, by a shell or by `kubectl exec`. A shell's command is one of these. */
export interface ProgramCall {
  /** Its name first, as it was written. */
  readonly words: readonly string[];
  /** Standard input, as far as a shell has it. */
  readonly input: string;
  readonly out: (text: string) => void;
  /** Standard error. */
  readonly err: (text: string) => void;
  readonly io: ProgramIo;
  /** Where it was called. */
  readonly folder: string;
  readonly variables: Map<string, string>;
  /** Runs another program of the container in its place. */
  readonly become: (words: readonly string[]) => ProgramMain;
}

/** A program; its value is the exit code. */
export type ImageProgram = (call: ProgramCall) => ProgramMain;

/** What an image's server needs, in round figures. */
export interface Appetite {
  readonly memoryBytes: number;
  /** Without being asked anything. */
  readonly cpuMillicores: number;
  /** Processor time of one request. Absent: none to speak of. */
  readonly requestCpuUs?: number;
}

/** What an image holds and does. One file a family; `find.ts` and `families.ts` list them. */
export interface Image {
  /** Its ENTRYPOINT where that is a program: comes before the arguments. */
  readonly entrypoint?: readonly string[];
  /**
   * Its ENTRYPOINT where that is a script that prepares and becomes what it is given. Answers the words of what it becomes, or the exit code with which it gives up.
   */
  readonly prepare?: (call: ProgramCall) => Generator<ProgramWait, readonly string[] | number, unknown>;
  /** Its CMD. Absent: the entrypoint says it all, or a shell. */
  readonly cmd?: readonly string[];
  /** Its own programs, by name; a client that comes with a server is one of them. */
  readonly programs?: Readonly<Record<string, ImageProgram>>;
  /** Runs whatever name is asked for: nobody knows what the image holds. */
  readonly otherwise?: ImageProgram;
  /** Kubeglass doesn't recognize it, so what its programs do is a guess. */
  readonly isUnknown?: boolean;
  /** It holds its own programs and nothing else: no shell, no `ls`. */
  readonly isBare?: boolean;
  /** Of its server. Absent: of a small tool. */
  readonly needs?: Appetite | ((words: readonly string[]) => Appetite);
  /** It speaks to the API server: its name among the runtime's daemons, where it listens and how it ends. */
  readonly daemon?: {
    readonly name: string;
    readonly ports: readonly number[];
    readonly terminate: { readonly exitCode: number; readonly afterUs: number };
    /** Whether these words begin it. Absent: whatever a container of the image begins with. */
    readonly isCalled?: (words: readonly string[]) => boolean;
    /** It reads its files when it starts, such as the token of its account. */
    readonly readsFiles?: boolean;
  };
  /** Files by path, and what is in them. */
  readonly files?: Readonly<Record<string, string>>;
  /** Variables that it sets. */
  readonly env?: Readonly<Record<string, string>>;
}

/** Makes the image of a family: with a tag such as `1.27-alpine`, and a repository such as `docker.io/library/nginx`. */
export type Family = (tag: string, repository: string) => Image;
