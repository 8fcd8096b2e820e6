import { EtcdDisk } from '../../components/etcd/index.ts';
import { type Actor, type Engine, powerOff, powerOn } from '../../engine/index.ts';
import { machineFiles, MANIFEST_DIRECTORY } from '../../linux/index.ts';
import type { KubeadmComponents } from '../configuration/kubeadm-components.ts';
import type { Host } from './assembly.ts';

/** How long a machine takes from power to its first process. */
const BOOT_US = 5_000_000;
/** systemd's RestartSec of the kubelet's unit, and about the first back-off of a static pod. */
const RESTART_US = 10_000_000;

/** logind's InhibitDelayMaxSec as the kubelet sets it: its whole grace period; and how long the rest of the machine takes to stop. */
const INHIBIT_DELAY_US = 31_000_000;
const LAST_SERVICES_US = 1_000_000;

/**
 * What starts processes: systemd on a node, the kubelet's static pods on the control plane. A crashed process comes
 * back by itself; a stopped one waits until it is started.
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

  /** Makes this the one that starts a host's processes again when they end, be it by a fault or by their own doing. */
  adopt(host: Host): void {
    for (const actor of host.actors) if (this.starts(actor)) actor.onStop = () => this.startLater(actor);
  }

  /** How many machines were switched on for the first time. */
  switchedOn = 0;

  /** Switches all machines on: the workers one after the other, once the control plane is there. */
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

  /** A machine that came later is switched on. */
  join(host: Host): void {
    this.adopt(host);
    this.switchedOn++;
    this.powerOn(host);
  }

  /** Starts everything on a host, runtime before kubelet. */
  boot(host: Host): void {
    for (const actor of host.actors) if (this.starts(actor) && !this.stopped.has(actor)) actor.start();
  }

  /** False for what a container holds: the kubelet starts that. */
  private starts(actor: Actor): boolean {
    return this.kubeadmComponents?.holds(actor) !== true;
  }

  powerOff(host: Host): void {
    // A boot that is under way comes to nothing, also when the power is back before it would have ended.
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

  /** As `systemctl poweroff`: the kubelet may delay it while it ends its Pods. `then` is told when that is over, perhaps twice: somebody else may have cut the power meanwhile, or brought it back. */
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
    // It may have ended before, and nobody starts it again now.
    actor.touch();
  }

  /** When a process ended that is started again, and when that will be; undefined when it runs or stays down. */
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
    // Without power nobody counts the seconds; the next boot starts everything.
    if (!machine.powered) return;
    const { nowUs } = this.engine;
    this.restarts.set(actor, { starts, fromUs: nowUs, atUs: nowUs + RESTART_US });
    // systemd starts again what failed: a member of etcd that was taken out of its cluster has ended well.
    if (hasLeft(actor)) return this.stop(actor);
    this.engine.after(RESTART_US, () => {
      if (actor.starts === starts && !this.stopped.has(actor)) actor.start();
    });
  }
}

const hasLeft = ({ component, machine }: Actor): boolean => component === 'etcd' && EtcdDisk.of(machine).isRemoved;

const MANIFESTS = MANIFEST_DIRECTORY.slice(1);
const ASIDE = 'etc/kubernetes';

/** How one stops and starts a static Pod: its manifest goes out of the kubelet's sight and back. */
function moveManifest({ component, machine }: Actor, from: string, to: string): void {
  const files = machineFiles(machine);
  const text = files.get(`${from}/${component}.yaml`);
  if (text === undefined) return;
  files.delete(`${from}/${component}.yaml`);
  files.set(`${to}/${component}.yaml`, text);
}
