import {
  type ActorRecord,
  indexAfter,
  inspectionOf,
  type ObjectRecord,
  type UsageRow,
  type WireChange,
} from '../../../protocol/index.ts';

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

/** An autoscaler's replica counts at one point in time. */
export interface Size {
  readonly atUs: number;
  readonly current: number;
  readonly desired: number;
}

const AUTOSCALERS = 'horizontalpodautoscalers/';

/** Metric samples, collected incrementally from world changes. All lists are sorted by time. */
export class Samples {
  readonly scrapes: Scrape[] = [];
  readonly streams = new Map<string, Second[]>();
  readonly autoscalers = new Map<string, Size[]>();
  /** The time up to which changes have been read. */
  untilUs = -1;

  take(changes: readonly WireChange[], untilUs: number): void {
    for (const { table, key, after, atUs } of changes) {
      if (after === null) continue;
      if (table === 'actors') this.actor(after as ActorRecord, atUs);
      else if (table === 'objects' && key.startsWith(AUTOSCALERS)) this.autoscaler(key, after as ObjectRecord, atUs);
    }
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
      add(this.streams, host ?? `${service}:${port}`, { atUs, answered, failed: failed + refused + lost, latencyUs });
    }
  }

  private autoscaler(key: string, { object }: ObjectRecord, atUs: number): void {
    const { currentReplicas: current = 0, desiredReplicas: desired = 0 } = object['status'] ?? {};
    add(this.autoscalers, key.slice(AUTOSCALERS.length), { atUs, current, desired });
  }
}

const byName = (rows: readonly UsageRow[]): ReadonlyMap<string, Used> =>
  new Map(rows.map(([name, millicores, bytes]) => [name, [millicores, bytes]]));

function add<T>(lists: Map<string, T[]>, key: string, item: T): void {
  const list = lists.get(key);
  if (list) list.push(item);
  else lists.set(key, [item]);
}

/** Returns the items in [fromUs, toUs] plus the preceding one, so that a line starts at the chart's edge. */
export function within<T extends { readonly atUs: number }>(
  list: readonly T[],
  fromUs: number,
  toUs: number,
): readonly T[] {
  const end = indexAfter(list, toUs);
  return list.slice(Math.max(0, indexAfter(list, fromUs) - 1), end);
}
