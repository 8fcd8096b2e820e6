import {
  type ActorRecord,
  emptyTables,
  isWorker,
  type LinkRecord,
  type MachineRecord,
  type MutableTables,
  type ObjectRecord,
  type RecordOf,
  type TableName,
  type TableRecord,
  type Tables,
  type WireChange,
} from '../protocol/index.ts';
import { controllerOf } from '../read-cluster/owners.ts';
import { isOwnPod, isRunning, nodeNameOf } from '../read-cluster/pods.ts';
import { BucketIndex } from './bucket-index.ts';
import { Cells, type Cell } from './cell.ts';
import { History } from './history.ts';
import { ChangeTimes } from './change-times.ts';
import { isReady } from '../read-cluster/objects.ts';
import { outwardRecord } from './outward-record.ts';
import { NamespaceFilter } from './namespace-filter.ts';

const BOTH_ROLES = ['control-plane', 'worker'];

const MANY: ReadonlySet<string> = new Set(['pods', 'nodes', 'leases', 'endpointslices', 'events', 'csinodes']);

const MAX_USER_WRITES = 1_000;

/** A category of changes on the timeline. */
export type Lane = 'nodes' | 'pods' | 'control';

/** Returns a change's lane, or undefined for frequent changes that would flood the timeline. */
function laneOf({ table, key }: WireChange): Lane | undefined {
  if (table === 'machines') return 'nodes';
  if (table !== 'objects') return undefined;
  const resource = key.slice(0, key.indexOf('/'));
  if (resource === 'leases' || resource === 'events') return undefined;
  if (resource === 'nodes') return 'nodes';
  return resource === 'pods' ? 'pods' : 'control';
}

const address = (table: TableName, key: string): string => `${table}:${key}`;

/**
 * The cluster's state at one time, present or past. Subscribe to a record by key or to a list by bucket. A subscriber
 * is called only when that record or list changes. Treat records as immutable.
 */
export class World {
  private readonly dirty = new Set<string>();
  private readonly history = new History(emptyTables(), (table, key, from, to) => this.onPut(table, key, from, to));
  /** While the world is concealed, the records that its readers get. */
  private outward: MutableTables | undefined;
  private readonly instants = new ChangeTimes<Lane>();
  private readonly cells = new Cells<TableRecord | undefined>((key) => this.at(key));
  /** The latest changes that the user's own API requests made, oldest first, regardless of the time being viewed. */
  userWrites: readonly WireChange[] = [];
  /** Pod keys by the name of their node; pods without one are in bucket `''`. */
  readonly podsByNode = new BucketIndex<ObjectRecord>((record) =>
    record.resource === 'pods' ? nodeNameOf(record) : undefined,
  );
  /** Keys of the user's Running pods, all in bucket `''`. */
  readonly ownPods = new BucketIndex<ObjectRecord>((record) =>
    isOwnPod(record) && isRunning(record) ? '' : undefined,
  );
  /** Keys of the user's Pending pods, all in bucket `''`. */
  readonly pendingPods = new BucketIndex<ObjectRecord>((record) =>
    isOwnPod(record) && record.object['status']?.phase === 'Pending' ? '' : undefined,
  );
  /** Keys of the user's Ready pods, all in bucket `''`. */
  readonly readyPods = new BucketIndex<ObjectRecord>((record) =>
    isOwnPod(record) && isReady(record) ? '' : undefined,
  );
  /** Object keys by the uid of the owner that controls them. */
  readonly byOwner = new BucketIndex<ObjectRecord>((record) => controllerOf(record)?.uid);
  /** Object keys by resource, such as `deployments`. */
  readonly byResource = new BucketIndex<ObjectRecord>((record) => record.resource);
  /** What the views and the guide are limited to. The tables and the indexes ignore it. */
  readonly filter = new NamespaceFilter(this.byResource);
  /** Machine names by role: `worker`, `control-plane`, `outside`. minikube's first node has two roles. */
  readonly machinesByRole = new BucketIndex<MachineRecord>((record) =>
    record.isAlsoWorker ? BOTH_ROLES : record.role,
  );
  /** Names of machines without power, all in bucket `''`. */
  readonly poweredOff = new BucketIndex<MachineRecord>((record) => (record.powered ? undefined : ''));
  /** Names of workers by zone. */
  readonly nodesByZone = new BucketIndex<MachineRecord>((record) => (isWorker(record) ? record.zone : undefined));
  /** Actor ids by machine. */
  readonly actorsByMachine = new BucketIndex<ActorRecord>((record) => record.machine);
  /** Keys of link faults, all in bucket `''`. */
  readonly linkFaults = new BucketIndex<LinkRecord>(() => '');

  get tables(): Tables {
    return (this.outward ?? this.history.tables) as unknown as Tables;
  }

  /** The tables, even while the world is concealed. */
  get actualTables(): Tables {
    return this.history.tables as unknown as Tables;
  }

  get isConcealed(): boolean {
    return this.outward !== undefined;
  }

  /** Replaces every record with its `outwardRecord`, or restores them. */
  conceal(isOn: boolean): void {
    const { tables } = this.history;
    const before = this.outward ?? tables;
    this.outward = isOn ? { ...emptyTables(), objects: tables.objects } : undefined;
    for (const table of ['actors', 'machines', 'links', 'readings', 'actions'] as const)
      for (const [key, record] of tables[table]) this.show(table, key, before[table].get(key) ?? null, record);
    this.tell();
  }

  /** The earliest time that can be rewound to. */
  get earliestUs(): number {
    return this.history.earliestUs;
  }

