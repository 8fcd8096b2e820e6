import type { PodInfo } from '../../framework/pod-info.ts';
import type { Snapshot } from '../../cache/snapshot.ts';
import type { NodeInfo } from '../../framework/node-info.ts';
import { type Constraint, countOf, hasAllKeys, includes, isSelective } from './constraint.ts';

interface Domain {
  value: string;
  count: number;
}

const none = (): Domain => ({ value: '', count: Infinity });

/** Returns the smallest count. Empty domains have no entry, so fewer entries than domains means 0. */
function fewestOf(counts: ReadonlyMap<string, number>, domains: number): number {
  if (counts.size < domains) return 0;
  let fewest = Infinity;
  for (const count of counts.values()) if (count < fewest) fewest = count;
  return fewest;
}

/**
 * The current spread for one constraint: pods per domain, and the two emptiest domains. Dry-run changes are stored
 * separately so that cloning is cheap.
 */
class Spread {
  readonly constraint: Constraint;
  private readonly counts: ReadonlyMap<string, number>;
  private changes: Map<string, number> | null = null;
  private readonly domains: ReadonlyMap<string, number>;
  /** The emptiest domain's count before any changes. */
  private readonly fewest: number;
  /** The two emptiest domains. They're computed only for dry runs, because that scans every domain. */
  private least: Domain | null = null;
  private second: Domain | null = null;

  constructor(constraint: Constraint, counts: ReadonlyMap<string, number>, domains: ReadonlyMap<string, number>) {
    this.constraint = constraint;
    this.counts = counts;
    this.domains = domains;
    this.fewest = fewestOf(counts, domains.size);
  }

  clone(): Spread {
    this.survey();
    const copy = Object.assign(Object.create(Spread.prototype) as Spread, this);
    copy.changes = this.changes && new Map(this.changes);
    copy.least = { ...this.least! };
    copy.second = { ...this.second! };
    return copy;
  }

  countIn(value: string): number {
    const count = this.counts.get(value) ?? 0;
    return this.changes === null ? count : count + (this.changes.get(value) ?? 0);
  }

  /** The emptiest domain's count, or 0 if there are fewer domains than minDomains. */
  get minimum(): number {
    if (this.domains.size < this.constraint.minDomains) return 0;
    return this.least === null ? this.fewest : this.least.count;
  }

  change(value: string, by: number): void {
    this.survey();
    const changes = (this.changes ??= new Map<string, number>());
    changes.set(value, (changes.get(value) ?? 0) + by);
    this.note(value, this.countIn(value));
  }

  private survey(): void {
    if (this.least !== null) return;
    this.least = none();
    this.second = none();
    for (const value of this.domains.keys()) this.note(value, this.counts.get(value) ?? 0);
  }

  /** Dry runs change one domain only, so knowing the two emptiest is enough. Source: plugins/podtopologyspread/filtering.go, criticalPaths. */
  private note(value: string, count: number): void {
    const [least, second] = [this.least!, this.second!];
    const known = least.value === value ? least : second.value === value ? second : null;
    if (known !== null) {
      known.count = count;
      if (least.count <= second.count) return;
      this.least = second;
      this.second = least;
    } else if (count < least.count) {
      this.second = least;
      this.least = { value, count };
    } else if (count < second.count) {
      this.second = { value, count };
    }
  }
}

/** The PreFilter state for a pod's hard constraints. */
export class SpreadFilterState {
  private readonly spreads: readonly Spread[];
  private readonly constraints: readonly Constraint[];
  /** For each constraint, 1 if the pod matches its own selector and 0 otherwise. */
  private readonly self: readonly number[];

  constructor(spreads: readonly Spread[], constraints: readonly Constraint[], self: readonly number[]) {
    this.spreads = spreads;
    this.constraints = constraints;
    this.self = self;
  }

  static of(snapshot: Snapshot, pod: PodInfo, constraints: readonly Constraint[]): SpreadFilterState {
    const spreads = constraints.map((constraint, i) => spreadOf(snapshot, pod, constraints, constraint, i));
    return new SpreadFilterState(
      spreads,
      constraints,
      constraints.map(({ selector }) => (selector.matches(pod.labels) ? 1 : 0)),
    );
  }

  clone(): SpreadFilterState {
    return new SpreadFilterState(
      this.spreads.map((spread) => spread.clone()),
      this.constraints,
      this.self,
    );
  }

  /** Returns 'fits', 'label' if the node lacks a topology label, or 'skew' if maxSkew would be exceeded. */
  check({ labels }: NodeInfo): 'fits' | 'label' | 'skew' {
    const { spreads, self } = this;
    for (let i = 0; i < spreads.length; i++) {
      const spread = spreads[i];
      const value = labels[spread.constraint.topologyKey];
      if (value === undefined) return 'label';
      if (spread.countIn(value) + self[i] - spread.minimum > spread.constraint.maxSkew) return 'skew';
    }
    return 'fits';
  }

  /** Records a pod being added to (1) or removed from (-1) a node in a dry run. */
  change(pod: PodInfo, other: PodInfo, node: NodeInfo, by: 1 | -1): void {
    if (other.namespace !== pod.namespace || !hasAllKeys(node.labels, this.constraints)) return;
    for (const spread of this.spreads) {
      const { constraint } = spread;
      if (constraint.selector.matches(other.labels) && includes(constraint, pod.pod, node))
        spread.change(node.labels[constraint.topologyKey], by);
    }
  }
}

function spreadOf(
  snapshot: Snapshot,
  pod: PodInfo,
  constraints: readonly Constraint[],
  constraint: Constraint,
  i: number,
): Spread {
  const count = countOf(snapshot.counts, constraint, pod.namespace);
  const keys = constraints.map(({ topologyKey }) => topologyKey);
  if (!isSelective(constraint, pod.pod))
    return new Spread(constraint, count.table(keys).sums[i], snapshot.domains(keys)[i]);
  const counts = new Map<string, number>();
  for (const node of snapshot.nodes) {
    if (!hasAllKeys(node.labels, constraints) || !includes(constraint, pod.pod, node)) continue;
    const value = node.labels[constraint.topologyKey];
    counts.set(value, (counts.get(value) ?? 0) + (count.byNode.get(node) ?? 0));
  }
  return new Spread(constraint, counts, counts);
}
