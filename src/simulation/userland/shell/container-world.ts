import { refuses } from '../../contracts/leniency.ts';
import type { ProgramIo, ProgramWait, ProgramMain } from '../../contracts/programs.ts';
import { Future, type Process } from '../../engine/index.ts';
import type { ContainerCall, ContainerTool, Tool, ToolCall } from '../tools/call.ts';
import { BINARY, systemOf } from '../tools/systems.ts';
import { permitted } from './permissions.ts';
import { withPrograms } from './program-files.ts';
import type { Output } from './streams.ts';
import { type Files, type Job, type ProcessLine, type World } from './world.ts';
import { catalogName } from '../images/contents.ts';

/**
 * The most text that a container's shells really store. Beyond it, reported memory grows until the container is
 * OOM-killed.
 */
const MOST_BYTES = 8 * 1_048_576;
const GROWTH_BYTES = 64 * 1_048_576;
const GROWTH_US = 40_000;
/** Images whose tools are GNU's. The others have busybox's. */
const gnuImages =
  /(^|\/)(ubuntu|debian|centos|fedora|rockylinux|almalinux|amazonlinux|nginx|httpd|mysql|mariadb|postgres|redis|mongo|python|node|golang|openjdk|php|perl|ruby|wordpress|jessie-dnsutils)(:(?!.*alpine)|@|$)/;

/** A program name that no image has. */
const ANY = 'any-program-at-all';

type ToolOf = (name: string, image: string, isInstalled: boolean) => ContainerTool | undefined;

/** The World implementation for shells in a container. */
export class ContainerWorld implements World {
  readonly isGnu: boolean;
  readonly files: Files;
  interact: World['interact'];
  private io: ProgramIo;
  private readonly toolOf: ToolOf;
  private readonly out: Output;
  private readonly image: string;

  constructor(io: ProgramIo, toolOf: ToolOf, out: Output) {
    this.io = io;
    this.toolOf = toolOf;
    this.out = out;
    this.image = catalogName(io.spec);
    this.files = io.spec.leniency?.ignoresFileOwners ? io.files : withPrograms(permitted(io), this.image);
    this.isGnu = gnuImages.test(this.image);
  }

  get leniency(): World['leniency'] {
    return this.io.spec.leniency;
  }

  get stdin(): World['stdin'] {
    return this.io.stdin?.tty && !this.leniency?.ignoresInterrupts ? this.io.stdin : undefined;
  }

  get hostname(): string {
    return this.io.spec.podName;
  }

  get user(): string {
    return this.io.user === '0' ? 'root' : this.io.user;
  }

  /** Programs that start from now on are run by a person. Before revision 9, they aren't told. */
  markTyped(): void {
    if (refuses(this.leniency, 9)) this.io = { ...this.io, isTyped: true };
  }

  nowUs(): number {
    return this.io.nowUs();
  }

  random(bound: number): number {
    return this.io.random(bound);
  }

  find(name: string): Tool | undefined {
    // A script that a user wrote at this path takes precedence over the built-in tool.
    const text = this.io.files.read(name.startsWith('/') ? name : `/usr/bin/${name}`);
    const isInstalled = text?.startsWith(BINARY) === true;
    if (name.startsWith('/') && text !== undefined && !isInstalled) return undefined;
    const tool = this.toolOf(name, this.image, isInstalled);
    return tool && ((call) => this.run(tool, call));
  }

  assumes(path: string): boolean {
    const holdsAnything = this.toolOf(ANY, this.image, false) !== undefined;
    return holdsAnything && this.files.read(path) === undefined && this.io.files.makeDirectory(path) === undefined;
  }

  private *run(tool: ContainerTool, call: ToolCall): Process<number> {
    // Only a program that runs in place of the first process receives the container's signals.
    const io = call.shell.isTop && !call.shell.traps.has('TERM') ? this.io : { ...this.io, onTerminate: () => {} };
    // A program that replaces the first process keeps its PID.
    const isFirst = this.io.isFirst && call.shell.isReplaced;
    const leave = isFirst ? (): void => {} : this.io.processes.enter(call.words.join(' '));
    try {
      return yield* tool(Object.assign(call, { io }) satisfies ContainerCall);
    } finally {
      leave();
    }
  }

  spawn(command: string, process: Process<number>): Job {
    const done = new Future<number>();
    const { pid, stop } = this.io.processes.start(command, process as ProgramMain, (code) => done.resolve(code));
    return { pid, done, stop };
  }

  processes(): readonly ProcessLine[] {
    const { user } = this;
    return this.io.processes.list().map((one) => ({ ...one, user }));
  }

  signal(pid: number, signal: string): boolean {
    return this.io.processes.signal(pid, signal);
  }

  *hold(bytes: number): Process<void> {
    this.io.useMemory(bytes);
    // If the process was OOM-killed, it never resumes from this yield.
    yield 0;
    for (let more = bytes; more > MOST_BYTES; more += GROWTH_BYTES) {
      this.io.useMemory(more);
      yield GROWTH_US;
    }
  }

  outlive(error: unknown): void {
    this.io.outlive(error);
  }

  work(us: number): ProgramWait {
    return this.io.spec.leniency?.ignoresCgroups ? this.io.work(us) : this.io.compute(us);
  }

  changedAtUs(path: string): number {
    return this.io.files.changedAtUs?.(path) ?? 0;
  }

  can(capability: string): boolean {
    return this.io.identity().capabilities.has(capability);
  }

  knowsAccounts(): boolean {
    return systemOf(this.image) !== undefined;
  }

  firstOutput(path: string): Output | undefined {
    return /^\/proc\/1\/fd\/[12]$/.test(path) ? this.out : undefined;
  }

  onTerminate(heard: (() => void) | undefined): void {
    this.io.onTerminate(heard && { exitCode: 143, afterUs: Infinity, heard });
  }
}
