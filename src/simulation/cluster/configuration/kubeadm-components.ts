import type { Timings } from '../../../protocol/scenarios/timings.ts';
import type { CertificateCheck } from '../../components/kube-apiserver/program.ts';
import type { ProgramIo, ProgramMain } from '../../contracts/programs.ts';
import type { Actor, Machine } from '../../engine/index.ts';

/**
 * The components that systemd doesn't start on bare machines, because they run as static pods or in a DaemonSet, with
 * their approximate start-up times.
 */
const startUpUs: ReadonlyMap<string, number> = new Map([
  ['etcd', 700_000],
  ['kube-apiserver', 2_400_000],
  ['kube-controller-manager', 900_000],
  ['kube-scheduler', 600_000],
  ['kube-proxy', 300_000],
  // It runs outside the cluster, not in a container, and appears when a cluster uses it as its endpoint.
  ['load-balancer', 0],
]);

/** `podEvictionTolerationSeconds` is only for unreachable nodes here, because the API server has a flag for each taint. */
export type ComponentTimings = Timings & { readonly notReadyTolerationSeconds?: number };

interface Installed {
  /** The flags that it last started with. */
  readonly flags: ReadonlyMap<string, string>;
  /** The actor's start count at the time when it was installed. */
  readonly startsBefore: number;
}

/**
 * Tracks the components of a cluster that the user builds with kubeadm. Each runs as long as its container does, and
 * the page shows it from its first start until its machine is reset.
 */
export class KubeadmComponents {
  /** The number of machines on which kubeadm is running now. */
  installing = 0;
  /** Runs a command in a component's container. Set by kubeadm, so that the tools load lazily. */
  exec: ((component: string, command: readonly string[], io: ProgramIo) => ProgramMain) | undefined;
  /** Machines that kubeadm made part of the control plane. */
  readonly controlPlanes = new Set<Machine>();
  /** Components whose kubeconfig has an address at which no API server listens. */
  readonly misdirected = new Set<Actor>();
  /** The timings in the flags and files that a component last started with. They replace the topology's. */
  readonly timings = new Map<Actor, ComponentTimings>();
  /** When the client certificate that a component last started with expires. */
  readonly clientExpiryUs = new Map<Actor, number | undefined>();
  /** Set for an API server when it reads its configuration. */
  readonly certificateChecks = new Map<Actor, CertificateCheck>();
  /** A process that refuses API requests. */
  nowhere: (() => Actor) | undefined;
  private readonly installed = new Map<Actor, Installed>();

  /** Whether the component is one that runs in a container, even if it isn't installed yet. */
  holds({ component }: Actor): boolean {
    return startUpUs.has(component);
  }

  /** Whether the component isn't installed, or its first container is still starting. */
  isAbsent(actor: Actor): boolean {
    return this.holds(actor) && actor.starts === (this.installed.get(actor)?.startsBefore ?? actor.starts);
  }

  /** Records that a container is starting the component with these flags. Returns undefined for other components. */
  enter(actor: Actor, flags: Installed['flags']): { readonly actor: Actor; readonly startUpUs: number } | undefined {
    const us = startUpUs.get(actor.component);
    if (us === undefined) return undefined;
    const { startsBefore = actor.starts } = this.installed.get(actor) ?? {};
    this.installed.set(actor, { flags, startsBefore });
    return { actor, startUpUs: us };
  }

  /** Uninstalls a machine's components. */
  leave(machine: Machine): void {
    this.controlPlanes.delete(machine);
    for (const actor of machine.actors) {
      this.timings.delete(actor);
      if (this.installed.delete(actor)) actor.touch();
    }
  }

  /** Returns the value of a flag that a component was started with, or undefined. */
  flag(actor: Actor | undefined, name: string): string | undefined {
    return actor && this.installed.get(actor)?.flags.get(name);
  }

  /** A connection to `server` that is refused while the client's kubeconfig has a wrong address. */
  unlessMisdirected(client: () => Actor, server: () => Actor): () => Actor {
    return () => (this.misdirected.has(client()) ? this.nowhere!() : server());
  }
}
