import type { Container, ContainerConfig, CriCall, CriError, ExecResult } from '../../contracts/cri.ts';
import type { ProgramIo, ProgramMain } from '../../contracts/programs.ts';
import { type Process, Future } from '../../engine/index.ts';
import type { LinuxProcess } from '../../linux/index.ts';
import { accountOf } from './accounting.ts';
import { enforceMemoryLimits, enforcePodMemoryLimit, memoryStartError } from './cgroups.ts';
import { Console } from './console.ts';
import { ContainerProcess, specOf, withEnv } from './container-process.ts';
import { GuardedFiles } from './guarded-files.ts';
import { idle } from './idle.ts';
import { withImageFiles } from './image-volumes.ts';
import { listen } from './listening.ts';
import { withMachine } from './machine-root.ts';
import { outlive, outlived } from './outlive.ts';
import { writeNote, flushOutput, writeLine, writeText } from './output.ts';
import { request } from './network.ts';
import type { Images } from './images.ts';
import { callsOf } from './calls.ts';
import { runProbe, syncExtension } from './extension.ts';
import { newRecord } from './new-record.ts';
import { ContainerProcesses } from './processes.ts';
import { lastWordsOf } from './last-words.ts';
import { missingCommand } from './missing-command.ts';
import { reportContainer } from './reading.ts';
import type { Runtime } from './runtime.ts';
import { KILLED } from './sessions.ts';
import { socketsOf } from './sockets.ts';
import { Stdin } from './stdin.ts';
import type { ContainerRecord } from './store.ts';
import { hardwareFiles, identityIn, identitySeenBy, procFiles } from './proc-files.ts';
import { seenFiles, seenProcesses, signalSeen } from './shared-processes.ts';
import { systemFiles } from './system-files.ts';
import { reportLookup } from './lookups.ts';
import { showsNote } from './notes.ts';

/** How long a program runs before it exceeds its memory limit. */
const OOM_AFTER_US = 400_000;

/** Containers and the processes in them. Source: containerd v1.7 pkg/cri/sbserver, in behavior. */
export class Containers {
  readonly runtime: Runtime;
  private readonly images: Images;

  constructor(runtime: Runtime, images: Images) {
    this.runtime = runtime;
    this.images = images;
  }

  *create(sandboxId: string, config: ContainerConfig): Process<Container | CriError> {
    const { runtime } = this;
    const sandbox = runtime.store.sandboxes.get(sandboxId);
    if (!sandbox) return { error: `failed to find sandbox id "${sandboxId}": not found`, code: 'NotFound' };
    const image = this.images.find(config.image, config);
    if (!image) return { error: `failed to get image from containerd "${config.image}": not found`, code: 'NotFound' };
    yield* runtime.work(runtime.durations.create);
    const mounts = config.mounts?.some(({ image }) => image)
      ? yield* withImageFiles(runtime, this.images, sandbox, config)
      : config.mounts;
    if (typeof mounts === 'string') return { error: mounts };
    // The fields are listed explicitly because a spread with this many extra fields is slow.
    const status: Container = {
      name: config.name,
      attempt: config.attempt,
      image: config.image,
      workload: config.workload,
      isMain: config.isMain,
      command: config.command,
      args: config.args,
      ports: config.ports,
      isTask: config.isTask,
      isTyped: config.isTyped,
      env: config.env,
      ownVariables: config.ownVariables,
      memoryLimitBytes: config.memoryLimitBytes,
      cpuLimitMillicores: config.cpuLimitMillicores,
      cpuShare: config.cpuShare,
      podMemoryLimitBytes: config.podMemoryLimitBytes,
      resources: config.resources,
      oomScoreAdj: config.oomScoreAdj,
      mounts,
      stdin: config.stdin,
      tty: config.tty,
      annotations: config.annotations,
      lastWords: config.lastWords,
      readOnlyRootfs: config.readOnlyRootfs,
      workingDir: config.workingDir,
      user: config.user ?? image.user,
      security: config.security,
      target: config.target,
      id: runtime.ids.next(`${sandbox.status.podUid}/${config.name}`),
      sandboxId,
      podUid: sandbox.status.podUid,
      state: 'CONTAINER_CREATED',
      createdAtUs: runtime.nowUs,
      startedAtUs: 0,
      finishedAtUs: 0,
      exitCode: 0,
      reason: '',
      imageId: image.id,
      override: image.override?.variant,
    };
    const spec = specOf(config, sandbox, runtime.options, image.config);
    if (!image.override && runtime.options.loadProgram) yield* runtime.options.loadProgram(spec);
    const program = image.override?.program ?? runtime.options.programs?.(spec) ?? idle;
    const record = newRecord(runtime.store, { status, sandbox, program, config: image.config });
    const startError = this.startErrorOf(record);
    const failure = startError === undefined ? undefined : runtime.flavour.startFailure(startError);
    if (failure && !failure.end) return { error: failure.text };
    runtime.store.addContainer(record);
    runtime.self.touch();
    return program.readsFiles ? { ...status, readsFiles: true } : status;
  }

