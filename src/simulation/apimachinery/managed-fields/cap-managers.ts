import { compareStrings } from '../equality.ts';
import { identityOf, type Managed, type ManagedEntry } from './managers.ts';

const UPDATE_MANAGERS_MAX = 10;
const BUCKET = 'ancient-changes';

/**
 * Keeps at most ten Update entries by merging the oldest of each API version into one bucket. Source: kubernetes v1.32
 * apimachinery/pkg/util/managedfields/internal/capmanagers.go.
 */
export function capUpdateManagers(managed: Managed): Managed {
  const updaters = [...managed].filter(([, { operation }]) => operation === 'Update');
  let tooMany = updaters.length - UPDATE_MANAGERS_MAX;
  if (tooMany <= 0) return managed;
  const capped = new Map(managed);
  const firstOfVersion = new Map<string, string>();
  for (const [id, entry] of updaters.sort(oldestFirst)) {
    if (tooMany <= 0) break;
    const { apiVersion } = entry;
    const first = firstOfVersion.get(apiVersion);
    if (first === undefined) {
      firstOfVersion.set(apiVersion, id);
      continue;
    }
    pour(capped, first, id, entry);
    tooMany--;
  }
  return capped;
}

function oldestFirst(
  [a, { time: aTime = '' }]: [string, ManagedEntry],
  [b, { time: bTime = '' }]: [string, ManagedEntry],
): number {
  return compareStrings(aTime, bTime) || compareStrings(a, b);
}

/** Merges an entry into its API version's bucket. A new bucket starts from the entry `first`. */
function pour(capped: Map<string, ManagedEntry>, first: string, id: string, entry: ManagedEntry): void {
  const who = { manager: BUCKET, operation: 'Update', apiVersion: entry.apiVersion, subresource: '' } as const;
  const bucketId = identityOf(who);
  const bucket = capped.get(bucketId) ?? capped.get(first)!;
  if (!capped.has(bucketId)) capped.delete(first);
  capped.delete(id);
  capped.set(bucketId, { ...who, set: bucket.set.union(entry.set), time: entry.time });
}
