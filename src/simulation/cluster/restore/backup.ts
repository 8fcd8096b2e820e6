import { deepFreeze } from '../../apimachinery/equality.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { generateUid } from '../../apimachinery/names.ts';
import { EtcdDisk } from '../../components/etcd/index.ts';
import { sealObject } from '../../components/kube-apiserver/program.ts';
import type { Actor, Draw, Engine, Naming } from '../../engine/index.ts';
import type { Assembly } from '../assembly/assembly.ts';
import { FIRST_REVISION } from '../assembly/control-plane.ts';

/** The backup out of which etcd's disk is filled before anything runs. */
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

  /** Chance for the name or uid of what is described so: another at every call. */
  chanceFor(about: string): Draw {
    return this.naming.next('cluster/running', about);
  }

  /** True where each Pod's address is its own matter, false where they are given in turn. */
  get scatters(): boolean {
    return this.naming.way === 'asked';
  }

  uid(about: string): string {
    return generateUid(this.chanceFor(about));
  }

  /** Gives the other members of etcd what the first one has. */
  spread(): void {
    for (const { machine } of this.others) EtcdDisk.of(machine).become(this.disk.snapshot());
  }

  /** Writes an object. It and its metadata must belong to nobody else. */
  put(key: string, object: KubeObject): void {
    this.disk.restore(key, object);
    if (this.freeze) deepFreeze(object);
  }
}
