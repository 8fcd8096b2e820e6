import type { Cause, Failure } from '../logic/types.ts';
import type { Fix, Report } from './drill.ts';
import { notableRows } from './impact.ts';

/** The built-in lesson that explains each cause. Findings are listed in this order. */
export const LESSONS: Readonly<Record<Cause, string>> = {
  'one-replica': 'node-dies',
  'one-node': 'affinity',
  'one-zone': 'affinity',
  'no-controller': 'pod-dies',
  budget: 'draining',
  'no-capacity': 'pending',
  'zonal-volume': 'volumes',
  operator: 'say-it-once',
};

/** A cause with all the failures that showed it. */
export interface MergedFinding {
  readonly id: string;
  readonly cause: Cause;
  readonly objects: readonly string[];
  readonly services: readonly string[];
  /** Worst first. */
  readonly failures: readonly Failure[];
  /** The change for the worst failure that has one. */
  readonly fix: Fix | undefined;
}

const union = <T>(one: readonly T[] = [], other: readonly T[]): T[] => [...new Set([...one, ...other])];

/** One finding for each cause and object. Capacity belongs to the cluster, so it's one finding for all workloads. */
export function mergedFindings({ rows }: Report): MergedFinding[] {
  const merged = new Map<string, MergedFinding>();
  for (const row of union(notableRows(rows), rows))
    for (const { cause, object, services, fix } of row.outcome?.findings ?? []) {
      const id = cause === 'no-capacity' ? cause : `${cause} ${object}`;
      const known = merged.get(id);
      merged.set(id, {
        id,
        cause,
        objects: union(known?.objects, [object]),
        services: union(known?.services, services),
        failures: union(known?.failures, [row]),
        fix: known?.fix ?? fix,
      });
    }
  const order = Object.keys(LESSONS);
  return [...merged.values()].sort((a, b) => order.indexOf(a.cause) - order.indexOf(b.cause));
}

/** Groups the findings that one change fixes, so that the change is offered once. */
export function groupByFix(findings: readonly MergedFinding[]): MergedFinding[][] {
  const groups = new Map<string, MergedFinding[]>();
  for (const finding of findings) {
    const key = JSON.stringify(finding.fix?.commands ?? finding.id);
    groups.set(key, [...(groups.get(key) ?? []), finding]);
  }
  return [...groups.values()];
}
