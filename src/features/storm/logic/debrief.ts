import type { LoggedCommand, Storm, TrafficMinute, TallyRecord } from '../../../protocol/index.ts';
import { MINUTE_US } from '../../../protocol/time.ts';

/** A request fails at most this long after it was sent: users wait 10 seconds, and outcomes are reported each second. */
const FAILS_WITHIN_US = 11_000_000;
/** A request that took this long got no answer from a pod that it had reached. */
const TIMEOUT_US = 10_000_000;

/** The lesson that teaches how to prevent each cause. */
export const lessonFor = {
  /** Requests were still sent to pods on a node that had failed. */
  nodeFailed: 'node-dies',
  /** Most of the pods were on the one node that failed. */
  notSpread: 'affinity',
  /** Every pod was on a failed node, and spreading them wouldn't have helped. */
  allLost: 'scale-out',
  overloaded: 'scale-out',
  /** There weren't enough pods, and others were waiting for a node with enough room. */
  pending: 'requests-limits',
  /** The same, while a node was cordoned. */
  cordoned: 'draining',
  /** Requests reached pods that weren't serving. */
  notServing: 'probes',
  /** There were pods on working nodes, but none was Ready. */
  noneReady: 'probes',
  noPods: 'pod-dies',
} as const;
export type StormCause = keyof typeof lessonFor;

/** The shop at one moment. */
export interface ShopState {
  /** `node` and `ip` are '' until the pod has them. */
  readonly pods: readonly { readonly node: string; readonly ip: string; readonly ready: boolean }[];
  readonly cordonedNodes: readonly string[];
}

/** What was recorded during a storm. */
export interface StormRecord {
  readonly storm: Storm;
  readonly commands: readonly LoggedCommand[];
  readonly minutes: readonly TrafficMinute[];
  /** The request outcomes in (fromUs, toUs]. */
  readonly tallies: (fromUs: number, toUs: number) => readonly TallyRecord[];
  readonly shopAt: (atUs: number) => ShopState;
}

/** A cause, and the facts that its explanation names. `count` is a number of pods. */
export interface Diagnosis {
  readonly cause: StormCause;
  readonly count: number;
  readonly total?: number;
  readonly node?: string;
}

export interface WorstMinute {
  /** Counts from 1. */
  readonly minute: number;
  readonly failed: number;
  /** Why most of its failed requests failed. Undefined if it was something else, such as a NetworkPolicy. */
  readonly diagnosis: Diagnosis | undefined;
}

/** The first minute with the most failed requests, or undefined if none failed. */
export function worstMinuteOf(record: StormRecord): WorstMinute | undefined {
  const failed = Math.max(0, ...record.minutes.map((minute) => minute.failed));
  if (failed === 0) return undefined;
  const index = record.minutes.findIndex((minute) => minute.failed === failed);
  const fromUs = record.storm.fromUs + index * MINUTE_US;
  const causes = new Map<StormCause | undefined, { failed: number; readonly diagnosis: Diagnosis | undefined }>();
  for (const tally of record.tallies(fromUs, fromUs + MINUTE_US))
    for (const target of tally.targets ?? []) {
      if (target.failed === 0) continue;
      const diagnosis = diagnose(record, tally, target.ip);
      const sum = causes.get(diagnosis?.cause) ?? { failed: 0, diagnosis };
      sum.failed += target.failed;
      causes.set(diagnosis?.cause, sum);
    }
  const [main] = [...causes.values()].sort((a, b) => b.failed - a.failed);
  return { minute: index + 1, failed, diagnosis: main?.diagnosis };
}

/** Why the requests to `ip` failed in one second. `ip` is '' for requests that weren't sent to any pod. */
function diagnose(record: StormRecord, { atUs, example }: TallyRecord, ip: string): Diagnosis | undefined {
  const shop = record.shopAt(example.askedUs);
  const failed = failedNodes(record, atUs);
  const target = ip === '' ? undefined : shop.pods.find((pod) => pod.ip === ip);
  if (target && failed.has(target.node)) return diagnoseNodeFailure(shop, target.node);
  if (example.stopped) return undefined;
  // The request was passing through this node on its way to another.
  if (failed.has(example.entered) && example.outcome === 'lost') return diagnoseNodeFailure(shop, example.entered);
  if (ip === '') return example.rule === 'reject' ? diagnoseNoEndpoints(shop, failed) : undefined;
  const count = shop.pods.filter(({ node, ready }) => ready && !failed.has(node)).length;
  // If the example went to a failed node, it says nothing about this pod. In a storm, live pods fail by timing out.
  const isExampleLost = shop.pods.some((pod) => pod.ip === example.ip && failed.has(pod.node));
  if (!isExampleLost && example.tookUs < TIMEOUT_US) return { cause: 'notServing', count };
  return hasSpiked(record.storm, atUs) ? (diagnoseUnscheduled(shop) ?? { cause: 'overloaded', count }) : undefined;
}

function diagnoseNodeFailure({ pods }: ShopState, node: string): Diagnosis {
  const [count, total] = [pods.filter((pod) => pod.node === node).length, pods.length];
  return { cause: count > 1 && count > total / 2 ? 'notSpread' : 'nodeFailed', node, count, total };
}

function diagnoseNoEndpoints(shop: ShopState, failed: ReadonlySet<string>): Diagnosis | undefined {
  const { pods } = shop;
  const count = pods.length;
  if (count === 0) return { cause: 'noPods', count };
  if (pods.every(({ node }) => failed.has(node))) {
    const isOneNode = count > 1 && pods.every(({ node }) => node === pods[0]!.node);
    return isOneNode ? diagnoseNodeFailure(shop, pods[0]!.node) : { cause: 'allLost', count };
  }
  // With Ready pods, the Service itself must be wrong.
  return pods.some(({ ready }) => ready) ? undefined : (diagnoseUnscheduled(shop) ?? { cause: 'noneReady', count });
}

function diagnoseUnscheduled({ pods, cordonedNodes: [node] }: ShopState): Diagnosis | undefined {
  const count = pods.filter((pod) => pod.node === '').length;
  if (count === 0) return undefined;
  return node === undefined ? { cause: 'pending', count } : { cause: 'cordoned', count, node };
}

/** Overload outlasts the spike, because the pods still have a backlog of requests. */
const hasSpiked = ({ events }: Storm, atUs: number): boolean =>
  events.some((event) => event.command.type === 'traffic' && event.atUs <= atUs);

/** The nodes that were off or cut off from the network at some time while the requests that ended at `atUs` were open. */
function failedNodes({ storm, commands }: StormRecord, atUs: number): ReadonlySet<string> {
  const failed = new Set<string>();
  const events = [...storm.events, ...commands].filter((event) => event.atUs <= atUs).sort((a, b) => a.atUs - b.atUs);
  for (const { atUs: eventUs, command } of events) {
    if (command.type !== 'fault') continue;
    const { fault, target, peer } = command;
    const fails = fault === 'power-off' || fault === 'shutdown' || (fault === 'cut' && peer === '*');
    const isBack = (fault === 'power-on' || fault === 'heal') && eventUs < atUs - FAILS_WITHIN_US;
    for (const node of [target].flat()) {
      if (fails) failed.add(node);
      else if (isBack) failed.delete(node);
    }
  }
  return failed;
}
