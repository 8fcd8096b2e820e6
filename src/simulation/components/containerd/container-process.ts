import type { ContainerConfig } from '../../contracts/cri.ts';
import type { PacketRequest, ProgramSpec } from '../../contracts/programs.ts';
import type { ImageConfig } from '../../contracts/registry.ts';
import type { Process } from '../../engine/index.ts';
import type { LinuxProcess, ProcessOptions } from '../../linux/index.ts';
import type { Containers } from './containers.ts';
import { runDaemon } from './daemon.ts';
import { answer, listensOn } from './listening.ts';
import { networkOf } from './network.ts';
import type { ContainerdOptions } from './options.ts';
import type { ContainerRecord, SandboxRecord } from './store.ts';
import { hostnameOf } from './system-files.ts';
import { runExtended } from './extension.ts';
import { serverNotes } from './notes.ts';

/** The kernel's view of a container's main process. It's kept small because every container has one. */
export class ContainerProcess implements ProcessOptions {
  private readonly containers: Containers;
  private readonly record: ContainerRecord;

  constructor(containers: Containers, record: ContainerRecord) {
    this.containers = containers;
    this.record = record;
  }

  get command(): string {
    const { command, args, image } = this.record.status;
    return [...command, ...args].join(' ') || image;
  }

  get cgroup(): string {
    const { podUid, id } = this.record.status;
    return `/kubepods/pod${podUid}/${id}`;
  }

  get namespace(): string {
    return networkOf(this.record);
  }

  get main(): ProcessOptions['main'] {
    const { daemon } = this.record.program;
    if (daemon !== undefined)
      return (own) => runDaemon(this.containers.runtime, daemon, this.record, this.containers.mainIo(this.record, own));
    const { main } = this.record.program;
    return (
      main &&
      ((own) =>
        runExtended(this.containers.runtime, this.record, this.containers.mainIo(this.record, own)) as Process<number>)
    );
  }

  get onTerminate(): ProcessOptions['onTerminate'] {
    return this.record.program.onTerminate;
  }

  get passesProbesAfterUs(): number | undefined {
    return this.record.program.passesProbesAfterUs;
  }

  get notes(): readonly string[] {
    return serverNotes(this.containers.runtime, this.record);
  }

  listens(port: number, packet?: unknown): boolean {
    return listensOn(this.containers.runtime, this.record, port, packet as PacketRequest | undefined);
  }

  get cpuMillicores(): number {
    return this.record.program.cpuMillicores;
  }

  get memoryBytes(): number {
    return this.record.program.memoryBytes;
  }

  get oomScoreAdj(): number {
    return this.record.status.oomScoreAdj ?? 0;
  }

  get cpuLimitMillicores(): number {
    return this.record.status.cpuLimitMillicores;
  }

  get cpuShare(): ProcessOptions['cpuShare'] {
    return this.record.status.cpuShare;
  }

  get memoryLimitBytes(): number {
    return this.containers.runtime.options.leniency?.ignoresCgroups ? 0 : this.record.status.memoryLimitBytes;
  }

  answer(packet: unknown, own: LinuxProcess): unknown {
    const { record, containers } = this;
    if (record.program.pretends) record.pretended ??= record.program.pretends(containers.ioOf(record, () => {}));
    return answer(this.containers.runtime, this.record, packet as PacketRequest, own);
  }

  onExit(): void {
    this.containers.onExit(this.record);
  }
}

/** Builds the spec of the program to run. A user-built image supplies whatever the pod doesn't specify. */
export function specOf(
  { image, command, args, env, annotations, ports, isTask, workingDir }: ContainerConfig,
  sandbox: SandboxRecord,
  { instant = false, leniency }: Pick<ContainerdOptions, 'instant' | 'leniency'>,
  built?: ImageConfig,
): ProgramSpec {
  const common = {
    annotations,
    podName: hostnameOf(sandbox.status),
    podNamespace: sandbox.status.podNamespace,
    objectName: sandbox.status.podName,
    hollow: instant,
    leniency,
    containerPorts: ports,
    isTask,
    workingDir: workingDir ?? built?.workingDir,
  };
  if (!built) return { image, command, args, env, ...common };
  const own = command.length > 0 ? command : built.entrypoint;
  const rest = args.length > 0 || command.length > 0 ? args : built.cmd;
  const words = [...own, ...rest];
  const keepsEntrypoint = own.length + built.cmd.length === 0 && !leniency?.guessesImageContents;
  return {
    image: built.base,
    command: keepsEntrypoint ? [] : words.slice(0, 1),
    args: keepsEntrypoint ? args : words.slice(1),
    env: [...built.env.filter(({ name }) => !env.some((one) => one.name === name)), ...env],
    ...common,
  };
}

/** Adds the image's environment variables first. The pod's variables override them. */
export const withEnv = (spec: ProgramSpec, env: ProgramSpec['env'] | undefined): ProgramSpec =>
  env ? { ...spec, env: [...env.filter(({ name }) => !spec.env.some((own) => own.name === name)), ...spec.env] } : spec;
