import {
  applyChange,
  type Bookmark,
  emptyTables,
  type FleetBlock,
  type LinkRate,
  type MarkRecord,
  type MessageFate,
  type MessageRecord,
  type OutputRecord,
  type TableName,
  type TallyRecord,
  type TripRecord,
  type WireChange,
} from '../../../protocol/index.ts';
import type { Observation } from '../../../simulation/cluster/observe/observer.ts';
import { Tape } from './tape.ts';

export type Fate = readonly [number, MessageFate, number];

/** A reader's position in each list of the chronicle. */
export interface ChroniclePlace {
  changes: number;
  fleet: number;
  messages: number;
  fates: number;
  rates: number;
  marks: number;
  bookmarks: number;
  output: number;
  tallies: number;
  trips: number;
}

/** The contents of a chronicle between two positions. */
export type Passage = Observation & { readonly more: boolean };

const KEPT_CHANGES = 50_000;
const MAX_CHANGES = 4_000;
const tables: readonly TableName[] = ['machines', 'links', 'actors', 'objects', 'readings', 'actions'];

/**
 * The history of a run, which each viewer reads at its own speed. A viewer that joins late starts with a snapshot of
 * the state before the oldest retained change.
 */
export class Chronicle {
  private readonly world = emptyTables();
  private worldAtUs = 0;
  /** Changes before index `end` were coalesced, so the history is complete only from `sinceUs`. */
  private outcome = { end: 0, sinceUs: 0 };
  private readonly changes = new Tape<WireChange>(KEPT_CHANGES, (dropped) => this.fold(dropped));
  private readonly fleet = new Tape<FleetBlock>(2_000);
  private readonly messages = new Tape<MessageRecord>(800);
  private readonly fates = new Tape<Fate>(2_000);
  private readonly rates = new Tape<LinkRate>(1_000);
  private readonly marks = new Tape<MarkRecord>(10_000);
  private readonly bookmarks = new Tape<Bookmark>(1_000);
  readonly output = new Tape<OutputRecord>(5_000);
  private readonly tallies = new Tape<TallyRecord>(3_600);
  private readonly trips = new Tape<TripRecord>(400);

  write({ changes, sinceUs, fleet = [], tallies = [], trips = [], ...observed }: Observation): void {
    const { messages, fates, rates, marks, bookmarks, output } = observed;
    this.changes.append(changes);
    if (sinceUs !== undefined) this.outcome = { end: this.changes.end, sinceUs };
    this.fleet.append(fleet);
    this.messages.append(messages);
    this.fates.append(fates);
    this.rates.append(rates);
    this.marks.append(marks);
    this.bookmarks.append(bookmarks);
    this.output.append(output);
    this.tallies.append(tallies);
    this.trips.append(trips);
  }

  /** The position of a new reader. Its first read includes the full state. */
  beginning(): ChroniclePlace {
    return {
      changes: -1,
      fleet: this.fleet.end,
      messages: this.messages.end,
      fates: this.fates.end,
      rates: this.rates.end,
      marks: this.marks.first,
      bookmarks: this.bookmarks.first,
      output: this.output.first,
      tallies: this.tallies.first,
      trips: this.trips.first,
    };
  }

  /** The position of a reader that has read everything. */
  end(): ChroniclePlace {
    const { changes, fleet, messages, fates, rates, marks, bookmarks, output, tallies, trips } = this;
    return {
      changes: changes.end,
      fleet: fleet.end,
      messages: messages.end,
      fates: fates.end,
      rates: rates.end,
      marks: marks.end,
      bookmarks: bookmarks.end,
      output: output.end,
      tallies: tallies.end,
      trips: trips.end,
    };
  }

  /** Whether the change-by-change history still goes back to `us`. */
  reaches(us: number): boolean {
    return Math.max(this.worldAtUs, this.outcome.sinceUs) <= us;
  }

  /** Whether changes were dropped before a reader at this position read them, so it needs the full state again. */
  isBehind({ changes, fleet }: ChroniclePlace): boolean {
    return (changes >= 0 && changes < this.changes.first) || fleet < this.fleet.first;
  }

  isAtEnd(place: ChroniclePlace): boolean {
    return (
      place.changes === this.changes.end &&
      place.fleet === this.fleet.end &&
      place.messages === this.messages.end &&
      place.fates === this.fates.end &&
      place.marks === this.marks.end &&
      place.output === this.output.end &&
      place.tallies === this.tallies.end
    );
  }

  /** Reads the next entries, with at most `maxChanges` of the history, and advances `place` past them. */
  read(place: ChroniclePlace, maxChanges = MAX_CHANGES): Passage {
    const start = place.changes < 0 ? this.wholeWorld() : [];
    const from = Math.max(place.changes, this.changes.first);
    const changes = this.changes.read(from, maxChanges);
    const fleet = this.fleet.read(place.fleet);
    const sinceUs = Math.max(
      place.changes < 0 ? this.worldAtUs : 0,
      from < this.outcome.end ? this.outcome.sinceUs : 0,
    );
    const passage = {
      ...(fleet.length > 0 ? { fleet } : {}),
      ...(sinceUs > 0 ? { sinceUs } : {}),
      changes: start.length === 0 ? changes : [...start, ...changes],
      messages: this.messages.read(place.messages),
      fates: this.fates.read(place.fates),
      rates: summed(this.rates.read(place.rates)),
      marks: this.marks.read(place.marks),
      bookmarks: this.bookmarks.read(place.bookmarks),
      output: this.output.read(place.output),
      tallies: this.tallies.read(place.tallies),
      trips: this.trips.read(place.trips),
      more: from + changes.length < this.changes.end,
    };
    Object.assign(place, this.end(), { changes: from + changes.length });
    return passage;
  }

  private fold(dropped: readonly WireChange[]): void {
    for (const change of dropped) applyChange(this.world, change);
    this.worldAtUs = dropped.at(-1)!.atUs;
  }

  private wholeWorld(): WireChange[] {
    const changes: WireChange[] = [];
    for (const table of tables)
      for (const [key, after] of this.world[table]) changes.push({ atUs: this.worldAtUs, table, key, after, span: 0 });
    return changes;
  }
}

function summed(rates: readonly LinkRate[]): readonly LinkRate[] {
  if (rates.length < 2) return rates;
  const sums = new Map<string, LinkRate>();
  for (const rate of rates) {
    const key = `${rate.from}|${rate.to}|${rate.kind}`;
    sums.set(key, { ...rate, count: rate.count + (sums.get(key)?.count ?? 0) });
  }
  return [...sums.values()];
}
