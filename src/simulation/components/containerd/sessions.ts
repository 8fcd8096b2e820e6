import type { CriCall, CriError } from '../../contracts/cri.ts';
import type { ContainerOutput } from '../../contracts/kubelet.ts';
import { refuses } from '../../contracts/leniency.ts';
import type { CallContext, Process, Stream, Task } from '../../engine/index.ts';
import { Console } from './console.ts';
import type { Containers } from './containers.ts';
import { missingCommand } from './missing-command.ts';
import type { Runtime } from './runtime.ts';
import { Stdin } from './stdin.ts';
import type { ContainerRecord } from './store.ts';
import { showsNote } from './notes.ts';

export const KILLED = 137;
const TOO_MUCH_INPUT = "Kubeglass doesn't simulate more than 1 MB of unread input, or a line that long";

/** Handles interactive exec and attach sessions. Source: containerd v1.7 pkg/cri/streaming, in behavior. */
export class Sessions {
  private readonly runtime: Runtime;
  private readonly containers: Containers;

  constructor(runtime: Runtime, containers: Containers) {
    this.runtime = runtime;
    this.containers = containers;
  }

  /** Runs an additional command in a container. The command ends when its client disconnects. */
  exec(
    { containerId, command, stdin, tty }: CriCall & { method: 'Exec' },
    context: CallContext,
  ): { readonly stream: Stream } | CriError {
    const record = this.running(containerId);
    if (record === undefined) return notRunning(containerId);
    const stream = context.openStream();
    const console = new Console(tty, aboutOf(record));
    const input = stdin ? new Stdin(tty, (text) => console.echo(text)) : undefined;
    console.join(stream);
    const write = (text: string): void => console.write(text);
    const writeError = (text: string): void => console.writeError(text);
    const note = (line: string): void => void (showsNote(this.runtime, console, line) && writeError(`${line}\n`));
    const io = { ...this.containers.ioOf(record, (line) => write(`${line}\n`)), write, writeError, note, stdin: input };
    // Start after the response is sent, so that the client has the stream before any output arrives.
    const begin = function* (this: Sessions): Process<void> {
      this.follow(
        record,
        stream,
        console,
        input,
        this.runtime.kernel.actor.spawn(record.program.exec(command, io) as Process<number>),
        command,
      );
    }.call(this);
    this.runtime.self.spawn(begin);
    return { stream };
  }

  /** Attaches to the input and output of the container's main process. */
  attach(
    { containerId, stdin }: CriCall & { method: 'Attach' },
    context: CallContext,
  ): { readonly stream: Stream } | CriError {
    const record = this.running(containerId);
    if (record === undefined) return notRunning(containerId);
    const stream = context.openStream();
    const console = this.containers.consoleOf(record);
    console.join(stream);
    if (stdin) stream.onTold = (data) => record.stdin?.take(data as string | null);
    stream.onClosed = () => {
      console.leave(stream);
      if (stdin && record.status.stdin === 'once') record.stdin?.take(null);
    };
    return { stream };
  }

  private follow(
    record: ContainerRecord,
    stream: Stream,
    console: Console,
    input: Stdin | undefined,
    task: Task,
    command: readonly string[],
  ): void {
    const end = (last: ContainerOutput): void => {
      task.cancel();
      console.end(last);
    };
    const died = (): void => end({ exitCode: KILLED });
    (record.onExit ??= []).push(died);
    stream.onTold = (data) =>
      data && input?.isFull && refuses(this.runtime.options.leniency, 9)
        ? end({ error: TOO_MUCH_INPUT })
        : input?.take(data as string | null);
    stream.onClosed = () => {
      console.leave(stream);
      task.cancel();
    };
    task.onDone = (exitCode) => {
      record.onExit = record.onExit?.filter((callback) => callback !== died);
      const missing = missingCommand(this.runtime, exitCode as number, command);
      end(missing ? { error: missing.error } : { exitCode: exitCode as number });
    };
  }

  private running(id: string): ContainerRecord | undefined {
    const record = this.runtime.store.containers.get(id);
    return record?.process?.running ? record : undefined;
  }
}

const notRunning = (id: string): CriError => ({ error: `container "${id}" is not running`, code: 'NotFound' });
const aboutOf = ({ sandbox: { status } }: ContainerRecord): string => `pods/${status.podNamespace}/${status.podName}`;
