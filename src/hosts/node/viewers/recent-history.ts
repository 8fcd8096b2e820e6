import type { WireChange } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import type { Passage } from './chronicle.ts';

/** The history reaches back by both of these. The stage draws 50 seconds of heartbeats from it. */
export const RECENT_US = 60 * SECOND_US;
const RECENT_CHANGES = 2_000;

/**
 * Collapses all but the recent changes into one per record. The result leads to the same state. A reader that `isNew`
 * has no records yet, so it doesn't get the collapsed deletions.
 */
export function withRecentHistory(passage: Passage, isNew: boolean): Passage {
  const { changes, sinceUs = 0 } = passage;
  const fromUs = (changes.at(-1)?.atUs ?? 0) - RECENT_US;
  const end = changes.slice(0, -RECENT_CHANGES).findLastIndex(({ atUs }) => atUs < fromUs) + 1;
  const older = lastOfEach(changes.slice(0, end), ({ table, key }) => `${table}/${key}`);
  // A busy process's large record is sampled many times a second.
  const recent = lastOfEach(changes.slice(end), (change) =>
    change.table === 'actors' ? `${Math.floor(change.atUs / SECOND_US)}/${change.key}` : change,
  );
  return {
    ...passage,
    changes: [...older.filter(({ after }) => after !== null || !isNew), ...recent],
    ...(end > 0 && { sinceUs: Math.max(sinceUs, changes[end - 1]!.atUs) }),
  };
}

/** The last change of each group, in their original order. */
function lastOfEach(changes: readonly WireChange[], groupOf: (change: WireChange) => unknown): WireChange[] {
  const last = new Map<unknown, WireChange>();
  for (const change of changes) {
    const group = groupOf(change);
    last.delete(group);
    last.set(group, change);
  }
  return [...last.values()];
}
