import { invariant } from '../../../engine/index.ts';
import type { LogEntry, Snapshot } from './messages.ts';

/**
 * A member's raft log. Entries up to `committed` are final, and later ones may be replaced. Entries covered by a
 * snapshot are discarded. Source: etcd-io/raft v3.5 log.go.
 */
export class RaftLog {
  committed: number;
  applied: number;
  /** Everything up to here is on disk. */
  stable: number;
  private entries: LogEntry[];
  private before: { readonly index: number; readonly term: number };

  /** `entries` must directly follow `before`. The log takes ownership of the array. */
  constructor(
    before: { readonly index: number; readonly term: number },
    entries: LogEntry[],
    committed: number,
    applied: number,
  ) {
    this.before = before;
    this.entries = entries;
    this.committed = committed;
    this.applied = applied;
    this.stable = this.lastIndex;
  }

  get firstIndex(): number {
    return this.before.index + 1;
  }

  get lastIndex(): number {
    return this.before.index + this.entries.length;
  }

  get lastTerm(): number {
    return this.termOf(this.lastIndex)!;
  }

  entry(index: number): LogEntry | undefined {
    return this.entries[index - this.firstIndex];
  }

  /** Returns an entry's term, or undefined if the entry was compacted or doesn't exist yet. */
  termOf(index: number): number | undefined {
    return index === this.before.index ? this.before.term : this.entry(index)?.term;
  }

  /** Entries with index in [from, to). */
  slice(from: number, to: number): readonly LogEntry[] {
    return this.entries.slice(from - this.firstIndex, to - this.firstIndex);
  }

  /** Returns whether a candidate with this last entry has a log at least as up to date as this one. */
  isUpToDate(index: number, term: number): boolean {
    return term > this.lastTerm || (term === this.lastTerm && index >= this.lastIndex);
  }

  /** Appends entries, which may overwrite uncommitted ones. */
  append(entries: readonly LogEntry[]): void {
    if (entries.length === 0) return;
    const [{ index }] = entries;
    invariant(index > this.committed, 'what is committed is never replaced');
    this.entries.length = index - this.firstIndex;
    for (const entry of entries) this.entries.push(entry);
    this.stable = Math.min(this.stable, index - 1);
  }

  /**
   * Appends a leader's entries after the entry (index, term). Returns the last index that both logs share, or undefined
   * if this log doesn't have that entry.
   */
  takeOver(index: number, term: number, entries: readonly LogEntry[]): number | undefined {
    if (this.termOf(index) !== term) return undefined;
    const conflict = entries.findIndex((entry) => this.termOf(entry.index) !== entry.term);
    if (conflict >= 0) this.append(entries.slice(conflict));
    return index + entries.length;
  }

  /** Returns the last index at or before `index` whose term is at most `term`, where two logs may still match. */
  lastWithTerm(index: number, term: number): number {
    let at = Math.min(index, this.lastIndex);
    while ((this.termOf(at) ?? 0) > term) at--;
    return at;
  }

  commitTo(index: number): void {
    invariant(index <= this.lastIndex, 'nobody can agree on what this member does not have');
    if (index > this.committed) this.committed = index;
  }

  /** Discards entries up to `index`, which must already be applied. */
  compact(index: number): void {
    if (index < this.firstIndex) return;
    invariant(index <= this.applied, 'only what was applied can be forgotten');
    const term = this.termOf(index)!;
    this.entries.splice(0, index - this.before.index);
    this.before = { index, term };
  }

  /** Resets the log to start after a snapshot. */
  restore({ index, term }: Snapshot): void {
    this.before = { index, term };
    this.entries = [];
    this.committed = this.stable = index;
  }
}
