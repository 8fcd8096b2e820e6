import type { Backup, Operation } from '../../contracts/etcd.ts';
import type { Machine } from '../../engine/index.ts';
import { Lessor } from './lease/lessor.ts';
import { MvccStore, type StoreSnapshot } from './mvcc/store.ts';
import type { LessorSnapshot } from './lease/lessor.ts';
import { founded, type Membership } from './membership.ts';
import { RaftStorage } from './raft/storage.ts';

export interface DiskSnapshot {
  readonly store: StoreSnapshot;
  readonly lessor: LessorSnapshot;
  /** Absent in a single-member cluster. */
  readonly membership?: Membership;
}

/** A member's data directory: `machine.disk.get('etcd')`. Observers read `store` and never write. */
export class EtcdDisk {
  readonly store = new MvccStore();
  readonly lessor = new Lessor();
  /** The write-ahead log. Only members of a multi-member cluster have one. */
  raft: RaftStorage | undefined;
  /** The index of the last log entry applied to `store` and `lessor`. */
  appliedIndex = 0;
  /** The cluster's membership, or undefined if this has always been the only member. */
  membership: Membership | undefined;
  /** This member's ID. */
  memberId = 0;

  /**
   * Writes a value before the member starts, as restoring a backup does. Each value gets its own revision. Listeners
   * are notified with time 0 and no cause.
   */
  restore(key: string, value: unknown): void {
    const { events } = this.store.txn({ compare: [], success: [{ op: 'put', key, value }], failure: [] });
    for (const event of events) for (const listener of this.store.commitListeners) listener(event, 0, 0);
  }

  /** Returns the current keys and values for a backup file. */
  backup(): Backup {
    const { store, lessor } = this;
    return new Map(
      [...store.stateAt(store.revision)].map(([key, { value, lease }]) => [
        key,
        { value, ttlUs: lessor.get(lease)?.ttlUs ?? 0 },
      ]),
    );
  }

  /**
   * Restores a backup by writing new revisions, so that watchers see every difference. The member must be stopped.
   * Source: etcd 3.5 etcdutl snapshot restore, with --bump-revision, which Kubernetes' caches need.
   */
  restoreBackup(backup: Backup, nowUs: number): void {
    const { store, lessor } = this;
    const gone = [...store.stateAt(store.revision).keys()].filter((key) => !backup.has(key));
    const changed = [...backup].filter(([key, { value }]) => !isSame(store.get(key)?.value, value));
    const writes: Operation[] = [
      ...gone.map((key) => ({ op: 'delete', key }) as const),
      ...changed.map(([key, { value, ttlUs }]) => {
        const lease = store.get(key)?.lease ?? (ttlUs > 0 ? lessor.grant(ttlUs, nowUs).id : 0);
        return { op: 'put', key, value, lease } as const;
      }),
    ];
    for (const write of writes)
      for (const event of store.txn({ compare: [], success: [write], failure: [] }).events)
        for (const listener of store.commitListeners) listener(event, 0, nowUs);
  }

  /** Discards the raft state and starts a new cluster, with members on `machines` or as a single member. */
  foundCluster(machines: readonly string[] = [], own = ''): void {
    this.raft = undefined;
    this.appliedIndex = 0;
    this.membership = machines.length > 1 ? founded(machines) : undefined;
    this.memberId = machines.indexOf(own) + 1;
  }

  /** Erases all data without notifying listeners. */
  empty(): void {
    this.become({ store: new MvccStore().snapshot(), lessor: new Lessor().snapshot() });
  }

  /** Starts empty as a member of an existing cluster, which replicates the data to it. */
  join(memberId: number, membership: Membership): void {
    this.empty();
    this.membership = membership;
    this.raft = new RaftStorage();
    this.appliedIndex = 0;
    this.memberId = memberId;
  }

  /** True if this member was removed from its cluster. The other members no longer talk to it. */
  get isRemoved(): boolean {
    return this.membership?.members.every(({ id }) => id !== this.memberId) ?? false;
  }

  /** Captures the current state to send to another member. */
  snapshot(): DiskSnapshot {
    const { store, lessor, membership } = this;
    return { store: store.snapshot(), lessor: lessor.snapshot(), ...(membership ? { membership } : {}) };
  }

  /** Replaces the state with another member's snapshot. */
  become({ store, lessor, membership }: DiskSnapshot): void {
    this.store.become(store);
    this.lessor.become(lessor);
    this.membership = membership;
  }

  /** Returns the machine's data directory, creating it if needed. */
  static of(machine: Machine): EtcdDisk {
    const found = machine.disk.get('etcd');
    if (found instanceof EtcdDisk) return found;
    const disk = new EtcdDisk();
    machine.disk.set('etcd', disk);
    return disk;
  }
}

const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);
