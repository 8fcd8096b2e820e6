import { append } from '../../../protocol/collections.ts';
import { type ActorRecord, indexAfter, inspectionOf, type UsageRow, type WireChange } from '../../../protocol/index.ts';

/** CPU and memory usage. */
export type Used = readonly [millicores: number, bytes: number];

/** One scrape of metrics-server. */
export interface Scrape {
  readonly atUs: number;
  readonly nodes: ReadonlyMap<string, Used>;
  readonly pods: ReadonlyMap<string, Used>;
}

/** The outcomes of user requests during one second. */
export interface Second {
  readonly atUs: number;
  readonly answered: number;
  readonly failed: number;
  readonly latencyUs: number;
}

/** Metric samples, collected incrementally from world changes. All lists are sorted by time. */
export class Samples {
  readonly scrapes: Scrape[] = [];
  readonly streams = new Map<string, Second[]>();

  /** The time up to which changes have been read. */
  untilUs = -1;

  take(changes: readonly WireChange[], untilUs: number): void {
    for (const { table, after, atUs } of changes)
      if (table === 'actors' && after) this.actor(after as ActorRecord, atUs);
    this.untilUs = untilUs;
  }

  private actor(record: ActorRecord, atUs: number): void {
    const measured = inspectionOf(record, 'metrics-server');
    // The record can be sent again without a new scrape.
    if (measured && measured.scrapedAtUs >= 0 && measured.scrapedAtUs !== this.scrapes.at(-1)?.atUs)
      this.scrapes.push({
        atUs: measured.scrapedAtUs,
        nodes: byName(measured.nodes),
        pods: byName(measured.pods),
      });
    for (const { service, port, host, last } of inspectionOf(record, 'traffic')?.streams ?? []) {
      const { answered, failed, refused, lost, latencyUs } = last;
      append(this.streams, host ?? `${service}:${port}`, {
        atUs,
        answered,
        failed: failed + refused + lost,
        latencyUs,
      });
    }
  }
}

const byName = (rows: readonly UsageRow[]): ReadonlyMap<string, Used> =>
  new Map(rows.map(([name, millicores, bytes]) => [name, [millicores, bytes]]));

/** Returns the items in [fromUs, toUs] plus the preceding one, so that a line starts at the chart's edge. */
export function within<T extends { readonly atUs: number }>(
  list: readonly T[],
  fromUs: number,
  toUs: number,
): readonly T[] {
  const end = indexAfter(list, toUs);
  return list.slice(Math.max(0, indexAfter(list, fromUs) - 1), end);
}
