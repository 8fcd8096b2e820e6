import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isMap } from '../../../apimachinery/managed-fields/merge-type.ts';

type Fields = Readonly<Record<string, unknown>>;

/** These fields have no manager, and they differ from write to write. */
const unowned: ReadonlySet<string> = new Set([
  'name',
  'namespace',
  'uid',
  'creationTimestamp',
  'generation',
  'resourceVersion',
  'managedFields',
  'selfLink',
]);

/**
 * Returns a signature of the fields that a write changed, if they're all scalars near the top level, such as a Lease's
 * renewTime. Otherwise returns undefined. Equal signatures identify heartbeats that keep changing the same fields.
 */
export function changedPlaces(live: KubeObject, next: KubeObject): string | undefined {
  if (!sameMetadata(live.metadata as Fields | undefined, next.metadata as Fields)) return undefined;
  return changedIn(live, next, '', true);
}

function changedIn(live: Fields, next: Fields, at: string, deeper: boolean): string | undefined {
  const keys = Object.keys(next);
  if (keys.length !== Object.keys(live).length) return undefined;
  let places = '';
  for (const key of keys) {
    const [before, after] = [live[key], next[key]];
    if (before === after || (deeper && key === 'metadata')) continue;
    const place = arePlain(before, after)
      ? `${at}${key}\n`
      : deeper && areMaps(before, after)
        ? changedIn(before as Fields, after as Fields, `${key}.`, false)
        : undefined;
    if (place === undefined) return undefined;
    places += place;
  }
  return places;
}

const isPlain = (value: unknown): boolean => value !== undefined && value !== null && typeof value !== 'object';
const arePlain = (a: unknown, b: unknown): boolean => isPlain(a) && isPlain(b);
const areMaps = (a: unknown, b: unknown): boolean => isMap(a) && isMap(b);

function sameMetadata(live: Fields | undefined, next: Fields): boolean {
  if (live === next) return true;
  return live !== undefined && ownedKeysAreSame(live, next) && ownedKeysAreSame(next, live);
}

function ownedKeysAreSame(a: Fields, b: Fields): boolean {
  for (const key of Object.keys(a)) if (a[key] !== b[key] && !unowned.has(key)) return false;
  return true;
}
