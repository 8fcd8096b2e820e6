import { bisect } from '../../../../protocol/bisect.ts';
import type { KeyValue } from '../../../contracts/etcd.ts';

/** A key value whose version is 0 is a tombstone: the key was deleted at its modRevision. */
export const isTombstone = (kv: KeyValue): boolean => kv.version === 0;

/** The index of the first entry with modRevision ≥ `revision` in a list that is sorted by modRevision. */
export const firstAtOrAfter = (list: readonly KeyValue[], revision: number): number =>
  bisect(list.length, (index) => list[index].modRevision < revision);

/** Returns a key's value at `revision`: the last entry at or before it, unless that is a tombstone. */
export function aliveAt(history: readonly KeyValue[], revision: number): KeyValue | undefined {
  let kv = history[history.length - 1];
  // Nearly all reads are for the current revision, so check the last entry before searching.
  if (kv.modRevision > revision) {
    // One revision may write a key twice (delete, then put): its last entry counts.
    const index = firstAtOrAfter(history, revision + 1) - 1;
    if (index < 0) return undefined;
    kv = history[index];
  }
  return isTombstone(kv) ? undefined : kv;
}
