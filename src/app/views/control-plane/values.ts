import { memoized } from '../../../protocol/collections.ts';
import type { ObjectRecord } from '../../../protocol/index.ts';
import type { KeyHistory, Version } from './revisions.ts';

/** A field of a stored object. `value` is undefined if this write removed it, and `before` is its previous value. */
interface Field {
  readonly path: string;
  readonly value: string | undefined;
  readonly before?: string | undefined;
  readonly isChanged: boolean;
}

const MASK = '••••';
const MAX_VALUE = 80;
const BOOKKEEPING =
  /^metadata\.(managedFields|resourceVersion|generation|uid|creationTimestamp)|last-applied-configuration|Time$|observedGeneration$/;
const NOTABLE = /^data\.|^spec\.(replicas|nodeName|clusterIP)$|^spec\..*\.image$|^status\.phase$/;
const IDENTITY = ['apiVersion', 'kind', 'metadata.name'];

/** An object's values by field path. */
const leavesOf = memoized((record: ObjectRecord): ReadonlyMap<string, string> => {
  const leaves = new Map<string, string>();
  const visit = (value: unknown, path: string): void => {
    if (value === undefined || BOOKKEEPING.test(path)) return;
    if (typeof value !== 'object' || value === null) return void leaves.set(path, String(value));
    for (const [name, child] of Object.entries(value))
      visit(child, Array.isArray(value) ? `${path}[${name}]` : path === '' ? name : `${path}.${name}`);
  };
  visit(record.object, '');
  return leaves;
});

function displayed({ key }: KeyHistory, path: string, value: string | undefined): string | undefined {
  if (value === undefined) return undefined;
  return key.startsWith('secrets/') && path.startsWith('data.') ? MASK : value.slice(0, MAX_VALUE).replace(/\s+/g, ' ');
}

/** The fields worth reading in a version: what its write changed, then what identifies the object, then its data. */
export function fieldsOf(history: KeyHistory, version: Version): Field[] {
  const previous = history.versions[history.versions.indexOf(version) - 1]?.record;
  const [now, before] = [version.record, previous].map((one) => (one ? leavesOf(one) : new Map<string, string>()));
  const changed = previous
    ? [...new Set([...now.keys(), ...before.keys()])].filter((path) => now.get(path) !== before.get(path))
    : [];
  const isNotable = (path: string): boolean => NOTABLE.test(path);
  const paths = [
    ...changed.filter(isNotable),
    ...changed.slice(0, 2),
    ...IDENTITY,
    ...[...now.keys()].filter(isNotable),
  ];
  return [...new Set(paths)].map((path) => ({
    path,
    value: displayed(history, path, now.get(path)),
    before: displayed(history, path, before.get(path)),
    isChanged: changed.includes(path),
  }));
}

/** The notable fields, in the same order for every version. A pod's are its node and its phase, even if unset. */
export function mainFieldsOf(history: KeyHistory, version: Version): Field[] {
  const fields = fieldsOf(history, version);
  const notable = fields.map(({ path }) => path).filter((path) => NOTABLE.test(path));
  const paths = history.key.startsWith('pods/') ? ['spec.nodeName', 'status.phase'] : notable.sort();
  if (paths.length === 0) return fields;
  return paths.map((path) => fields.find((one) => one.path === path) ?? { path, value: undefined, isChanged: false });
}

/** Returns a function that labels a key's versions by one field, which is the notable one that changed last. */
export function labelerOf(history: KeyHistory): (version: Version) => string | undefined {
  if (history.key.startsWith('pods/')) return ({ record }) => record?.object['status']?.phase as string | undefined;
  const all = history.versions
    .flatMap(({ record }) => (record ? [leavesOf(record)] : []))
    .slice(-20)
    .reverse();
  const notable = [...(all[0]?.keys() ?? [])].filter((path) => NOTABLE.test(path));
  const changed = all.flatMap((leaves) => notable.filter((path) => leaves.get(path) !== all[0]!.get(path)));
  const path = changed[0] ?? notable[0];
  return ({ record }) => {
    const value = path && record ? displayed(history, path, leavesOf(record).get(path)) : undefined;
    return path === 'spec.replicas' && value ? `×${value}` : value;
  };
}
