import { EtcdDisk } from '../../components/etcd/index.ts';
import { type Actor, type Engine, powerOff, powerOn } from '../../engine/index.ts';
import { machineFiles, MANIFEST_DIRECTORY } from '../../linux/index.ts';
import type { KubeadmComponents } from '../configuration/kubeadm-components.ts';
import type { Host } from './assembly.ts';

/** The time from powering a machine on until its first process starts. */
const BOOT_US = 5_000_000;
/** The `RestartSec` of the kubelet's systemd unit, which is also about the first back-off of a static pod. */
const RESTART_US = 10_000_000;

/**
 * logind's `InhibitDelayMaxSec`, which the kubelet sets to its whole grace period. The machine's other services then
 * take `LAST_SERVICES_US` to stop.
 */
const INHIBIT_DELAY_US = 31_000_000;
const LAST_SERVICES_US = 1_000_000;

/**
 * Starts processes, as systemd does on a node and the kubelet does for static pods. A process that crashes is
 * restarted, and one that was stopped stays down until it's started.
 */
export class Supervisor {
  private readonly stopped = new Set<Actor>();
  private readonly restarts = new Map<
    Actor,
    { readonly starts: number; readonly fromUs: number; readonly atUs: number }
  >();
  private readonly boots = new Map<Host, number>();
  private readonly engine: Engine;
  private readonly bootUs: number;
  private readonly kubeadmComponents: KubeadmComponents | undefined;

  constructor(engine: Engine, hollow: boolean, kubeadmComponents?: KubeadmComponents) {
    this.engine = engine;
    this.kubeadmComponents = kubeadmComponents;
    // A hollow node is a process, not a machine: it is back as soon as it is started.
    this.bootUs = hollow ? 0 : BOOT_US;
  }

  /** Restarts the host's processes from now on, whether a fault ends them or they exit. */
  adopt(host: Host): void {
    for (const actor of host.actors) if (this.starts(actor)) actor.onStop = () => this.startLater(actor);
  }

  /** The number of machines that have been powered on at least once. */
  switchedOn = 0;

  /** Schedules the first boot of all machines. Workers boot at random times, after the control plane. */
  bootAll(hosts: Iterable<Host>): void {
    const random = this.engine.random.stream('cluster/start');
    for (const host of hosts) {
      this.adopt(host);
      const delayUs = host.role === 'worker' ? 4_000_000 + random.int(2_000_000) : 0;
      this.engine.after(delayUs, () => {
        this.switchedOn++;
        this.boot(host);
      });
    }
  }

  /** Powers on a machine that was added later. */
  join(host: Host): void {
    this.adopt(host);
    this.switchedOn++;
    this.powerOn(host);
  }

  /** Starts a host's processes in order, so the container runtime starts before the kubelet. */
  boot(host: Host): void {
    for (const actor of host.actors) if (this.starts(actor) && !this.stopped.has(actor)) actor.start();
  }

  /** Returns false for components that run in containers, because the kubelet starts those. */
  private starts(actor: Actor): boolean {
    return this.kubeadmComponents?.holds(actor) !== true;
  }

  powerOff(host: Host): void {
    // This cancels a boot in progress, even if the power returns before that boot would have finished.
    this.boots.set(host, (this.boots.get(host) ?? 0) + 1);
    powerOff(host.machine);
  }

  powerOn(host: Host): void {
    if (host.machine.powered) return;
    powerOn(host.machine);
    const boot = (this.boots.get(host) ?? 0) + 1;
    this.boots.set(host, boot);
    this.engine.after(this.bootUs, () => {
      if (host.machine.powered && this.boots.get(host) === boot) this.boot(host);
    });
  }

  /**
   * Shuts a machine down like `systemctl poweroff`, which the kubelet may delay while it terminates its pods. `then` is
   * called afterward, possibly twice, and even if the machine's power was cut or restored in the meantime.
   */
  shutdown(host: Host, then: () => void = () => {}): void {
    const boot = this.boots.get(host);
    const off = (): void => {
      if (host.machine.powered && this.boots.get(host) === boot) this.powerOff(host);
      then();
    };
    const kubelet = host.actors.find(({ component }) => component === 'kubelet');
    const end = kubelet?.alive ? kubelet.services.get('shutdown') : undefined;
    if (!kubelet || !end) return off();
    const context = { from: kubelet, span: this.engine.span, kind: 'cri', cancelled: false } as never;
    kubelet.spawn(end(undefined, context)).onDone = () => this.engine.after(LAST_SERVICES_US, off);
    this.engine.after(INHIBIT_DELAY_US, off);
  }

  crash(actor: Actor): void {
    actor.crash();
  }

  restart(actor: Actor): void {
    if (!this.starts(actor)) return (this.start(actor), actor.crash());
    this.stopped.delete(actor);
    actor.crash();
    actor.start();
  }

  stop(actor: Actor): void {
    if (!this.starts(actor)) return (moveManifest(actor, MANIFESTS, ASIDE), actor.crash());
    this.stopped.add(actor);
    actor.crash();
    // It may already have exited. Its pending restart is now canceled, which the observer must see.
    actor.touch();
  }

  /** Returns when a process exited and when it will restart, or undefined if it's running or won't restart. */
  restartOf(actor: Actor): { readonly fromUs: number; readonly atUs: number } | undefined {
    const restart = this.restarts.get(actor);
    if (restart === undefined || actor.state !== 'stopped' || restart.starts !== actor.starts) return undefined;
    return this.stopped.has(actor) || !actor.machine.powered
      ? undefined
      : { fromUs: restart.fromUs, atUs: restart.atUs };
  }

  start(actor: Actor): void {
    if (!this.starts(actor)) return moveManifest(actor, ASIDE, MANIFESTS);
    this.stopped.delete(actor);
    actor.start();
  }

  private startLater(actor: Actor): void {
    const { starts, machine } = actor;
    // Without power there is no restart timer. The next boot starts everything.
    if (!machine.powered) return;
    const { nowUs } = this.engine;
    this.restarts.set(actor, { starts, fromUs: nowUs, atUs: nowUs + RESTART_US });
    // systemd restarts only failed processes, and an etcd member that was removed from its cluster exits successfully.
    if (hasLeft(actor)) return this.stop(actor);
    this.engine.after(RESTART_US, () => {
      if (actor.starts === starts && !this.stopped.has(actor)) actor.start();
    });
  }
}

const hasLeft = ({ component, machine }: Actor): boolean => component === 'etcd' && EtcdDisk.of(machine).isRemoved;

const MANIFESTS = MANIFEST_DIRECTORY.slice(1);
const ASIDE = 'etc/kubernetes';

/** Stops or starts a static pod by moving its manifest out of or into the kubelet's directory. */
function moveManifest({ component, machine }: Actor, from: string, to: string): void {
  const files = machineFiles(machine);
  const text = files.get(`${from}/${component}.yaml`);
  if (text === undefined) return;
  files.delete(`${from}/${component}.yaml`);
  files.set(`${to}/${component}.yaml`, text);
}
