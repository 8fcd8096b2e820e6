// An index of the world's history by key, for the diagnosis and the views that draw a time axis.
import { append } from '../protocol/collections.ts';
import {
  indexAfter,
  inspectionOf,
  type ActorRecord,
  type Change,
  type LinkRecord,
  type ObjectRecord,
  type Reading,
  type TableName,
  type TableRecord,
  type WireChange,
} from '../protocol/index.ts';
import { ownerKeyOf } from '../read-cluster/owners.ts';
import type { World } from './world.ts';

/** A record from a time on. Null means that it was deleted. */
export interface Version<T> {
  readonly atUs: number;
  readonly record: T | null;
}

/** One pod under one owner. Its last version is null if it was deleted, or if it left that owner. */
export interface Life {
  readonly key: string;
  readonly versions: Version<ObjectRecord>[];
}

const OBJECTS = /^(pods|deployments|replicasets|statefulsets|daemonsets|jobs|cronjobs|endpointslices)\//;

/** What must differ for an actor's record to count as a new version. Undefined for the actors that aren't indexed. */
function signatureOf(actor: ActorRecord): string | undefined {
  const streams = inspectionOf(actor, 'traffic')?.streams;
  if (streams) return streams.map(({ service, requestsPerSecond }) => `${service} ${requestsPerSecond}`).join();
  return inspectionOf(actor, 'metrics-server')?.scrapedAtUs.toString();
}

export class Recording {
  private readonly byKey = new Map<string, Version<TableRecord>[]>();
  private readonly byOwner = new Map<string, Life[]>();
  private readonly living = new Map<string, Life>();
  private readonly linkKeys = new Set<string>();
  private readonly earliestUs: number;
  /** The last change that was read, and how many of those read have its time. */
  private last: WireChange | undefined;
  private countAtLast = 0;

  constructor(world: World) {
    this.earliestUs = world.earliestUs;
    if (this.earliestUs > 0) this.addSurvivors(world);
    this.catchUp(world);
  }

  /** A record's versions up to a time. Actors are keyed by component, and only `traffic` and `metrics-server` exist. */
  versions<T extends TableRecord>(table: TableName, key: string, untilUs: number): readonly Version<T>[] {
    const all = (this.byKey.get(`${table}:${key}`) ?? []) as Version<T>[];
    return all.slice(0, indexAfter(all, untilUs));
  }

  /** The readings with a key up to a time, oldest first, without those of an earlier object that had the same name. */
  readings<T extends Reading>(key: string, uid: string | undefined, untilUs: number): T[] {
    return this.versions<T>('readings', key, untilUs).flatMap(({ record }) => (record?.uid === uid && record) || []);
  }

  /** The links that were cut or slow at a time. */
  links(atUs: number): LinkRecord[] {
    return [...this.linkKeys].flatMap((key) => this.versions<LinkRecord>('links', key, atUs).at(-1)?.record ?? []);
  }

  /** The pods that a workload has had up to a time, oldest first. A pod without a workload is its own. */
  lives(owner: string, untilUs: number): Life[] {
    return (this.byOwner.get(owner) ?? [])
      .filter(({ versions }) => versions[0]!.atUs <= untilUs)
      .map(({ key, versions }) => ({ key, versions: versions.slice(0, indexAfter(versions, untilUs)) }));
  }

  /** Reads the changes since the last call. Returns false if those read before are no longer the world's history. */
  catchUp(world: World): boolean {
    if (world.earliestUs !== this.earliestUs) return false;
    const { last, countAtLast } = this;
    const tail = world.between(last ? last.atUs - 1 : -1, Infinity);
    const again = tail[countAtLast - 1];
    if (last && (again?.atUs !== last.atUs || again.key !== last.key || again.after !== last.after)) return false;
    for (const change of tail.slice(countAtLast)) {
      this.countAtLast = change.atUs === this.last?.atUs ? this.countAtLast + 1 : 1;
      this.last = change;
      this.add(change.table, change.key, { atUs: change.atUs, record: change.after });
    }
    return true;
  }

  /** Adds the records that existed when the remembered history starts. */
  private addSurvivors(world: World): void {
    const first = new Map<string, Partial<Change> & Pick<Change, 'table' | 'key'>>();
    for (const table of ['objects', 'actors', 'machines', 'links', 'readings'] as const)
      for (const [key, before] of world.tables[table]) first.set(`${table}:${key}`, { table, key, before });
    for (const change of world.between(-1, Infinity).toReversed())
      if ('before' in change) first.set(`${change.table}:${change.key}`, change as Change);
    // Owners come before their pods.
    const isPod = ({ key }: { readonly key: string }): number => Number(key.startsWith('pods/'));
    for (const { table, key, before } of [...first.values()].sort((a, b) => isPod(a) - isPod(b)))
      if (before) this.add(table, key, { atUs: this.earliestUs, record: before });
  }

  private add(table: TableName, key: string, version: Version<TableRecord>): void {
    if (table === 'objects' && !OBJECTS.test(key)) return;
    if (table === 'links') this.linkKeys.add(key);
    if (table === 'actors') return this.addActor(version as Version<ActorRecord>);
    append(this.byKey, `${table}:${key}`, version);
    if (table === 'objects' && key.startsWith('pods/')) this.addPod(key, version as Version<ObjectRecord>);
  }

  private addActor(version: Version<ActorRecord>): void {
    const signature = version.record ? signatureOf(version.record) : undefined;
    if (signature === undefined) return;
    const key = `actors:${version.record!.component}`;
    const before = this.byKey.get(key)?.at(-1)?.record as ActorRecord | undefined;
    if (!before || signatureOf(before) !== signature) append(this.byKey, key, version);
  }

  private addPod(key: string, version: Version<ObjectRecord>): void {
    const { atUs, record } = version;
    const life = this.living.get(key);
    if (life && record && ownerKeyOf(life.versions[0]!.record!) === ownerKeyOf(record))
      return void life.versions.push(version);
    life?.versions.push({ atUs, record: null });
    if (!record) return void this.living.delete(key);
    const next = { key, versions: [version] };
    this.living.set(key, next);
    const owner = ownerKeyOf(record) ?? key;
    const parent = this.byKey.get(`objects:${owner}`)?.findLast((one) => one.record)?.record;
    for (const one of [owner, parent && ownerKeyOf(parent as ObjectRecord)]) if (one) append(this.byOwner, one, next);
  }
}

const recordings = new WeakMap<World, Recording>();

/** The index of a world's history. Each call reads only what is new. */
export function recordingOf(world: World): Recording {
  if (!recordings.get(world)?.catchUp(world)) recordings.set(world, new Recording(world));
  return recordings.get(world)!;
}