  *start(id: string): Process<Container | CriError> {
    const { runtime } = this;
    const record = runtime.store.containers.get(id);
    if (!record) return { error: `an error occurred when try to find container "${id}": not found`, code: 'NotFound' };
    yield* runtime.work(runtime.durations.start);
    const startError = this.startErrorOf(record);
    if (startError !== undefined) return this.refuse(record, startError);
    if (record.sandbox.status.state !== 'SANDBOX_READY')
      return { error: `sandbox container "${record.status.sandboxId}" is not running` };
    record.status = { ...record.status, state: 'CONTAINER_RUNNING', startedAtUs: runtime.nowUs };
    record.process = this.launch(record);
    syncExtension(this, record);
    runtime.emit('CONTAINER_STARTED_EVENT', record.status, record.sandbox.status);
    return record.status;
  }

  /** Sends SIGTERM, then SIGKILL after the timeout. Returns when the process has exited. */
  *stop(id: string, timeoutSeconds: number): Process<CriError | null> {
    const record = this.runtime.store.containers.get(id);
    if (!record?.process?.running) return null;
    const { kernel } = this.runtime;
    const ended = new Future<boolean>();
    (record.onExit ??= []).push(() => ended.resolve(true));
    if (timeoutSeconds > 0) {
      kernel.kill(record.process, 'SIGTERM');
      const deadline = this.runtime.self.engine.deadlines.add(timeoutSeconds * 1_000_000, () => ended.resolve(false));
      const inTime = yield* ended.wait();
      deadline.callback = null;
      if (inTime) return null;
    }
    kernel.kill(record.process, 'SIGKILL');
    return null;
  }

  *remove(id: string): Process<CriError | null> {
    const record = this.runtime.store.containers.get(id);
    if (!record) return null;
    if (record.process?.running) yield* this.stop(id, 0);
    this.runtime.store.removeContainer(record);
    this.runtime.self.touch();
    return null;
  }

  *exec(call: CriCall & { method: 'ExecSync' }): Process<ExecResult | CriError> {
    const { containerId: id, command, timeoutSeconds, isTyped } = call;
    const record = this.runtime.store.containers.get(id);
    if (!record?.process?.running) return { error: `container "${id}" is not running`, code: 'NotFound' };
    const lines: string[] = [];
    let stderr = '';
    const io = { ...this.ioOf(record, (line) => lines.push(line)), writeError: (text: string) => (stderr += text) };
    const ended = new Future<number | undefined>();
    const main = isTyped ? record.program.exec(command, io) : runProbe(record, command, io);
    const task = this.runtime.kernel.actor.spawn(main as Process<number>);
    task.onDone = (exitCode) => ended.resolve(exitCode as number);
    const deadline =
      timeoutSeconds > 0
        ? this.runtime.self.engine.deadlines.add(timeoutSeconds * 1_000_000, () => ended.resolve(undefined))
        : undefined;
    // The command is killed with its container. Without a deadline, nothing else would end it.
    const killed = (): void => ended.resolve(KILLED);
    if (!deadline) (record.onExit ??= []).push(killed);
    const exitCode = yield* ended.wait();
    record.onExit = record.onExit?.filter((callback) => callback !== killed);
    if (deadline) deadline.callback = null;
    task.cancel();
    const stdout = lines.map((line) => `${line}\n`).join('');
    const output = (stdout + stderr).replace(/\n$/, '');
    if (exitCode === undefined)
      return {
        error: `failed to exec in container: timeout ${timeoutSeconds}s exceeded: context deadline exceeded`,
        code: 'DeadlineExceeded',
      };
    return missingCommand(this.runtime, exitCode, command) ?? { exitCode, output, stdout, stderr };
  }

