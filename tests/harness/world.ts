import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Cluster } from '../../src/simulation/cluster/cluster.ts';
import type { CommandResult, SimulationCommand } from '../../src/protocol/commands/commands.ts';
import { workers, type Topology } from '../../src/protocol/scenarios/topology.ts';
import type { KubeObject } from '../../src/simulation/apimachinery/meta.ts';
import { withDeterminismGuard } from './determinism-guard.ts';

const SECOND = 1_000_000;
/** The timeout for one command, in virtual time. */
const PATIENCE_US = 900 * SECOND;

/** The cluster that a transcript runs against. It's created by `topology`, or by the first command that needs it. */
export class World {
  /** Called for every object that is written. */
  onWrite: ((object: KubeObject, nowUs: number) => void) | undefined;
  private made: Cluster | undefined;
  private readonly folder: string;

  /** `folder` holds the manifests that `-f` names. */
  constructor(folder: string) {
    this.folder = folder;
  }

  get cluster(): Cluster {
    return (this.made ??= this.create(workers({ count: 3 }), 'page'));
  }

  /** Creates a cluster and runs it until the nodes are Ready and leader election has finished. */
  create(topology: Topology, seed: string): Cluster {
    this.made = withDeterminismGuard(() => Cluster.create({ seed, topology, freeze: true }));
    this.made.onCommit(({ type, kv }, _span, nowUs) => {
      if (type === 'put' && kv.key.startsWith('/registry/')) this.onWrite?.(kv.value as KubeObject, nowUs);
    });
    this.advance(30 * SECOND);
    return this.made;
  }

  advance(durationUs: number): void {
    const { cluster } = this;
    withDeterminismGuard(() => cluster.runUntil(cluster.nowUs + durationUs));
  }

  /** Executes a command and advances the clock until it returns a result. */
  execute(command: SimulationCommand): CommandResult {
    const { cluster } = this;
    return withDeterminismGuard(() => {
      let result: CommandResult | undefined;
      cluster.execute(command, (answer) => (result = answer));
      if (!result) cluster.runUntil(cluster.nowUs + PATIENCE_US, Infinity, () => result !== undefined);
      if (!result) throw new Error(`no answer within ${PATIENCE_US / SECOND} s of virtual time`);
      return result;
    });
  }

  /** Returns the standard output of a kubectl command line. Throws with its standard error if it fails. */
  printed(line: string, stdin?: string): string {
    const { exitCode, stdout, stderr } = this.execute({ type: 'kubectl', line, stdin });
    if (exitCode !== 0) throw new Error(`${line}: ${stderr}`);
    return stdout;
  }

  /** Reads a file from the manifest folder. Returns undefined if it doesn't exist. */
  file(path: string): string | undefined {
    const full = join(this.folder, path);
    return existsSync(full) ? readFileSync(full, 'utf8') : undefined;
  }
}
