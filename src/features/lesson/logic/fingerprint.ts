import type { Tables } from '../../../protocol/index.ts';
import { fnv1a32 } from '../../../simulation/apimachinery/hash.ts';

/** These are created and updated all the time. */
const VOLATILE: ReadonlySet<string> = new Set(['events', 'leases']);

/** A hash of what a scenario and its seed decide: which objects exist, with their UIDs, labels, specs and data. */
export function fingerprintOf({ objects }: Tables): string {
  let hash = 0;
  for (const [key, { resource, object }] of objects) {
    if (VOLATILE.has(resource)) continue;
    const { uid, labels } = object.metadata;
    hash ^= fnv1a32(JSON.stringify([key, uid, labels, object['spec'], object['data']]));
  }
  return (hash >>> 0).toString(36);
}
