import { addMember } from '../../../../protocol/collections.ts';
import type { Requirement, Selector } from '../../../apimachinery/labels.ts';
import { bump, type NodeInfo } from '../framework/node-info.ts';
import type { PodInfo } from '../framework/pod-info.ts';

/** Which pods to count: those in one of the namespaces that satisfy all selectors. */
export interface PodQuery {
  /** A unique key for the query. */
  readonly key: string;
  /** null: all namespaces. */
  readonly namespaces: ReadonlySet<string> | null;
  readonly selectors: readonly Selector[];
  /** Leaves out pods that are being deleted. */
  readonly aliveOnly: boolean;
}

type Labels = Readonly<Record<string, string>>;

/** Sums per topology value over the nodes that have all of the keys; `sums[i]` belongs to `keys[i]`. */
export class TopologyTable {
  readonly keys: readonly string[];
  readonly sums: readonly Map<string, number>[];

  constructor(keys: readonly string[]) {
    this.keys = keys;
    this.sums = keys.map(() => new Map<string, number>());
  }

  add(labels: Labels, by: number): void {
    const { keys, sums } = this;
    for (let i = 0; i < keys.length; i++) if (labels[keys[i]] === undefined) return;
    for (let i = 0; i < keys.length; i++) bump(sums[i], labels[keys[i]], by);
  }
}

/** Counts the pods that match a query, per node and per topology value. It's updated as pods are added and removed. */
export class PodCount {
  readonly byNode = new Map<NodeInfo, number>();
  private readonly tables = new Map<string, TopologyTable>();
  private readonly query: PodQuery;

  constructor(query: PodQuery) {
    this.query = query;
  }

  matches(pod: PodInfo): boolean {
    const { namespaces, selectors, aliveOnly } = this.query;
    if ((namespaces !== null && !namespaces.has(pod.namespace)) || (aliveOnly && pod.terminating)) return false;
    for (const selector of selectors) if (!selector.matches(pod.labels)) return false;
    return true;
  }

  add(node: NodeInfo, by: number): void {
    const count = (this.byNode.get(node) ?? 0) + by;
    if (count === 0) this.byNode.delete(node);
    else this.byNode.set(node, count);
    for (const table of this.tables.values()) table.add(node.labels, by);
  }

  /** Returns the sums for these topology keys. They're computed on first use and then kept up to date. */
  table(keys: readonly string[]): TopologyTable {
    const name = keys.length === 1 ? keys[0] : keys.join('\n');
    let table = this.tables.get(name);
    if (table === undefined) {
      this.tables.set(name, (table = new TopologyTable(keys)));
      for (const [node, count] of this.byNode) table.add(node.labels, count);
    }
    return table;
  }

  relabel(node: NodeInfo, before: Labels): void {
    const count = this.byNode.get(node);
    if (count === undefined) return;
    for (const table of this.tables.values()) {
      table.add(before, -count);
      table.add(node.labels, count);
    }
  }
}

const MOST_QUERIES = 4096;

/**
 * Counts matching pods by location without scanning all pods, by keeping each query's result up to date. Queries are
 * indexed by one required label, so a pod change is checked only against queries that may match.
 */
export class PodCounts {
  private readonly counts = new Map<string, PodCount>();
  private readonly byLabel = new Map<string, Set<PodCount>>();
  private readonly loose = new Set<PodCount>();
  private readonly nodes: () => Iterable<NodeInfo>;

  constructor(nodes: () => Iterable<NodeInfo>) {
    this.nodes = nodes;
  }

  /** Returns the count for a key that was queried before, which avoids building the query. */
  known(key: string): PodCount | undefined {
    return this.counts.get(key);
  }

  count(query: PodQuery): PodCount {
    const known = this.counts.get(query.key);
    if (known !== undefined) return known;
    // Clearing everything is rare and cheap enough, and queries still in use are rebuilt on demand.
    if (this.counts.size >= MOST_QUERIES) this.clear();
    const made = new PodCount(query);
    this.counts.set(query.key, made);
    this.file(made, query);
    for (const node of this.nodes()) for (const pod of node.pods) if (made.matches(pod)) made.add(node, 1);
    return made;
  }

  /** Records a pod being added to (1) or removed from (-1) a node. */
  follow(pod: PodInfo, node: NodeInfo, by: 1 | -1): void {
    for (const count of this.loose) if (count.matches(pod)) count.add(node, by);
    if (this.byLabel.size === 0 || !pod.labels) return;
    for (const key of Object.keys(pod.labels)) {
      const interested = this.byLabel.get(`${key}=${pod.labels[key]}`);
      if (interested) for (const count of interested) if (count.matches(pod)) count.add(node, by);
    }
  }

  relabel(node: NodeInfo, before: Labels): void {
    for (const count of this.counts.values()) count.relabel(node, before);
  }

  private file(count: PodCount, query: PodQuery): void {
    const label = anchorOf(query.selectors);
    if (label === undefined) this.loose.add(count);
    else addMember(this.byLabel, label, count);
  }

  private clear(): void {
    this.counts.clear();
    this.byLabel.clear();
    this.loose.clear();
  }
}

/** A label that every pod of the query must have, as `key=value`. */
function anchorOf(selectors: readonly Selector[]): string | undefined {
  for (const selector of selectors) {
    const exact = selector.requirements.find(isExact);
    if (exact !== undefined) return `${exact.key}=${exact.values[0]}`;
  }
  return undefined;
}

const isExact = ({ operator, values }: Requirement): boolean =>
  values.length === 1 && (operator === '=' || operator === 'in');
