// What the functions in this folder need from whoever holds a cluster.
import type { ObjectRecord, RecordOf, TableName, Tables } from '../protocol/index.ts';
import type { KubeObject } from '../simulation/apimachinery/meta.ts';

/** An API object, bare as in a headless cluster or a manifest, or in its record as on the page. */
export type AnyObject = KubeObject | ObjectRecord;

/** Finds an object by a key such as `pods/default/web`. The page's `World` and a `HeadlessCluster` do. */
export interface ObjectsByKey<T extends AnyObject> {
  object(key: string): T | undefined;
}

/** Lists the objects whose controller has an owner's UID. The page's `World` and the mistakes' `Cluster` do. */
export interface ObjectsByOwner<T extends AnyObject> {
  childrenOf(owner: T): readonly T[];
}

interface KeyIndex {
  /** The bucket's keys, sorted. The array stays the same until the bucket changes. */
  keys(bucket: string): readonly string[];
  count(bucket: string): number;
}

/** A whole cluster at one time, with its machines and processes. The page's `World` documents each member. */
export interface ClusterReader extends ObjectsByKey<ObjectRecord>, ObjectsByOwner<ObjectRecord> {
  readonly tables: Tables;
  readonly byResource: KeyIndex;
  readonly podsByNode: KeyIndex;
  readonly machinesByRole: KeyIndex;
  readonly filter: {
    readonly namespace: string;
    shows(key: string): boolean;
    labelOf(namespace: string, name: string): string;
  };
  readonly isConcealed: boolean;
  get<T extends TableName>(table: T, key: string): RecordOf[T] | undefined;
}
