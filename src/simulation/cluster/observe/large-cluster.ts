import type { FleetBlock, DetailKeys } from '../../../protocol/records/fleet.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import type { Actor } from '../../engine/index.ts';
import { DetailFilter } from './detail-filter.ts';
import type { Keys } from './keys.ts';
import type { ObservedCluster } from './observed-cluster.ts';
import { Packer } from './packer.ts';

/**
 * The part of the observer that is used above 60 nodes. It sends pods and nodes as columns of numbers, and as full
 * objects only while the user inspects them.
 */
export class LargeClusterObserver {
  private readonly cluster: ObservedCluster;
  private readonly packer: Packer;
  private readonly details: DetailFilter;

  constructor(cluster: ObservedCluster, keys: Keys, send: (key: string, object: KubeObject | null) => void) {
    this.cluster = cluster;
    const find = (key: string): KubeObject | undefined => cluster.object(key);
    const below = (prefix: string): string[] => {
      const key = keys.toEtcd(prefix)!;
      const last = key.length - 1;
      // The range ends at the prefix with its last character incremented.
      const rangeEnd = key.slice(0, last) + String.fromCharCode(key.charCodeAt(last) + 1);
      return cluster.store
        .rangeAt({ key, rangeEnd }, cluster.store.revision)
        .kvs.map((kv) => keys.fromEtcd(kv.key)!.key);
    };
    this.packer = new Packer(find);
    this.details = new DetailFilter(this.packer, { find, below, send });
    // The initial objects were written before the observer was attached.
    cluster.store.visitAt(cluster.store.revision, (kv) => {
      const found = keys.fromEtcd(kv.key);
      if (found) this.onWrite(found.key, found.resource, kv.value as KubeObject);
    });
  }

  onWrite(key: string, resource: string, object: KubeObject | null): void {
    const { nowUs } = this.cluster;
    const name = key.slice(resource.length + 1);
    if (resource === 'pods') this.packer.onPod(name, object, nowUs);
    else if (resource === 'nodes') this.packer.onNode(name, object, nowUs);
    this.details.onWrite(key, resource, object);
  }

  /** Sends an object again, because something that isn't stored in it has changed. */
  resend(key: string): void {
    this.details.resend(key);
  }

  onPower(name: string, zone: string, powered: boolean): void {
    this.packer.onMachine({ name, zone }, powered, this.cluster.nowUs);
  }

  /** Whether a process is sent to the page. A worker's processes are sent only while that node is inspected. */
  sends({ machine }: Actor): boolean {
    return this.cluster.assembly.hosts.get(machine.name)?.role !== 'worker' || this.details.machines.has(machine.name);
  }

  /**
   * Returns the name under which an actor's message rates are counted. Workers are summed by zone: `zone-a/kubelet`.
   */
  placeOf(actor: string): string {
    const slash = actor.indexOf('/');
    const host = this.cluster.assembly.hosts.get(actor.slice(0, slash));
    return host?.role === 'worker' ? host.machine.zone + actor.slice(slash) : actor;
  }

  /** Replaces the set of inspected keys, and returns the actors that start or stop being sent. */
  look(keys: DetailKeys): readonly Actor[] {
    const before = this.details.machines;
    this.details.look(keys);
    const after = this.details.machines;
    const changed = [...before]
      .filter((name) => !after.has(name))
      .concat([...after].filter((name) => !before.has(name)));
    return changed.flatMap((name) => {
      const host = this.cluster.assembly.hosts.get(name);
      return host?.role === 'worker' ? host.actors : [];
    });
  }

  take(): FleetBlock | undefined {
    this.details.sendEvents();
    return this.packer.take(this.cluster.nowUs);
  }

  whole(): FleetBlock {
    return this.packer.whole(this.cluster.nowUs);
  }

  forget(): void {
    this.packer.forget();
  }
}
