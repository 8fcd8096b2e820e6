import type { CommandResult, LoggedCommand, SessionFile, SimulationCommand } from '../../../protocol/index.ts';
import type { KubeObject } from '../../../simulation/apimachinery/meta.ts';
import { Cluster } from '../../../simulation/cluster/cluster.ts';
import { Keys } from '../../../simulation/cluster/observe/keys.ts';
import type { NodeObject } from '../../../simulation/components/kube-controller-manager/node-conditions.ts';
import type { PodObject } from '../../../simulation/components/kube-controller-manager/pod-state.ts';

export const SECOND_US = 1_000_000;

/** `object` is undefined after a deletion. */
type ChangeListener<T = KubeObject> = (key: string, object: T | undefined) => void;

/**
 * A copy of a session's cluster to try something in. It runs exactly as a `Run` of the same log does, but has no
 * observer. Every lazy module of the simulation must be loaded first, as `preload.ts` does.
 */
export class Trial {
  readonly cluster: Cluster;
  /** The commands that were executed after the session's playhead. */
  readonly log: LoggedCommand[] = [];
  private readonly listeners = new Map<string, ChangeListener[]>();

  /** Replays the session up to its playhead. */
  constructor({ seed, naming, topology, commands, playheadUs }: SessionFile) {
    this.cluster = Cluster.create({ seed, naming, topology });
    for (const { atUs, command } of commands) {
      if (atUs > playheadUs) continue;
      this.cluster.runUntil(atUs);
      this.cluster.execute(command);
    }
    this.cluster.runUntil(playheadUs);
    const keys = new Keys();
    this.cluster.onCommit(({ type, kv }) => {
      const found = keys.fromEtcd(kv.key);
      for (const listener of (found && this.listeners.get(found.resource)) ?? [])
        listener(found!.key, type === 'put' ? (kv.value as KubeObject) : undefined);
    });
  }

  get nowUs(): number {
    return this.cluster.nowUs;
  }

  pods(): PodObject[] {
    return this.cluster.objects('pods') as PodObject[];
  }

  nodes(): NodeObject[] {
    return this.cluster.objects('nodes') as NodeObject[];
  }

  /** Whether the node's machine has no power or no longer exists. */
  isDown(node: string | undefined): boolean {
    return node !== undefined && this.cluster.assembly.hosts.get(node)?.machine.powered !== true;
  }

  /** Calls the listener after each later write to the resource, with a key such as `pods/default/web`. */
  watch<T = KubeObject>(resource: string, listener: ChangeListener<T>): void {
    this.listeners.set(resource, [...(this.listeners.get(resource) ?? []), listener as ChangeListener]);
  }

  /** Starts a command and logs it. `result` is set when the command ends. */
  execute(command: SimulationCommand): { result?: CommandResult } {
    const call: { result?: CommandResult } = {};
    this.log.push({ atUs: this.nowUs, command });
    this.cluster.execute(command, (result) => (call.result = result));
    return call;
  }

  advance(us: number): void {
    this.cluster.runUntil(this.nowUs + us);
  }
}