  /**
   * Records a frame's changes, and applies them to the tables if `live` is set. `sinceUs` limits rewinding, because the
   * changes include only the net result of what happened before it.
   */
  append(changes: readonly WireChange[], live: boolean, sinceUs?: number): void {
    if (changes.length === 0) return;
    this.history.append(changes, sinceUs);
    for (const change of changes) {
      const lane = laneOf(change);
      if (lane) this.instants.add(lane, change.atUs);
    }
    const written = changes.filter(({ isByUser }) => isByUser);
    if (written.length > 0) this.userWrites = this.userWrites.concat(written).slice(-MAX_USER_WRITES);
    if (live) this.seekTo(Infinity);
  }

  /** Moves the tables to a time. Infinity means the latest state. */
  seekTo(us: number): void {
    const { earliestUs } = this.history;
    this.history.seek(us);
    if (this.earliestUs > earliestUs) this.instants.forget(this.earliestUs);
    this.tell();
  }

  /** Removes changes after `us`, where a new branch starts. */
  truncate(us: number): void {
    this.history.truncate(us);
    this.instants.truncate(us);
    this.userWrites = this.userWrites.filter(({ atUs }) => atUs <= us);
    this.tell();
  }

  clear(): void {
    this.history.clear();
    this.instants.truncate(-1);
    this.userWrites = [];
    this.tell();
  }

  /** Removes the records that a large cluster sends only on request. The new host sends them again. */
  forgetMany(atUs: number): void {
    const { objects, actors, machines } = this.history.tables;
    const change = (table: 'objects' | 'actors', key: string): WireChange => ({
      atUs,
      table,
      key,
      after: null,
      span: 0,
    });
    const many = [...objects]
      .filter(([, record]) => MANY.has((record as ObjectRecord).resource))
      .map(([key]) => change('objects', key));
    const daemons = [...actors]
      .filter(
        ([, record]) => (machines.get((record as ActorRecord).machine) as MachineRecord | undefined)?.role === 'worker',
      )
      .map(([key]) => change('actors', key));
    this.append([...many, ...daemons], true);
  }

  /** The changes with atUs in (fromUs, toUs], oldest first, regardless of the time being viewed. */
  between(fromUs: number, toUs: number): readonly WireChange[] {
    return this.history.between(fromUs, toUs);
  }

  /** The etcd revision at the time being viewed, taken from the last object written. An empty etcd is at revision 1. */
  get revision(): number {
    const last = this.history.lastBefore(({ table, after }) => table === 'objects' && after !== null);
    return Number((last?.after as ObjectRecord | undefined)?.object.metadata.resourceVersion ?? 1);
  }

  /** Counts a lane's changes in (fromUs, toUs], regardless of the time being viewed. */
  countBetween(lane: Lane, fromUs: number, toUs: number): number {
    return this.instants.countBetween(lane, fromUs, toUs);
  }

  get<T extends TableName>(table: T, key: string): RecordOf[T] | undefined {
    return this.tables[table].get(key) as RecordOf[T] | undefined;
  }

  object(key: string): ObjectRecord | undefined {
    return this.get('objects', key);
  }

  /** The objects that an owner controls, ordered by key. */
  childrenOf({ object }: ObjectRecord): ObjectRecord[] {
    return this.byOwner.keys(object.metadata.uid ?? '').map((key) => this.object(key)!);
  }

  /** A record to watch: `useStore(world.cell('objects', 'pods/default/web'))`. */
  cell<T extends TableName>(table: T, key: string): Cell<RecordOf[T] | undefined> {
    return this.cells.cell(address(table, key)) as Cell<RecordOf[T] | undefined>;
  }

  private at(cellKey: string): TableRecord | undefined {
    const colon = cellKey.indexOf(':');
    return this.tables[cellKey.slice(0, colon) as TableName].get(cellKey.slice(colon + 1));
  }

  private onPut(table: TableName, key: string, from: TableRecord | null, to: TableRecord | null): void {
    const isFiltered = this.outward && table !== 'objects';
    this.show(table, key, isFiltered ? (this.tables[table].get(key) ?? null) : from, to);
  }

  /** Passes a change on to readers. `from` is the record that they had. */
  private show(table: TableName, key: string, from: TableRecord | null, actual: TableRecord | null): void {
    const to = this.outward && actual ? outwardRecord(table, actual) : actual;
    if (to) this.outward?.[table].set(key, to);
    else this.outward?.[table].delete(key);
    this.dirty.add(address(table, key));
    for (const index of this.indexesOf(table)) index.put(key, from, to);
  }

  private indexesOf(table: TableName): readonly BucketIndex<TableRecord>[] {
    return (this.indexes ??= this.allIndexes())[table];
  }

  private indexes: Readonly<Record<TableName, readonly BucketIndex<TableRecord>[]>> | undefined;

  private allIndexes(): Readonly<Record<TableName, readonly BucketIndex<TableRecord>[]>> {
    const of = (...indexes: readonly unknown[]): readonly BucketIndex<TableRecord>[] =>
      indexes as readonly BucketIndex<TableRecord>[];
    return {
      objects: of(this.podsByNode, this.ownPods, this.pendingPods, this.readyPods, this.byOwner, this.byResource),
      actors: of(this.actorsByMachine),
      machines: of(this.machinesByRole, this.poweredOff, this.nodesByZone),
      links: of(this.linkFaults),
      readings: [],
      actions: [],
    };
  }

  private tell(): void {
    const changed = [...this.dirty];
    this.dirty.clear();
    this.cells.tell(changed);
    for (const indexes of Object.values((this.indexes ??= this.allIndexes())))
      for (const index of indexes) index.tell();
  }
}
