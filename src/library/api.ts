// The types of `import … from 'kubeglass'`. This file imports nothing, because the package ships it as it is.

/** A cluster and what happens in it. The manual lists all fields under Scenarios (docs/SCENARIOS.md). */
export interface Scenario {
  /** The number of worker nodes, named `node-1`, `node-2` and so on, or a list of node groups. Default: 3. */
  readonly nodes?: number | readonly object[];
  readonly zones?: readonly string[];
  /** From `'1.32'` to `'1.37'`. Default: `'1.37'`, or `'1.32'` for the text of a scenario file. */
  readonly kubernetesVersion?: string;
  /** Whether CoreDNS runs. Default: `'control-plane'`, which runs it there, or `false` for text. */
  readonly dns?: boolean | string;
  /** Default: `'policy'`, which enforces NetworkPolicies, or `'bridge'`, which ignores them, for text. */
  readonly networkPlugin?: string;
  /** The same seed and the same calls give the same results. Default: `kubeglass`. */
  readonly seed?: string | number;
  /** What applications cost, need and call. The manual lists the fields under Container images (docs/IMAGES.md). */
  readonly behaviors?: readonly object[];
  /** YAML to apply once the nodes are Ready. */
  readonly manifests?: string;
  readonly [field: string]: unknown;
}

/** Everything that reproduces a cluster, as plain JSON. The page saves and opens the same format. */
export interface Session {
  readonly version: 1;
  readonly seed: string;
  /** The revision of the simulation's rules that the session replays under. */
  readonly revision?: number;
  readonly topology: object;
  readonly commands: readonly { readonly atUs: number; readonly command: object; readonly exitCode?: number }[];
  /** The virtual time since the cluster started, in microseconds. */
  readonly playheadUs: number;
}

export interface RunResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

export interface RunOptions {
  /** The virtual time after which the command is interrupted, with exit code 124. Default: `10m`. */
  readonly timeout?: string;
}

/** The manual lists the target and the effect of each one under Faults (docs/SCRIPTING.md). */
export type Fault =
  | 'power-off'
  | 'shutdown'
  | 'power-on'
  | 'add-node'
  | 'delete-machine'
  | 'freeze'
  | 'thaw'
  | 'crash'
  | 'restart'
  | 'stop'
  | 'start'
  | 'cut'
  | 'heal'
  | 'slow'
  | 'drop'
  | 'crash-container'
  | 'hang-container'
  | 'resume-container'
  | 'fill-disk'
  | 'fill-memory'
  | 'set-controllers'
  | 'write-manifest'
  | 'remove-manifest'
  | 'set-quota';

export interface FaultOptions {
  /** For `cut`, `heal` and `slow`: the other end of the link. */
  readonly peer?: string;
  /** For `slow`: the added latency. */
  readonly extraMs?: number;
  /** For `crash-container`. Default: 137. */
  readonly exitCode?: number;
  /** For `fill-disk` and `fill-memory`. Default: 95. */
  readonly percent?: number;
  /** For `set-controllers`: the value of `--controllers`. */
  readonly controllers?: string;
  /** For `stop` and `set-controllers`: whoever opens the session in the page does the work of what is turned off. */
  readonly takeOver?: boolean;
  /** For `write-manifest` and `remove-manifest`: the static pod's file name. Default: `pod.yaml`. */
  readonly file?: string;
  /** For `write-manifest`: the static pod. */
  readonly manifest?: string;
  /** For `set-quota`. */
  readonly limit?: number;
}

/** A simulated cluster. Its clock moves only during `run` and `advance`, and there is nothing to close. */
export interface Cluster {
  /**
   * How the replay of a saved session differs from the original, as lines of text: the first command that ended
   * differently, then the objects whose status differs. Empty if nothing differs.
   */
  readonly differences: readonly string[];
  /** Runs a command line or a script in a new shell. A command that fails resolves with its exit code. */
  run(command: string, options?: RunOptions): Promise<RunResult>;
  /** Injects a fault, or repairs one. Rejects if the target doesn't exist. */
  fault(fault: Fault, target: string | readonly string[], options?: FaultOptions): Promise<void>;
  /** Lets virtual time pass, such as `500ms`, `30s`, `6m` or `1h30m`. */
  advance(duration: string): Promise<void>;
  /** The session so far, with the slides and branches that it was opened with. `createCluster` and the page open it. */
  session(): Session;
  /**
   * A URL that opens the cluster, without slides, in the page at `page`. Default: where `npx kubeglass` serves it.
   * Throws if the session has a Secret or a password, unless `includeSecrets` is true.
   */
  link(page?: string, options?: { readonly includeSecrets?: boolean }): string;
}

/**
 * Starts a cluster from a scenario or a saved session, given as an object or as YAML or JSON text. Rejects with an error
 * that names the field if the input is invalid.
 */
export declare function createCluster(source?: Scenario | Session | string): Promise<Cluster>;
