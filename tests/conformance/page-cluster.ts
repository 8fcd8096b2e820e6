import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { workers } from '../../src/protocol/scenarios/topology.ts';
import { Cluster } from '../../src/simulation/cluster/cluster.ts';
import { Client } from '../../src/simulation/client-go/index.ts';
import { type KubectlResult, type OutputStream, runKubectl } from '../../src/simulation/components/kubectl/index.ts';
import type { KubernetesVersion } from '../../src/simulation/versions/index.ts';

const SECOND = 1_000_000;
const COMMAND_US = 150_000;

/** A command that runs in virtual time. */
export interface Running {
  exitCode: number | undefined;
  /** The command runs until it's stopped, as a watch does. */
  readonly endless: boolean;
  readonly deadlineUs: number;
}

function writeFileIn(path: string, text: string): undefined {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

/**
 * The cluster for a golden transcript: hollow nodes numbered from node-0, no control plane Node, and a new namespace.
 */
export class PageCluster {
  readonly cluster: Cluster;
  private readonly namespace: string;

  constructor(nodes: number, namespace: string, kubernetesVersion?: KubernetesVersion) {
    this.namespace = namespace;
    this.cluster = Cluster.create({
      seed: 'golden',
      topology: workers({ count: nodes, firstIndex: 0, hollow: true, controlPlaneNode: false, kubernetesVersion }),
      freeze: true,
    });
    this.advance(20 * SECOND);
    this.now(['create', 'namespace', namespace]);
    this.advance(5 * SECOND);
  }

  get nowUs(): number {
    return this.cluster.nowUs;
  }

  advance(us: number): void {
    this.cluster.runUntil(this.nowUs + us);
  }

  /** Starts a kubectl command line in the folder `cwd`. `onOutput` receives its output. */
  start(
    argv: readonly string[],
    cwd: string,
    stdin: string | undefined,
    timeoutSeconds: number,
    onOutput: (stream: OutputStream, text: string) => void,
    edit?: (text: string) => string,
    kubeconfig?: string,
  ): Running {
    // Typing a command and starting a process take time, so no two commands run at the same instant.
    this.advance(COMMAND_US);
    const { kubectl, apiserver } = this.cluster.assembly;
    kubectl.start();
    const clientFor = (user: string): Client =>
      new Client(kubectl, () => apiserver, { user, userAgent: 'kubectl', qps: -1 });
    const running: Running = {
      exitCode: undefined,
      endless: isWatch(argv),
      deadlineUs: timeoutSeconds > 0 ? this.nowUs + timeoutSeconds * SECOND : Infinity,
    };
    const context = {
      client: clientFor('kubernetes-admin'),
      ...(kubeconfig === undefined ? { namespace: this.namespace } : { kubeconfig }),
      onOutput,
      absolutePath: (path: string) => resolve(cwd, path),
      readFile: (path: string) => readText(resolve(cwd, path)),
      listFiles: (path: string) => listFolder(resolve(cwd, path)),
      writeFile: (path: string, text: string) => writeFileIn(resolve(cwd, path), text),
      edit,
    };
    kubectl.spawn(runKubectl(context, argv, stdin), 0).onDone = (result) =>
      (running.exitCode = (result as KubectlResult).exitCode);
    this.cluster.runUntil(this.nowUs);
    return running;
  }

  /** Runs a command to completion and returns its exit code and output. */
  now(argv: readonly string[]): { exitCode: number; output: string } {
    let output = '';
    const running = this.start(argv, '/', undefined, 0, (_stream, text) => (output += text));
    this.cluster.runUntil(this.nowUs + 600 * SECOND, Infinity, () => running.exitCode !== undefined);
    return { exitCode: running.exitCode ?? 124, output };
  }

  /** Advances until only heartbeats have been written for three seconds. */
  settle(): void {
    const startUs = this.nowUs;
    for (let quietUs = 0; quietUs < 3 * SECOND;) {
      if (this.nowUs - startUs > 120 * SECOND) throw new Error('not settled after 120s');
      const { trace } = this.cluster.engine;
      const from = trace.next;
      this.advance(SECOND);
      const busy = trace
        .range(from, trace.next)
        .some(
          (span) =>
            !('from' in span) && span.kind === 'commit' && !/^\/registry\/(leases|minions|events)\//.test(span.about),
        );
      quietUs = busy ? 0 : quietUs + SECOND;
    }
  }

  fault(fault: string, target: string): void {
    this.cluster.execute({ type: 'fault', fault: fault as 'power-off', target }, ({ exitCode, stderr }) => {
      if (exitCode !== 0) throw new Error(stderr);
    });
  }
}

/** Returns a function that runs KUBE_EDITOR on a text, through a file in `folder`. Undefined if there is no editor. */
export function editWith(editor: string | undefined, folder: string): ((text: string) => string) | undefined {
  if (editor === undefined) return undefined;
  return (text) => {
    const file = join(folder, 'edited.yaml');
    writeFileSync(file, text);
    spawnSync('sh', ['-c', `${editor} ${file}`]);
    return readFileSync(file, 'utf8');
  };
}

const isWatch = (argv: readonly string[]): boolean =>
  argv[0] === 'get' && argv.some((word) => word === '-w' || word.startsWith('--watch'));

/** Reads a file. If it isn't valid UTF-8, each non-ASCII byte becomes a code unit from U+DC80 to U+DCFF. */
function readText(path: string): string | undefined {
  if (!existsSync(path) || statSync(path).isDirectory()) return undefined;
  const bytes = readFileSync(path);
  const text = bytes.toString('utf8');
  if (Buffer.from(text, 'utf8').equals(bytes)) return text;
  return [...bytes].map((byte) => String.fromCharCode(byte < 0x80 ? byte : 0xdc00 + byte)).join('');
}

const listFolder = (path: string): readonly string[] | undefined =>
  existsSync(path) && statSync(path).isDirectory() ? readdirSync(path).sort() : undefined;
