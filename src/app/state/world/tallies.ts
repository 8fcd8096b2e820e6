import { createStore } from 'zustand/vanilla';
import { indexAfter, type TallyRecord } from '../../../protocol/index.ts';

/** Enough for a few hours of one request stream. */
const KEPT = 20_000;

/** Outcomes of end-user requests, in time order. */
export class Tallies {
  private all: TallyRecord[] = [];
  /** Increases whenever the records change. */
  readonly version = createStore<number>()(() => 0);
  private readonly passes: (tally: TallyRecord) => boolean;

  constructor(passes: Tallies['passes'] = () => true) {
    this.passes = passes;
  }

  take(tallies: readonly TallyRecord[]): void {
    if (tallies.length === 0) return;
    for (const tally of tallies) this.all.push(tally);
    if (this.all.length > KEPT * 1.1) this.all = this.all.slice(-KEPT);
    this.tell();
  }

  /** The records that pass, with atUs in (fromUs, toUs], oldest first. */
  between(fromUs: number, toUs: number): readonly TallyRecord[] {
    return this.all.slice(indexAfter(this.all, fromUs), indexAfter(this.all, toUs)).filter(this.passes);
  }

  /** Removes records after `us`. */
  truncate(us: number): void {
    this.all.length = indexAfter(this.all, us);
    this.tell();
  }

  clear(): void {
    this.truncate(-1);
  }

  private tell(): void {
    this.version.setState((version) => version + 1, true);
  }
}
