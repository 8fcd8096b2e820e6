import { compareStrings } from '../../../apimachinery/equality.ts';
import type { Snapshot } from '../cache/snapshot.ts';
import type { NodeStatuses } from './interface.ts';
import type { NodeInfo } from './node-info.ts';
import { Status } from './status.ts';

/**
 * Explains why a pod is unschedulable, with a status for each node (by snapshot index) and a default for the rest.
 * Source: kubernetes v1.32 pkg/scheduler/framework/types.go, Diagnosis, NodeToStatus and FitError.
 */
export class Diagnosis implements NodeStatuses {
  readonly nodeCount: number;
  absent: Status = NO_STATUS;
  preFilterMessage = '';
  postFilterMessage = '';
  /** The plugins that rejected the pod on some node. Their events requeue it. */
  readonly unschedulablePlugins = new Set<string>();
  /** The rejected nodes in order, and their reasons. */
  private readonly refused: NodeInfo[] = [];
  private readonly reasons: Status[] = [];
  /** The same reasons by snapshot index. Built lazily, because only unschedulable pods need lookups. */
  private known: (Status | undefined)[] | undefined;
  private latest: Status | undefined;
  private readonly snapshot: Snapshot;

  constructor(snapshot: Snapshot) {
    this.snapshot = snapshot;
    this.nodeCount = snapshot.nodes.length;
  }

  private get statuses(): (Status | undefined)[] {
    if (this.known === undefined) {
      this.known = new Array<Status | undefined>(this.nodeCount).fill(undefined);
      for (let i = 0; i < this.refused.length; i++) this.known[this.refused[i].index] = this.reasons[i];
    }
    return this.known;
  }

  set(node: NodeInfo, status: Status): void {
    if (this.known !== undefined) this.known[node.index] = status;
    this.refused.push(node);
    this.reasons.push(status);
    // Consecutive nodes are usually rejected for the same reason.
    if (status === this.latest) return;
    this.latest = status;
    if (status.plugin !== '') this.unschedulablePlugins.add(status.plugin);
  }

  /**
   * Returns up to 100 rejected nodes: those rejected individually, then those that no plugin evaluated and that don't
   * fit.
   */
  refusedNodes(fitting: readonly NodeInfo[]): readonly NodeInfo[] {
    if (this.absent === NO_STATUS) return this.refused.slice(0, MOST_REFUSED);
    const others = this.snapshot.nodes.filter(
      (node) => this.statuses[node.index] === undefined && !fitting.includes(node),
    );
    return [...this.refused, ...others].slice(0, MOST_REFUSED);
  }

  /** Why each of the first `count` nodes of `refusedNodes` was refused. */
  reasonsOfRefused(count: number): readonly Status[] {
    const reasons = this.reasons.slice(0, count);
    while (reasons.length < count) reasons.push(this.absent);
    return reasons;
  }

  get(name: string): Status | undefined {
    const node = this.snapshot.get(name);
    return node === undefined ? this.absent : (this.statuses[node.index] ?? this.absent);
  }

  preemptable(): NodeInfo[] {
    const absentHelps = this.absent.code === 'Unschedulable';
    return this.snapshot.nodes.filter((node) => {
      const status = this.statuses[node.index];
      return status === undefined ? absentHelps : status.code === 'Unschedulable';
    });
  }

  /** Returns the message for the PodScheduled condition and the FailedScheduling event. */
  message(): string {
    let text = `0/${this.nodeCount} nodes are available:`;
    if (this.preFilterMessage !== '') text += ` ${this.preFilterMessage}.`;
    else text += histogram(this.statuses, this.absent);
    return this.postFilterMessage === '' ? text : `${text} ${this.postFilterMessage}`;
  }
}

const MOST_REFUSED = 100;
const NO_STATUS = new Status('UnschedulableAndUnresolvable', []);

/** Formats ' 1 Insufficient memory, 7 Insufficient cpu.'. Entries sort as strings, so 10 comes before 7. */
function histogram(statuses: readonly (Status | undefined)[], absent: Status): string {
  const counts = new Map<string, number>();
  for (const status of statuses)
    for (const reason of (status ?? absent).reasons) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  if (counts.size === 0) return '';
  const lines = [...counts].map(([reason, count]) => `${count} ${reason}`).sort(compareStrings);
  return ` ${lines.join(', ')}.`;
}
