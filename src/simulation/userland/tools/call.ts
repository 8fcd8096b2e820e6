import type { ProgramIo } from '../../contracts/programs.ts';
import type { Process } from '../../engine/index.ts';
import type { Shell } from '../shell/shell.ts';
import type { Input, Output, Streams } from '../shell/streams.ts';
import type { Files, World } from '../shell/world.ts';

/** An invocation of a program by a shell, in a container or on the user's machine. */
export class ToolCall {
  /** The command line, starting with the program's name. */
  readonly words: readonly string[];
  readonly input: Input;
  readonly out: Output;
  readonly err: Output;
  /** Whether `out` is a terminal. */
  readonly toTerminal: boolean;
  /** The calling shell. Programs leave it as they found it. */
  readonly shell: Shell;
  private readonly streams: Streams;
  private readonly runs: (shell: Shell, words: readonly string[], streams: Streams) => Process<number>;
  private given: Map<string, string> | undefined;

  constructor(words: readonly string[], streams: Streams, shell: Shell, runs: ToolCall['runs']) {
    this.words = words;
    this.input = streams.input;
    this.out = streams.out;
    this.err = streams.err;
    this.toTerminal = streams.toTerminal;
    this.streams = streams;
    this.shell = shell;
    this.runs = runs;
  }

  get world(): World {
    return this.shell.world;
  }

  get files(): Files {
    return this.shell.files;
  }

  /** The program's environment variables. */
  get variables(): Map<string, string> {
    return (this.given ??= this.shell.variables.environment());
  }

  /** Resolves a path against the working directory. */
  path(name: string): string {
    return this.shell.path(name);
  }

  /** Runs another program with the same streams, or others. */
  call(words: readonly string[], streams: Partial<Streams> = {}): Process<number> {
    return this.runs(this.shell, words, { ...this.streams, ...streams });
  }

  /** Runs another program in another shell, with the same streams, or others. */
  callIn(shell: Shell, words: readonly string[], streams: Partial<Streams> = {}): Process<number> {
    return this.runs(shell, words, { ...this.streams, ...streams });
  }
}

/** A program. It returns its exit code. If it's killed, its `finally` blocks run. */
export type Tool = (call: ToolCall) => Process<number>;

/** An invocation of a program by a shell in a container. */
export interface ContainerCall extends ToolCall {
  /** The container's APIs. */
  readonly io: ProgramIo;
}

/** A program that exists only in containers, not on the user's machine. */
export type ContainerTool = (call: ContainerCall) => Process<number>;

/** Wraps a function that returns an exit code as a program that takes no virtual time. */
export const instant = <Call = ToolCall>(run: (call: Call) => number): ((call: Call) => Process<number>) =>
  function* (call) {
    return run(call);
  };
