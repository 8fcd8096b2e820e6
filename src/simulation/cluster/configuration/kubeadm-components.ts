import type { ProgramIo, ProgramMain } from '../../contracts/programs.ts';
import type { Actor, Machine } from '../../engine/index.ts';

/** What a machine's init system does not start on bare machines, since containers hold it: static Pods and a DaemonSet. With how long each takes to begin, in round figures. */
const startUpUs: ReadonlyMap<string, number> = new Map([
  ['etcd', 700_000],
  ['kube-apiserver', 2_400_000],
  ['kube-controller-manager', 900_000],
  ['kube-scheduler', 600_000],
  ['kube-proxy', 300_000],
  // No container holds it: somebody else's machine has it, which is told of when a cluster is made behind it.
  ['load-balancer', 0],
]);

interface Installed {
  /** The flags that it last started with. */
  readonly flags: ReadonlyMap<string, string>;
  /** How often it had been started when somebody installed it. */
  readonly startsBefore: number;
}

/**
 * The processes of a cluster that somebody makes on bare machines. Each runs as long as the container that holds it, and is told of from its first start
 * until its machine is reset.
 */
export class KubeadmComponents {
  /** How many machines are being made part of a cluster now. */
  installing = 0;
  /** Runs a command in a component's container. Set by kubeadm, so that the tools load lazily. */
  exec: ((component: string, command: readonly string[], io: ProgramIo) => ProgramMain) | undefined;
  /** Machines that kubeadm made part of the control plane. */
  readonly controlPlanes = new Set<Machine>();
  /** Components whose kubeconfig has an address at which no API server listens. */
  readonly misdirected = new Set<Actor>();
  /** A process that refuses API requests. */
  nowhere: (() => Actor) | undefined;
  private readonly installed = new Map<Actor, Installed>();

  /** Whether a container holds it, be it there or not. */
  holds({ component }: Actor): boolean {
    return startUpUs.has(component);
  }

  /** Nobody has installed it yet, or its first container still begins. */
  isAbsent(actor: Actor): boolean {
    return this.holds(actor) && actor.starts === (this.installed.get(actor)?.startsBefore ?? actor.starts);
  }

  /** A container begins to run it with these flags. Answers undefined for what no container holds. */
  enter(actor: Actor, flags: Installed['flags']): { readonly actor: Actor; readonly startUpUs: number } | undefined {
    const us = startUpUs.get(actor.component);
    if (us === undefined) return undefined;
    const { startsBefore = actor.starts } = this.installed.get(actor) ?? {};
    this.installed.set(actor, { flags, startsBefore });
    return { actor, startUpUs: us };
  }

  /** What was installed on a machine is gone. */
  leave(machine: Machine): void {
    this.controlPlanes.delete(machine);
    for (const actor of machine.actors) if (this.installed.delete(actor)) actor.touch();
  }

  /** The value of a flag with which a process was started; undefined without one. */
  flag(actor: Actor | undefined, name: string): string | undefined {
    return actor && this.installed.get(actor)?.flags.get(name);
  }

  /** A connection to `server` that is refused while the client's kubeconfig has a wrong address. */
  unlessMisdirected(client: () => Actor, server: () => Actor): () => Actor {
    return () => (this.misdirected.has(client()) ? this.nowhere!() : server());
  }
}