  /** Crashes, hangs or resumes the named container of a pod, or all of its containers if `name` is undefined. */
  break(podUid: string, name: string | undefined, how: number | 'hang' | 'resume'): void {
    for (const record of [...this.runtime.store.pod(podUid).containers]) {
      const { process, status } = record;
      if (!process?.running || (name !== undefined && status.name !== name)) continue;
      if (typeof how === 'string') process.hangs = how === 'hang';
      else this.runtime.kernel.crash(process, how);
      if (typeof how === 'string') reportContainer(this.runtime, record);
      process.notifyWatchers();
    }
  }

  /** Catches up on exits and changed extensions, and launches restored containers' processes. */
  recover(): void {
    for (const record of this.runtime.store.containers.values()) {
      if (record.status.state !== 'CONTAINER_RUNNING') continue;
      if (!record.process) record.process = this.launch(record);
      else if (!record.process.running) this.exited(record);
      syncExtension(this, record);
    }
  }

  private startErrorOf(record: ContainerRecord): string | undefined {
    const { checkCommand, startError } = record.program;
    const tooSmall = memoryStartError(this.runtime, record.status.memoryLimitBytes);
    if (tooSmall) return tooSmall;
    if (!checkCommand) return startError;
    // The check uses a copy, so that the container's files and their times date from its start.
    return checkCommand(this.ioOf({ ...record }, () => {}));
  }

  private refuse(record: ContainerRecord, reason: string): CriError {
    const { runtime } = this;
    const { text, end } = runtime.flavour.startFailure(reason);
    record.status = {
      ...record.status,
      state: 'CONTAINER_EXITED',
      startedAtUs: 0,
      finishedAtUs: runtime.nowUs,
      ...end,
      message: text,
    };
    reportContainer(runtime, record);
    runtime.emit('CONTAINER_STOPPED_EVENT', record.status, record.sandbox.status);
    return { error: text };
  }

  private launch(record: ContainerRecord): LinuxProcess {
    const { program, status } = record;
    const { runtime } = this;
    const process = runtime.kernel.start(new ContainerProcess(this, record), status.startedAtUs);
    if (status.memoryLimitBytes > 0 && program.memoryBytes > status.memoryLimitBytes)
      runtime.kernel.actor.spawn(this.outgrow(process));
    else if (status.podMemoryLimitBytes) runtime.kernel.actor.spawn(this.outgrowPod(record));
    reportContainer(runtime, record);
    return process;
  }

  /** Has the kernel OOM-kill a process that grows past its cgroup limit during startup. */
  private *outgrow(process: LinuxProcess): Process<void> {
    yield OOM_AFTER_US;
    this.runtime.kernel.oomKill(process);
  }

  private *outgrowPod(record: ContainerRecord): Process<void> {
    yield OOM_AFTER_US;
    enforcePodMemoryLimit(this.runtime, record);
  }

  /** Returns the console that receives the main process's output in addition to the log. */
  consoleOf(record: ContainerRecord): Console {
    return (record.console ??= new Console(
      record.status.tty === true,
      `pods/${record.sandbox.status.podNamespace}/${record.sandbox.status.podName}`,
    ));
  }

  mainIo(record: ContainerRecord, process: LinuxProcess): ProgramIo {
    const { runtime } = this;
    const io = this.ioOf(record, (line) => writeLine(runtime, record, line), process);
    const { stdin, tty, isTyped } = record.status;
    if (stdin !== undefined) record.stdin = new Stdin(tty === true, (text) => record.console?.echo(text));
    const write = (text: string): void => writeText(runtime, record, text);
    const writeError = (text: string): void => writeText(runtime, record, text, !tty);
    return Object.assign(io, { stdin: record.stdin, write, writeError, isTyped });
  }

  filesOf(record: ContainerRecord): GuardedFiles {
    return (record.files ??= new GuardedFiles(
      withMachine(record, this.runtime),
      new Map<string, string | (() => string)>([
        ...(record.program.files ?? []),
        ...procFiles(record),
        ...hardwareFiles(this.runtime, record),
        ...systemFiles(record.sandbox.status),
        ...(record.config?.files ?? []),
      ]),
      this.runtime.store.disk,
      () => enforceMemoryLimits(this.runtime, record),
      () => this.runtime.nowUs,
      () => identityIn(record, (path) => this.filesOf(record).read(path)),
      () => this.runtime.self.touch(),
      this.runtime.options.leniency,
    ).withImage(record.config));
  }

