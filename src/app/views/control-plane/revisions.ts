import type { ObjectRecord, WireChange } from '../../../protocol/index.ts';
import { etcdKeyOf } from '../../../read-cluster/etcd-key.ts';
import type { World } from '../../state/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';

/** One write to a key. `record` is null for a deletion, and `span` is the commit's mark. */
export interface Version {
  readonly key: string;
  readonly revision: number;
  readonly atUs: number;
  readonly span: number;
  readonly record: ObjectRecord | null;
}

/** An object's key in etcd, with its versions up to the time being viewed, oldest first. */
export interface KeyHistory {
  readonly key: string;
  readonly path: string;
  readonly versions: readonly Version[];
}

interface Index {
  readonly byKey: Map<string, Version[]>;
  readonly earliestUs: number;
  last?: WireChange | undefined;
}

/** Keys that are written all the time. */
const ROUTINE = /^(leases|events)\//;
/** The cluster's own keys, and copies that controllers keep. They are drawn only when they are the subject. */
const INCIDENTAL = /^[^/]+\/[^/]+$|\/kube-|^(endpoints|controllerrevisions)\//;
/** A large cluster sends these only while they are inspected, so their changes aren't writes. */
const ON_REQUEST = /^(pods|nodes|endpointslices|csinodes)\//;

const indexes = new WeakMap<World, Index>();

function add({ byKey }: Index, { key, atUs, span, after }: WireChange, { marks }: Snapshot): void {
  const record = after as ObjectRecord | null;
  const commit = record ? undefined : marks.between(atUs - 1, atUs).find(({ id }) => id === span);
  const revision = Number(record?.object.metadata.resourceVersion ?? commit?.params['revision']);
  const versions = byKey.get(key);
  if (Number.isNaN(revision)) byKey.delete(key);
  else if (!versions) byKey.set(key, record ? [{ key, revision, atUs, span, record }] : []);
  else if (versions.at(-1)?.revision !== revision) versions.push({ key, revision, atUs, span, record });
}

/** Indexes the changes since the last call. It starts again if the history has been replaced or trimmed. */
function indexOf(snapshot: Snapshot): Index {
  const { world, atUs, largeCluster } = snapshot;
  const known = indexes.get(world);
  const last = known?.earliestUs === world.earliestUs ? known.last : undefined;
  const since = last ? world.between(last.atUs - 1, Math.max(atUs, last.atUs)) : [];
  const seen = since.findIndex(({ key, after }) => key === last!.key && after === last!.after);
  const index: Index = seen < 0 ? { byKey: new Map(), earliestUs: world.earliestUs } : known!;
  for (const change of seen < 0 ? world.between(-1, atUs) : since.slice(seen + 1)) {
    const { table, key } = change;
    if (change.after) index.last = change;
    if (table === 'objects' && !ROUTINE.test(key) && !(largeCluster.exists && ON_REQUEST.test(key)))
      add(index, change, snapshot);
  }
  indexes.set(world, index);
  return index;
}

/** Leaves out the versions that a restore from a snapshot has undone. */
function surviving(versions: readonly Version[]): Version[] {
  const kept: Version[] = [];
  for (const version of versions) {
    while ((kept.at(-1)?.revision ?? -1) >= version.revision) kept.pop();
    kept.push(version);
  }
  return kept;
}

/** At most `count` keys: the `wanted` ones, and then those that were written last. */
export function keyHistories(snapshot: Snapshot, wanted: readonly string[], count: number): KeyHistory[] {
  const { byKey } = indexOf(snapshot);
  const isPast = ({ atUs }: Version): boolean => atUs <= snapshot.atUs;
  const recent = [...byKey]
    .flatMap(([key, versions]) =>
      INCIDENTAL.test(key) || !snapshot.world.filter.shows(key) ? [] : (versions.findLast(isPast) ?? []),
    )
    .sort((a, b) => b.atUs - a.atUs || b.revision - a.revision);
  const keys = [
    ...wanted.filter((key) => byKey.get(key)?.some(isPast)),
    ...recent.slice(0, count).map(({ key }) => key),
  ];
  return [...new Set(keys)].slice(0, count).map((key) => {
    const all = byKey.get(key)!;
    const path = etcdKeyOf(snapshot.world, key, all[0]!.record!);
    return { key, path, versions: surviving(all.filter(isPast)) };
  });
}

/** Compaction removes a version once a later one is at or below the compacted revision. */
export function isCompacted({ versions }: KeyHistory, version: Version, compactRevision: number): boolean {
  const next = versions[versions.indexOf(version) + 1];
  return (version.record ? (next?.revision ?? Infinity) : version.revision) <= compactRevision;
}
