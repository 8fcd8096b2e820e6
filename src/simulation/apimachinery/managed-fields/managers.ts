import { compareStrings } from '../equality.ts';
import type { ManagedFieldsEntry } from '../meta.ts';
import { FieldSet } from './field-set.ts';
import { decodeFieldsV1, encodeFieldsV1 } from './fields-v1.ts';
import { isHollow } from './merge-type.ts';

export type Operation = 'Apply' | 'Update';

/** A field manager and the kind of request that it used. */
export interface Manager {
  readonly manager: string;
  readonly operation: Operation;
  readonly apiVersion: string;
  readonly subresource: string;
}

/** A manager and the fields it owns. `time` is when it last took ownership of a field, to the second. */
export interface ManagedEntry extends Manager {
  readonly set: FieldSet;
  readonly time: string | undefined;
}

/** An object's managers, keyed by `identityOf`. Immutable. */
export type Managed = ReadonlyMap<string, ManagedEntry>;

export const nobody: Managed = new Map();

/**
 * Returns the key that identifies a manager's entry. An Apply manager keeps its identity across API versions. Source:
 * managedfields/internal/managedfields.go, BuildManagerIdentifier.
 */
export function identityOf({ manager, operation, apiVersion, subresource }: Manager): string {
  return JSON.stringify({
    manager: manager === '' ? undefined : manager,
    operation,
    apiVersion: operation === 'Apply' ? undefined : apiVersion,
    subresource: subresource === '' ? undefined : subresource,
  });
}

/**
 * Decodes metadata.managedFields. Returns undefined if an entry is malformed. Source: the same file,
 * DecodeManagedFields.
 */
export function decodeManaged(entries: readonly ManagedFieldsEntry[]): Managed | undefined {
  const managed = new Map<string, ManagedEntry>();
  for (const entry of entries) {
    const { manager = '', operation, apiVersion = '', subresource = '', time, fieldsType, fieldsV1 } = entry;
    if ((operation !== 'Apply' && operation !== 'Update') || apiVersion === '' || fieldsType !== 'FieldsV1')
      return undefined;
    const set = fieldsV1 === undefined || fieldsV1 === null ? FieldSet.empty : decodeFieldsV1(fieldsV1);
    if (set === undefined) return undefined;
    const who = { manager, operation, apiVersion, subresource } as const;
    managed.set(identityOf(who), { ...who, set, time });
  }
  return managed;
}

/** Encodes the managers as metadata.managedFields, sorted. Source: the same file, encodeManagedFields. */
export function encodeManaged(managed: Managed): ManagedFieldsEntry[] {
  return [...managed.values()].sort(inOrder).map(({ manager, operation, apiVersion, subresource, time, set }) => ({
    ...(manager === '' ? {} : { manager }),
    operation,
    apiVersion,
    ...(time === undefined ? {} : { time }),
    fieldsType: 'FieldsV1',
    fieldsV1: encodeFieldsV1(set),
    ...(subresource === '' ? {} : { subresource }),
  }));
}

/** Sorts Apply before Update, then by time in whole seconds, name, API version and subresource. */
function inOrder(a: ManagedEntry, b: ManagedEntry): number {
  return (
    compareStrings(a.operation, b.operation) ||
    compareStrings(a.time ?? '', b.time ?? '') ||
    compareStrings(a.manager, b.manager) ||
    compareStrings(a.apiVersion, b.apiVersion) ||
    compareStrings(a.subresource, b.subresource)
  );
}

/**
 * An empty list, or a single empty entry, is a request to clear all managers. Source:
 * managedfields/internal/fieldmanager.go, isResetManagedFields.
 */
export function isReset(entries: readonly ManagedFieldsEntry[]): boolean {
  return entries.length === 0 || (entries.length === 1 && isHollow(entries[0]));
}

/** Whether the same managers own the same fields, ignoring timestamps. */
export function sameOwners(a: Managed, b: Managed): boolean {
  if (a === b) return true;
  if (a.size !== b.size) return false;
  for (const [id, { set, apiVersion }] of a) {
    const other = b.get(id);
    if (other === undefined || other.apiVersion !== apiVersion || !other.set.equals(set)) return false;
  }
  return true;
}

/** Sorts managers in the order that conflict messages list them. */
export const inNameOrder = (managed: Managed): [string, ManagedEntry][] =>
  [...managed].sort(([a], [b]) => compareStrings(a, b));