  private processesOf(record: ContainerRecord): ContainerProcesses {
    return (record.processes ??= new ContainerProcesses(this.runtime.kernel, record.process, record.program.words));
  }

  /** Builds the I/O interface for commands that run in a container. */
  ioOf(record: ContainerRecord, print: (line: string) => void, process?: LinuxProcess): ProgramIo {
    const { runtime } = this;
    const { engine } = runtime.self;
    const { kernel } = runtime;
    const take = (error: unknown): void => outlive(runtime, record, error);
    const io: ProgramIo = {
      spec: withEnv(specOf(record.status, record.sandbox, runtime.options, record.config), record.program.env),
      files: seenFiles(record, this.runtime.store, (one) => this.filesOf(one)),
      processes: {
        start: (command, main, ended) => this.processesOf(record).start(command, outlived(main, take), ended),
        enter: (command) => this.processesOf(record).enter(command),
        list: () => seenProcesses(record, runtime, (one) => this.processesOf(one)),
        signal: (pid, signal) => signalSeen(record, runtime.store, (one) => this.processesOf(one), pid, signal),
        rename: (title) => this.processesOf(record).rename(title),
      },
      ...accountOf(runtime, record, process !== undefined),
      ...(process
        ? { noteHost: (note) => callsOf(runtime, record)?.note(note) }
        : { firstPrint: (line: string) => writeLine(runtime, record, line) }),
      noteLookup: (note, count) => reportLookup(runtime, record, { ...note, isCommand: !process }, count),
      onTerminate: (what) => {
        if (process) process.onTerminate = what;
      },
      nowUs: () => engine.nowUs,
      print,
      note: (line) => void (showsNote(runtime, record, line) && writeNote(runtime, record, line)),
      random: (bound) => engine.random.stream(`${runtime.self.id}/programs`).int(bound),
      request: (ip, port, protocol, path, timeoutUs, secure, headers) =>
        request(
          runtime,
          record,
          { ip, port, protocol, path, ...(secure ? { secure } : {}), ...headers },
          timeoutUs,
          process === undefined,
        ),
      listen: (server) => listen(runtime, record, server),
      isFirst: process !== undefined,
      startedAtUs: record.status.startedAtUs,
      ip: record.sandbox.status.ip || runtime.kernel.host.address,
      why: (reason, params) =>
        runtime.kernel.actor.why(
          reason,
          `pods/${record.sandbox.status.podNamespace}/${record.sandbox.status.podName}`,
          params,
        ),
      tables: (tool) => (record.sandbox.status.hostNetwork ? runtime.kernel.netfilter.print(tool) : ''),
      sockets: () => socketsOf(runtime, record),
      user: record.status.user ?? 'root',
      identity: () => identitySeenBy(runtime, this.filesOf(record).identity()),
      outlive: take,
      kubectl: (call) => runtime.options.kubectl!(kernel.actor, io, call) as ProgramMain,
    };
    return io;
  }

  /** Called by the kernel when the container's process exits. */
  onExit(record: ContainerRecord): void {
    const { self } = this.runtime;
    flushOutput(this.runtime, record);
    // The shim notifies containerd if it's running. Otherwise `recover` detects the exit later.
    if (self.state === 'running') this.exited(record);
    else if (self.alive) self.spawn(this.reap(record));
    // Attached clients learn that the process exited, but not its exit code.
    record.console?.end({ exitCode: 0 });
    record.processes?.end();
    record.processes = undefined;
    const waiting = record.onExit;
    record.onExit = undefined;
    for (const callback of waiting ?? []) callback();
  }

  /** Handles the exit once a frozen containerd resumes. */
  private *reap(record: ContainerRecord): Process<void> {
    this.exited(record);
  }

  private exited(record: ContainerRecord): void {
    const process = record.process!;
    const exitCode = process.exitCode!;
    const reason = process.oomKilled ? 'OOMKilled' : exitCode === 0 ? 'Completed' : 'Error';
    record.status = { ...record.status, state: 'CONTAINER_EXITED', exitCode, reason, finishedAtUs: process.exitedAtUs };
    const message = lastWordsOf(record);
    if (message !== '') record.status = { ...record.status, message };
    reportContainer(this.runtime, record);
    this.runtime.kernel.reap(process);
    this.runtime.emit('CONTAINER_STOPPED_EVENT', record.status, record.sandbox.status);
  }
}
