import { deepFreeze } from '../../apimachinery/equality.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { generateUid } from '../../apimachinery/names.ts';
import { EtcdDisk } from '../../components/etcd/index.ts';
import { sealObject } from '../../components/kube-apiserver/program.ts';
import type { Actor, Draw, Engine, Naming } from '../../engine/index.ts';
import type { Assembly } from '../assembly/assembly.ts';
import { FIRST_REVISION } from '../assembly/control-plane.ts';

/** Writes the initial objects directly to etcd's disk, before any process runs. */
export class Backup {
  private readonly naming: Naming;
  private readonly disk: EtcdDisk;
  private readonly freeze: boolean;
  private readonly others: readonly Actor[];

  constructor(engine: Engine, { etcd, etcdMembers }: Assembly) {
    this.naming = engine.naming;
    this.freeze = engine.freeze;
    this.others = etcdMembers.slice(1);
    this.disk = EtcdDisk.of(etcd.machine);
    this.disk.store.sealWith(sealObject);
    this.disk.store.revision = FIRST_REVISION;
  }

  /** Returns a random source for the name or UID of the described object. Each call returns a different one. */
  chanceFor(about: string): Draw {
    return this.naming.next('cluster/running', about);
  }

  /** Whether pod addresses are derived for each pod, instead of being allocated in sequence. */
  get scatters(): boolean {
    return this.naming.way === 'asked';
  }

  uid(about: string): string {
    return generateUid(this.chanceFor(about));
  }

  /** Copies the first etcd member's data to the other members. */
  spread(): void {
    for (const { machine } of this.others) EtcdDisk.of(machine).become(this.disk.snapshot());
  }

  /** Writes an object. This mutates its metadata, so neither the object nor the metadata may be shared. */
  put(key: string, object: KubeObject): void {
    this.disk.restore(key, object);
    if (this.freeze) deepFreeze(object);
  }
}
