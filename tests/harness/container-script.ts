import type { ProgramIo, ProgramMain } from '../../src/simulation/contracts/programs.ts';
import { GuardedFiles } from '../../src/simulation/components/containerd/guarded-files.ts';
import { ContainerProcesses } from '../../src/simulation/components/containerd/processes.ts';
import { Engine, Machine, type Process } from '../../src/simulation/engine/index.ts';
import { diskOf, identityOf, kernelOf } from '../../src/simulation/linux/index.ts';
import { runInContainer } from '../../src/simulation/userland/shell/container-shell.ts';

export interface ScriptOptions {
  readonly image?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** The time limit in virtual seconds. */
  readonly limitS?: number;
  /** When to send SIGTERM, in virtual seconds. */
  readonly terminateAtS?: number;
  /** The working directory. Defaults to `/`. */
  readonly folder?: string;
  readonly files?: Readonly<Record<string, string>>;
}

export interface ScriptResult {
  /** The exit code, or -1 if the program was still running. */
  readonly code: number;
  readonly out: string;
  readonly seconds: number;
  /** The peak memory usage that the program reported. */
  readonly memoryBytes: number;
  readonly files: GuardedFiles;
}

/** Runs a command in an isolated container. There is no cluster, and only 10.0.0.2:80 is reachable on the network. */
export function runWords(words: readonly string[], options: ScriptOptions = {}): ScriptResult {
  const engine = new Engine({ seed: 'script' });
  const machine = new Machine('node', 'a');
  const kernel = kernelOf(engine, machine);
  const now = (): number => engine.nowUs;
  const files = new GuardedFiles(
    {},
    new Map([['/etc/hostname', 'web-0\n'], ...Object.entries(options.files ?? {})]),
    diskOf(machine),
    () => {},
    now,
    () => identityOf({ user: 'root' }, '', ''),
    () => {},
  );
  const processes = new ContainerProcesses(kernel, undefined);
  const lines: string[] = [];
  let code = -1;
  let memoryBytes = 0;
  let heard: (() => void) | undefined;
  const env = Object.entries(options.env ?? {}).map(([name, value]) => ({ name, value }));
  const spec = {
    image: options.image ?? 'busybox',
    command: [],
    args: [],
    env,
    annotations: {},
    podName: 'web-0',
    hollow: false,
    workingDir: options.folder,
  };
  const io: ProgramIo = {
    spec,
    files,
    processes,
    work: (us) => us,
    onTerminate: (what) => (heard = what?.heard),
    note: (line) => io.print(line),
    nowUs: now,
    print: (line) => lines.push(line),
    random: (bound) => engine.random.stream('script').int(bound),
    *request(ip, port, _protocol, path, timeoutUs): ReturnType<ProgramIo['request']> {
      if (ip !== '10.0.0.2') return (yield timeoutUs, { outcome: 'timeout' });
      if (port !== 80) return { outcome: 'refused' };
      return { outcome: 'open', http: path === '/' ? { status: 200, body: 'hello\n' } : { status: 404, body: '' } };
    },
    listen: () => () => {},
    isFirst: true,
    startedAtUs: 0,
    identity: () => files.identity(),
    ip: '10.0.0.1',
    tables: () => '',
    why: () => {},
    user: 'root',
    sockets: () => [],
    *kubectl() {
      return 1;
    },
    outlive: (error) => void engine.outlive(error),
    compute: (cpuUs) => cpuUs,
    allocate: () => io.useMemory,
    useMemory: (bytes) => (memoryBytes = Math.max(memoryBytes, bytes)),
  };
  const task = kernel.actor.spawn(runInContainer(io, words) as ProgramMain as Process<number>);
  task.onDone = (result) => (code = result as number);
  if (options.terminateAtS !== undefined) engine.after(options.terminateAtS * 1_000_000, () => heard?.());
  const end = (options.limitS ?? 3_600) * 1_000_000;
  engine.runUntil(end, undefined, () => code >= 0);
  return {
    code,
    out: lines.map((line) => `${line}\n`).join(''),
    seconds: engine.nowUs / 1_000_000,
    memoryBytes,
    files,
  };
}

export const runScript = (script: string, options: ScriptOptions = {}): ScriptResult =>
  runWords([options.image?.startsWith('bash') ? 'bash' : 'sh', '-c', script], options);
